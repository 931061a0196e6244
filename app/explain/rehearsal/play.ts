import { OrreryError } from '../../base/errors/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { OpenCopy } from '../../cluster/copies.ts';
import type { RehearsalFrame, ScenarioId, ScenarioResult } from '../../contracts/explain/rehearsal.ts';
import type { TrafficTarget } from '../../contracts/explain/traffic.ts';
import { assumptionsOf, separateData, standInsOf } from './assumptions.ts';
import { judge } from './judge.ts';
import { pageKeysOf } from './pages.ts';
import { SCENARIOS } from './scenarios/index.ts';
import type { Ending, Scenario } from './scenarios/scenario.ts';
import { Refused, Trial } from './trial.ts';

/** After the operation, the trial ends once no request has failed for this long. */
const CALM_MS = 4_000;
const LONGEST_AFTERMATH_MS = 40_000;
const SEVERITY = { survived: 0, unknown: 1, failed: 2 };

export interface Played {
  readonly result: ScenarioResult;
  readonly frames: readonly RehearsalFrame[];
  /** What the result is about. */
  readonly pageKeys: readonly string[];
}

interface PlayOptions {
  readonly openCopy: OpenCopy;
  readonly target: TrafficTarget;
  readonly signal: AbortSignal;
  /** @param simulatedMs of all the scenario's trials so far */
  readonly onProgress?: (simulatedMs: number) => void;
}

/** @throws `no-capability` on a real cluster */
export function captureCluster(cluster: Cluster): OpenCopy {
  const copies = cluster.capability('copies');
  if (copies) return copies.capture();
  throw new OrreryError(
    'no-capability',
    'A rehearsal needs the simulated cluster, because a real one cannot be copied.',
    {
      remedy: 'Apply your manifests in a simulated playground, and rehearse there.',
    },
  );
}

/** Plays one scenario, on a fresh copy for each node or zone that it tries, and returns the worst result. */
export async function playScenario(
  id: ScenarioId,
  { openCopy, target, signal, onProgress }: PlayOptions,
): Promise<Played> {
  let worst: Played | undefined;
  let simulatedMs = 0;
  for (let index = 0; ; index++) {
    const trial: Trial = new Trial(await openCopy(), target, (stepMs) => {
      signal.throwIfAborted();
      onProgress?.((simulatedMs += stepMs));
    });
    const played = await playTrial(id, trial, index).finally(() => trial[Symbol.asyncDispose]());
    if (!worst || isWorse(played.result, worst.result)) worst = played;
    if (index + 1 >= played.places) return worst;
  }
}

const isWorse = (a: ScenarioResult, b: ScenarioResult): boolean =>
  (SEVERITY[a.verdict] - SEVERITY[b.verdict] || a.failed - b.failed) > 0;

async function playTrial(id: ScenarioId, trial: Trial, index: number): Promise<Played & { places: number }> {
  const scenario = SCENARIOS[id];
  const obstacle = await trial.begin();
  const { entries, context } = trial.state;
  const pageKeys = entries.flatMap((entry) => pageKeysOf(entry, context));
  const assumptions = [...assumptionsOf(trial), ...(scenario.assumptions?.(trial) ?? [])];
  const premises = { id, assumptions, hasStandIn: standInsOf(trial).length > 0 };
  if (obstacle) {
    const judgement = judge({ verdict: 'unknown', summary: obstacle, forgivenUntil: Infinity }, trial);
    return { result: { ...premises, ...judgement }, frames: [], pageKeys, places: 0 };
  }
  const places = scenario.places?.(trial) ?? [];
  const reservations = [
    ...separateData(trial),
    ...[...trial.brokenPages.keys()].map((url) => `${url} was not played.`),
  ];
  const ending = await endingOf(scenario, trial, places[index]);
  await watchAftermath(trial);
  const judgement = judge(ending, trial);
  const summary = [judgement.summary, ...(judgement.verdict === 'survived' ? reservations : [])].join(' ');
  const { recording } = trial;
  recording.addFrame(judgement.summary);
  const result = { ...premises, ...judgement, summary, chart: recording.chart() };
  return { result, frames: recording.frames, pageKeys, places: places.length };
}

async function endingOf(scenario: Scenario, trial: Trial, place = ''): Promise<Ending> {
  if (scenario.places && trial.app.nodes.length === 0)
    return { verdict: 'unknown', summary: 'The app has no Pod on a worker node.' };
  try {
    return await scenario.play(trial, place);
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return { verdict: 'unknown', summary: `The API server refused the change: ${error.message}` };
  }
}

/** Pods without a readiness probe are still starting when their rollout counts as finished. */
async function watchAftermath(trial: Trial): Promise<void> {
  const { samples } = trial.requests;
  const limit = trial.now + LONGEST_AFTERMATH_MS + trial.slowestStartMs;
  let seen: number;
  do {
    seen = samples.length;
    await trial.wait(CALM_MS);
  } while (trial.now < limit && samples.slice(seen).some(({ failure }) => failure));
  await trial.endRequests();
}
