import type { WantedView } from '../../../contracts/explain/wanted.ts';
import type { PartView } from '../../../contracts/ipc/index.ts';
import type { HeldTopic } from '../../../contracts/lab/view.ts';
import { kindOf, nodeOfInstance } from '../../diagram/parts.ts';
import type { MapState } from '../input.ts';
import { withoutCount } from './mask.ts';

/** What each topic takes out of the map's state. */
const OMISSIONS: Readonly<Record<HeldTopic, (state: MapState) => Partial<MapState>>> = {
  explanations: ({ cluster }) => ({
    story: undefined,
    beat: undefined,
    happened: undefined,
    cluster: { ...cluster, parts: cluster.parts.map(withoutActivity) },
  }),
  paths: ({ overlays }) => ({ overlays: overlays.filter((overlay) => overlay !== 'traffic') }),
  // Look inside is no part of the scene.
  inside: () => ({}),
  counts: ({ cluster }) => ({ cluster: { ...cluster, wanted: (cluster.wanted ?? []).map(withoutCounts) } }),
  leaders: ({ cluster, records }) => ({
    records: records?.map((record) => (record.ref.kind === 'Lease' ? { ...record, detail: 'held by ?' } : record)),
    story: undefined,
    cluster: { ...cluster, leaseHolders: undefined, parts: cluster.parts.map(withoutLeadership) },
  }),
  unreported: ({ cluster }) => ({
    cluster: { ...cluster, machines: (cluster.machines ?? []).map((machine) => ({ ...machine, running: undefined })) },
  }),
};

export function withoutTopics(state: MapState): MapState {
  return (state.heldBack?.topics ?? []).reduce((left, topic) => ({ ...left, ...OMISSIONS[topic](left) }), state);
}

function withoutActivity(part: PartView): PartView {
  // The role of an etcd member is its state.
  return part.id.startsWith('etcd') ? part : { ...part, now: part.running ? 'running' : 'not running' };
}

function withoutLeadership(part: PartView): PartView {
  const isElected = nodeOfInstance(part.id) !== undefined && kindOf(part.id) !== 'kube-apiserver';
  return isElected && part.running ? { ...part, role: undefined, now: 'running' } : part;
}

function withoutCounts(card: WantedView): WantedView {
  return {
    ...card,
    // The full wording can tell that the count has not changed.
    actual: withoutCount(card.briefActual ?? card.actual),
    briefActual: card.briefActual && withoutCount(card.briefActual),
    rows: [],
    note: undefined,
    staleStatus: undefined,
  };
}
