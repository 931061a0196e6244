// A Lease that has left an instance which can no longer renew it.
import type { ClusterSnapshot } from '../../../contracts/ipc/map.ts';
import { kindOf } from '../../diagram/parts.ts';
import { isCut } from '../../network-cuts.ts';
import { withoutTopics } from '../held-back/topics.ts';
import type { MapState } from '../input.ts';

interface Takeover {
  readonly kind: string;
  /** The names of nodes. */
  readonly from: string;
  readonly to: string;
}

/** Each is shown until the former leader is back. */
export function takeoversIn({ leaseHolders = {}, formerHolders = {}, parts, cuts = [] }: ClusterSnapshot): Takeover[] {
  return Object.entries(leaseHolders).flatMap(([kind, to]) => {
    const from = formerHolders[kind];
    if (from === undefined) return [];
    const [former, holder] = [from, to].map((node) => parts.find(({ id }) => id === `${kind}/${node}`));
    const isAway = former?.running === false || isCut(cuts, from, to);
    return isAway && holder?.running && holder.role !== 'standby' ? [{ kind, from, to }] : [];
  });
}

/** For the bar under the map, in a step that is about that component. */
export function takeoverSentence(state: MapState): string | undefined {
  const { cluster, subject = [] } = withoutTopics(state);
  const takeover = takeoversIn(cluster).find(({ kind }) => subject.map(kindOf).includes(kind));
  if (!takeover) return undefined;
  const { kind, from, to } = takeover;
  return `${kind} on ${from} stopped renewing its Lease. The one on ${to} took it, and now leads.`;
}
