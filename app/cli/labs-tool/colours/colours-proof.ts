// Proves that no step of a chapter leaves a colour from a request that now succeeds.
import type { TrafficTarget } from '../../../contracts/explain/traffic.ts';
import type { KubeObject, Stored } from '../../../contracts/k8s/index.ts';
import type { Step } from '../../../contracts/lab/index.ts';
import type { LoadedChapter } from '../../../course/index.ts';
import { trafficView } from '../../../explain/traffic/traffic-view.ts';
import { failedRequestNotes } from '../../../explain/why/causes/failed-requests.ts';
import { isWarning } from '../../../shared/diagnosis-tone.ts';
import type { Bench } from '../bench.ts';
import { requestServices } from '../impatient/requests.ts';
import { catchUp } from '../sweep/speakers.ts';
import { FailedRequests } from './failed-requests.ts';

/** How long the cluster may take to become calm after a step. */
const CALM_MS = 45_000;
const STRIDE_MS = 15_000;
const SENDS_REQUEST = /\blab (http|traffic)\b|\b(curl|wget|nc)\b/;

export const hasVisitors = (steps: readonly Step[]): boolean => steps.some(({ visitors }) => visitors);

export const sendsRequests = (steps: readonly Step[]): boolean =>
  hasVisitors(steps) || steps.some(({ solve }) => SENDS_REQUEST.test(JSON.stringify(solve)));

interface Warned {
  readonly object: Stored<KubeObject>;
  readonly summary: string;
}

/** The objects that are amber because a request failed. */
async function warnedByRequests(bench: Bench): Promise<Warned[]> {
  await catchUp(bench);
  const { why } = bench.explanations;
  const amber = (await why.flags()).filter(({ tone }) => tone === 'warning');
  const context = await why.investigation();
  return amber.flatMap((flag) => {
    const object = context.objects.get(flag.object);
    const note = object && failedRequestNotes(object, context).find(isWarning);
    return note ? { object, summary: note.summary } : [];
  });
}

/** As the window does it: until their next target exists, the visitors stay with the last one. */
function chapterVisitors(bench: Bench): { want(step: Step): void; follow(): Promise<void> } {
  let wanted: TrafficTarget | false | undefined;
  return {
    want: ({ id }) => void (wanted = bench.stepView(id).visitors ?? wanted),
    async follow() {
      if (wanted === undefined) return;
      const { visitors } = bench.explanations;
      if (wanted && visitors.state !== 'off' && !(await trafficView(bench.explanations, wanted)).map?.stations.length)
        return;
      if (wanted) visitors.start(wanted);
      else visitors.stop();
      wanted = undefined;
    },
  };
}

async function* staleColours(step: Step, failed: FailedRequests, bench: Bench): AsyncIterable<string> {
  let warned: Warned[] = [];
  const isCalm = async (): Promise<boolean> => (warned = await warnedByRequests(bench)).length === 0;
  if (await bench.eventually(isCalm, CALM_MS, STRIDE_MS)) return;
  const failing = await failed.repeat();
  for (const { object, summary } of warned.filter(({ object }) => !failing.has(object.metadata.uid)))
    yield `after step ${step.id}, ${object.kind} ${object.metadata.name} is amber, although its requests succeed: ${summary}`;
}

/** @param isImpatient whether the learner also tries every Service before and after each solution */
export async function* coloursAgreeWithRequests(
  loaded: LoadedChapter,
  bench: Bench,
  { isImpatient = false } = {},
): AsyncIterable<string> {
  const { chapter } = await bench.open(loaded);
  await catchUp(bench);
  const failed = new FailedRequests(bench);
  const visitors = chapterVisitors(bench);
  try {
    for (const step of chapter.steps) {
      visitors.want(step);
      await visitors.follow();
      if (isImpatient) await requestServices(bench);
      await bench.play(step.solve, () => bench.check().then(() => visitors.follow()));
      if (isImpatient) await requestServices(bench);
      if (!(await bench.completes(step))) throw new Error(`step ${step.id} is not done: ${bench.explain(step)}`);
      await visitors.follow();
      yield* staleColours(step, failed, bench);
    }
  } finally {
    failed.dispose();
    bench.explanations.visitors.stop();
  }
}
