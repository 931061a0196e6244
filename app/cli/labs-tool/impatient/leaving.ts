// A learner who opens another workspace after each step, and returns.
import type { Pod } from '../../../contracts/k8s/index.ts';
import type { Step } from '../../../contracts/lab/index.ts';
import type { Bench } from '../bench.ts';
import { catchUp } from '../sweep/speakers.ts';
import { requestServices } from './requests.ts';

/** From the return to the learner's first request. */
const RETURN_MS = 2_000;
/** Long enough for a probe to fail three times. */
const WATCH_MS = 35_000;
/** Behind a Service with one broken Pod, a single request may have worked by luck. */
const TRIES = 3;

interface ContainerRun {
  readonly restarts: number;
  /** It is ready, and has never ended. Any other may be about to restart by itself. */
  readonly isSteady: boolean;
}

/** By Pod and container. */
async function containerRuns(bench: Bench): Promise<Map<string, ContainerRun>> {
  await catchUp(bench);
  const { objects } = await bench.explanations.why.investigation();
  const runs = new Map<string, ContainerRun>();
  for (const { metadata, status } of objects.list<Pod>('Pod'))
    for (const { name, ready, restartCount } of status?.containerStatuses ?? [])
      runs.set(`${name} of Pod ${metadata.name} (${metadata.uid})`, {
        restarts: restartCount,
        isSteady: ready && restartCount === 0,
      });
  return runs;
}

async function newlyFailing(failedBefore: ReadonlySet<string>, bench: Bench): Promise<string[]> {
  let failing = [...(await requestServices(bench))].filter((key) => !failedBefore.has(key));
  for (let tries = 1; tries < TRIES && failing.length > 0; tries++) {
    const again = await requestServices(bench);
    failing = failing.filter((key) => again.has(key));
  }
  return failing;
}

export async function* leaveAndReturn(step: Step, bench: Bench): AsyncIterable<string> {
  const failedBefore = await requestServices(bench);
  const before = await containerRuns(bench);
  await bench.restart();
  await bench.pass(RETURN_MS);
  const failing = await newlyFailing(failedBefore, bench);
  if (failing.length > 0) yield `after leaving step ${step.id} and returning, requests fail: ${failing.join(', ')}`;
  await bench.pass(WATCH_MS);
  for (const [container, { restarts }] of await containerRuns(bench))
    if (restarts > 0 && before.get(container)?.isSteady)
      yield `after leaving step ${step.id} and returning, container ${container} restarts`;
}
