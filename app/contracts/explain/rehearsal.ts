import type { ClusterSnapshot } from '../ipc/map.ts';
import type { RequestChartData } from './request-chart.ts';
import type { Timers } from './timers.ts';
import type { TrafficTarget, TrafficView } from './traffic.ts';

export const SCENARIO_IDS = ['rollout', 'bad-release', 'drain', 'node-loss', 'load', 'upgrade', 'zone-loss'] as const;
export type ScenarioId = (typeof SCENARIO_IDS)[number];

export interface ScenarioResult {
  readonly id: ScenarioId;
  /** `survived`: no request failed, and the operation ended as it should. */
  readonly verdict: 'survived' | 'failed' | 'unknown';
  readonly sent: number;
  readonly failed: number;
  /** Two to four words: `14 failed`, `down for 7 s`. */
  readonly headline: string;
  /** The cause. */
  readonly summary: string;
  /** What removes that cause. */
  readonly advice?: string | undefined;
  /** The recorded times behind the cause, counted from the scenario's first action. */
  readonly evidence: readonly { readonly afterMs: number; readonly text: string }[];
  /** The id of the chapter that teaches the cure. */
  readonly chapter?: string | undefined;
  readonly chart?: RequestChartData | undefined;
  readonly hasStandIn: boolean;
  readonly assumptions: readonly string[];
}

/** What the map draws in place of the present. */
export interface RecordedScene {
  readonly cluster: ClusterSnapshot;
  readonly traffic?: TrafficView | undefined;
  readonly timers?: Timers | undefined;
}

export interface RehearsalFrame {
  /** On the copy's clock. */
  readonly at: number;
  readonly caption: string;
  readonly hasFailure: boolean;
  readonly scene: RecordedScene;
}

export interface RehearsalRow {
  readonly id: ScenarioId;
  readonly title: string;
  /** Undefined until it has been played. */
  readonly result?: ScenarioResult | undefined;
  /** From the last rehearsal of the same target. */
  readonly previous?: Pick<ScenarioResult, 'verdict' | 'headline'> | undefined;
}

export interface RehearsalView {
  /** Counts the rehearsals of this cluster. */
  readonly run: number;
  readonly target: TrafficTarget;
  /** `Service web` */
  readonly label: string;
  readonly rows: readonly RehearsalRow[];
  readonly assumptions: readonly string[];
  /** Undefined once it has ended or was cancelled. */
  readonly progress?: { readonly id: ScenarioId; readonly text: string } | undefined;
}

export interface RehearsalRequests {
  /** The results come with `rehearsal:changed`. Nothing starts while it would count as a hint and `acceptHint` is false. */
  'rehearsal:start': [
    { readonly target: TrafficTarget; readonly only?: readonly ScenarioId[] | undefined; readonly acceptHint: boolean },
    'started' | 'costs-hint',
  ];
  'rehearsal:cancel': [void, void];
  'rehearsal:frames': [{ readonly id: ScenarioId }, readonly RehearsalFrame[]];
}
