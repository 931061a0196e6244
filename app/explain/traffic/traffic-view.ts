import type { TrafficTarget, TrafficView } from '../../contracts/explain/traffic.ts';
import type { Explanations } from '../explanations.ts';
import { choiceOf, findEntry, targetChoices } from './entry.ts';
import { mapTraffic } from './traffic-map.ts';
import { versionKey, versionsOf } from './versions.ts';

/** What the traffic layer draws. @param preview another target to map, without the visitors' results */
export async function trafficView(
  { why, visitors, latestRequest, journeys }: Explanations,
  preview?: TrafficTarget,
): Promise<TrafficView> {
  const context = await why.investigation();
  const choices = targetChoices(context);
  const own = preview ? undefined : latestRequest.draw(context);
  const likely = choices.find(({ to }) => to === latestRequest.lastTarget) ?? choices[0];
  const target = preview ?? visitors.target ?? (likely && { to: likely.to });
  const showsVisits = !preview && !own;
  const recent = showsVisits ? visitors.recent : [];
  const { map, pods = [] } = own ?? (target && mapTraffic(findEntry(target, context), context, recent)) ?? {};
  const chosen = target && choiceOf(target.to);
  return {
    target: chosen && { ...target, to: chosen.to },
    choices: !chosen || choices.some(({ to }) => to === chosen.to) ? choices : [chosen, ...choices],
    state: visitors.state,
    map,
    versions: versionsOf([...recent.flatMap(({ pod }) => pod ?? []), ...pods], context.objects),
    visits: recent.map(({ seq, turn, path, pod, failure }) => ({
      seq,
      turn,
      path,
      pod: pod?.metadata.name,
      version: pod && versionKey(pod),
      failure,
      ...(turn < visitors.repairTurn && { isBeforeRepair: true }),
    })),
    hanging: showsVisits ? visitors.hanging : undefined,
    status: showsVisits ? visitors.status : { sent: 0, failed: 0, byPod: {} },
    responseMs: showsVisits ? visitors.responseMs : undefined,
    chart: showsVisits ? visitors.history.chart(journeys.list(), visitors.completeUntil) : undefined,
    request: own?.request,
    ...(own && visitors.state === 'on' && { undrawnVisits: visitors.recent.map(({ failure }) => ({ failure })) }),
  };
}
