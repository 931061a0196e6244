import { counted } from '../../../counted.ts';
import type { TrafficView, Visit } from '../../../../contracts/explain/traffic.ts';
import type { Verdict } from '../overlay.ts';
import { inOrderSent } from './travels.ts';

/** After this many successes in a row, earlier failures are told as past. */
const RECOVERED_AFTER = 16;
/** Fewer are enough after an outage, in which at least half of as many requests failed. */
const RECOVERED_FROM_OUTAGE_AFTER = 8;

/** The one sentence under the picture. */
export function captionOf(view: TrafficView): string {
  const { map, state, visits } = view;
  if (map?.obstacle) return map.obstacle;
  const isBlocked = map?.links.some(({ blocked }) => blocked);
  const blocked = isBlocked ? 'A NetworkPolicy blocks the dashed paths. ' : '';
  if (state === 'unavailable')
    return `${blocked}Visitors need the simulated cluster. These paths are inferred from the objects.`;
  if (visits.length > 0)
    return `${{ on: '', off: 'Visitors are off. ', paused: 'Time is paused. ' }[state]}${results(view, blocked.trim())}`;
  if (state === 'off') return `${blocked}Switch visitors on to send requests to ${map?.url}`;
  return state === 'paused' ? 'Time is paused, so no visitors arrive.' : `Visitors are requesting ${map?.url}`;
}

/** Whether that sentence ends on good or bad news. */
export function verdictOfVisits({ map, visits, hanging = 0 }: TrafficView): Verdict | undefined {
  if (map?.obstacle) return 'failure';
  if (visits.length === 0) return undefined;
  const hasCurrentFailure = visits.some(({ failure, isBeforeRepair }) => failure && !isBeforeRepair);
  if (hasCurrentFailure && !hasRecovered(visits) && !isOutageEnding(visits)) return 'failure';
  return hanging > 0 || map?.links.some(({ blocked }) => blocked) ? 'pending' : 'success';
}

function results({ map, visits, versions, responseMs, hanging = 0 }: TrafficView, stillBlocked: string): string {
  const failures = visits.flatMap(({ failure }) => failure ?? []);
  const last = visits.length === 1 ? "The first visitor's request" : `All of the last ${visits.length} requests`;
  const waiting = hanging > 0 && `${counted(hanging, 'request')} ${hanging === 1 ? 'has' : 'have'} had no answer yet.`;
  if (failures.length > 0) {
    const share = failures.length < visits.length ? `${failures.length} of the last ${visits.length} requests` : last;
    // While only some paths are blocked, a run of successes is luck.
    const recovery = stillBlocked || waiting || 'Requests succeed again.';
    if (hasRecovered(visits)) return `${share} failed. ${recovery}`;
    if (isOutageEnding(visits)) return `${share} failed. The latest one was answered.`;
    const current = visits.filter(({ failure, isBeforeRepair }) => failure && !isBeforeRepair);
    if (current.length === 0) return waiting ? `${share} failed. ${waiting}` : `${share} failed before the repair.`;
    const recent = visits.slice(-RECOVERED_AFTER).filter((visit) => current.includes(visit));
    return `${share} failed. ${exampleOf(inOrderSent(recent.length > 0 ? recent : current), map)}`;
  }
  if (waiting) return `${waiting} A request counts as failed when it times out.`;
  const answered = `${last} ${visits.length === 1 ? 'was' : 'were'} answered`;
  const shares = versions.flatMap(({ key, label }) => {
    const count = visits.filter(({ version }) => version === key).length;
    return count > 0 ? `${count} by ${label}` : [];
  });
  // Most simulated servers take no time, which says nothing about a real one.
  const time = responseMs && responseMs >= 1 ? ` Median response time: ${Math.round(responseMs)} ms.` : '';
  if (shares.length > 1) return `${answered}: ${shares.join(', ')}.${time}`;
  const pods = new Set(visits.filter(({ version }) => version).map(({ pod, path }) => pod ?? path.at(-1)));
  return pods.size > 0 ? `${answered}, by ${counted(pods.size, 'Pod')}.${time}` : `${answered}.${time}`;
}

export function hasRecovered(ended: readonly Visit[]): boolean {
  const visits = inOrderSent(ended);
  // A gap in the turns is a request that still hangs, and may yet time out.
  const precedesGap = (turn = 0, next = turn): boolean => next > turn + 1;
  const end =
    visits.findLastIndex(
      ({ failure, turn }, index) => failure !== undefined || precedesGap(turn, visits[index + 1]?.turn),
    ) + 1;
  const before = visits.slice(0, end).slice(-RECOVERED_FROM_OUTAGE_AFTER);
  const wasOutage = before.filter(({ failure }) => failure).length >= before.length / 2;
  return visits.length - end >= (wasOutage ? RECOVERED_FROM_OUTAGE_AFTER : RECOVERED_AFTER);
}

/** The first answers after nothing but failures prove no recovery, but the old cause may no longer hold. */
function isOutageEnding(ended: readonly Visit[]): boolean {
  const visits = inOrderSent(ended);
  const end = visits.findLastIndex(({ failure }) => failure) + 1;
  const answered = visits.length - end;
  const before = visits.slice(0, end).slice(-RECOVERED_AFTER);
  const wasTotal = before.filter(({ failure }) => failure).length === RECOVERED_AFTER;
  return wasTotal && answered > 0 && answered < RECOVERED_FROM_OUTAGE_AFTER;
}

/**
 * The kind of failure that the request sent last has met, because a timeout ends after its cause may have changed. Of
 * failures that differ only in their Pod or node, it is always the same one, so that the sentence stands still.
 */
function exampleOf(failed: readonly Pick<Visit, 'path' | 'failure'>[], map: TrafficView['map']): string {
  const alike = failed.filter(({ failure }) => failure!.label === failed.at(-1)!.failure!.label);
  // A Pod that has left the map is a poor example.
  const drawn = alike.filter(({ path }) => map?.stations.some(({ id }) => id === path.at(-1)));
  const [first, ...others] = [...new Set((drawn.length > 0 ? drawn : alike).map((one) => one.failure!.summary))].sort();
  return others.length > 0 || alike.length < failed.length ? `For example: ${first}` : first!;
}

/** For the one request of the Request tool. */
export function captionOfRequest({ path, failure }: Pick<Visit, 'path' | 'failure'>): string {
  if (failure) return `Your request failed. ${failure.summary}`;
  const [kind, , name] = path.at(-1)!.split('/');
  return kind === 'pod' ? `Your request takes this path to Pod ${name}.` : 'Your request takes this path.';
}
