// What the map asks the cluster host for. The window repeats these requests, and a proof makes each once.
import type { TrafficTarget } from '../../contracts/explain/traffic.ts';
import type { RequestChannel, Requests } from '../../contracts/ipc/index.ts';
import { isWaiting } from '../diagram/waits.ts';
import { namedRecords, showsDetail } from './details.ts';
import { filterMap } from './held-back/filter.ts';
import type { MapState } from './input.ts';
import { withoutAlarms } from './switched-off.ts';

/** What is to be drawn. */
export interface MapQuery extends Pick<MapState, 'overlays' | 'scope' | 'subject' | 'details'> {
  /** Otherwise only the sentence under the map is in sight. */
  readonly isDrawn: boolean;
  /** The band shows visitors, whichever overlays are on. */
  readonly isBand?: boolean;
  readonly isRunning: boolean;
  /** See `ClusterSnapshot.isCalm`. */
  readonly isCalm?: boolean;
  /** It keeps up with the cluster, unlike a replay or a slowed chain. */
  readonly isLive: boolean;
  /** Undefined: the present. */
  readonly revision?: number | undefined;
  /** The revision was chosen in **Go back in time**. */
  readonly isListed?: boolean | undefined;
  /** Mapped in place of the visitors' target. */
  readonly preview?: TrafficTarget | undefined;
}

/** A request whose answer is an `Answer`. */
type RequestFor<Answer> = {
  [C in RequestChannel]: Requests[C][1] extends Answer ? { channel: C; payload: Requests[C][0] } : never;
}[RequestChannel];

interface Source<Answer> {
  /** Undefined: the map does not need it now. */
  request(query: MapQuery): RequestFor<Answer> | undefined;
  refreshMs(query: MapQuery, last: Answer | undefined): number;
  /** It is also read again at a command's first write. */
  readonly followsCommands?: boolean;
  /** It is also read again when the host has found another tone. */
  readonly followsTones?: boolean;
  /** Its overlay has nothing to draw without it, so an error is shown. */
  readonly isEssential?: boolean;
}

/** How often the window asks about a calm cluster. It asks again at once when the calm ends. */
export const CALM_REFRESH_MS = 15_000;
const unlessCalm = ({ isCalm }: MapQuery, periodMs: number): number => (isCalm ? CALM_REFRESH_MS : periodMs);

/** By the field of `MapState` that each fills. */
const SOURCES = {
  timers: {
    request: ({ isRunning }) => (isRunning ? { channel: 'timers:view', payload: undefined } : undefined),
    refreshMs(query, last) {
      if (last && isWaiting(last)) return 500;
      return showsDetail(query, 'heartbeats') ? 1_000 : unlessCalm(query, 2_000);
    },
  },
  traffic: {
    request: ({ isDrawn, isBand, isLive, overlays, preview }) =>
      isDrawn && isLive && (isBand || overlays.includes('traffic'))
        ? { channel: 'traffic:view', payload: { preview } }
        : undefined,
    refreshMs: ({ isBand }) => (isBand ? 1_000 : 200),
    isEssential: true,
  },
  storage: {
    request: ({ isDrawn, overlays, scope, revision, isListed }) =>
      isDrawn && overlays.includes('storage')
        ? { channel: 'storage:view', payload: { ...scope, revision, isListed } }
        : undefined,
    refreshMs: () => 400,
    isEssential: true,
  },
  records: {
    request({ isDrawn, isRunning, scope, revision, isListed, subject, details }) {
      const payload = { ...scope, revision, isListed, named: namedRecords({ subject, details }) };
      return isDrawn && isRunning ? { channel: 'records:view', payload } : undefined;
    },
    refreshMs: (query) => unlessCalm(query, 3_000),
    followsCommands: true,
  },
  marks: {
    request: ({ isDrawn, isRunning, isLive }) =>
      isDrawn && isRunning && isLive ? { channel: 'why:marks', payload: undefined } : undefined,
    refreshMs: (query, last) => (last?.length ? 1_000 : unlessCalm(query, 3_000)),
  },
  flags: {
    request: ({ isDrawn, isRunning, isLive }) =>
      isDrawn && isRunning && isLive ? { channel: 'why:flags', payload: undefined } : undefined,
    // A flag outlasts a change of the object's status until it is read again.
    refreshMs: (query, last) => unlessCalm(query, last?.length ? 1_000 : 3_000),
    followsTones: true,
  },
} satisfies { [Field in keyof MapState]?: Source<NonNullable<MapState[Field]>> };

export type MapSource = Source<unknown>;
export const MAP_SOURCES: readonly MapSource[] = Object.values(SOURCES);

type Loaded = Pick<MapState, keyof typeof SOURCES>;
type Known = Omit<MapState, keyof Loaded | keyof MapQuery>;

/** @param answers the latest of each of `MAP_SOURCES`, in their order */
export function mapStateOf(query: MapQuery, known: Known, answers: readonly unknown[]): MapState {
  const { overlays, scope, subject, details, isLive, revision } = query;
  // An answer can outlast the need for it.
  const loaded: Loaded = Object.fromEntries(
    Object.entries(SOURCES).map(([field, source], index) => [field, source.request(query) && answers[index]]),
  );
  const state = filterMap({
    ...known,
    ...loaded,
    overlays,
    scope,
    subject,
    details,
    timers: isLive || revision === undefined ? loaded.timers : known.cluster.timers,
    request: SOURCES.traffic.request(query) && known.request,
  });
  return withoutAlarms(state);
}
