// Proves that a learner who tries everything too early, amid scratch files, and often leaves, ends each step as its author does.
import type { Step } from '../../../contracts/lab/index.ts';
import type { LoadedChapter } from '../../../course/index.ts';
import type { Bench } from '../bench.ts';
import { amidClutter, clutterFor, type ClutterFile } from './clutter.ts';
import { colouredObjects, type Coloured } from './colours.ts';
import { leaveAndReturn } from './leaving.ts';
import { requestServices } from './requests.ts';

/** How long the cluster may take to become calm after a step. */
const CALM_MS = 45_000;
const STRIDE_MS = 15_000;

/** The colours that each step leaves, by its id. */
type LeftColours = Map<string, readonly Coloured[]>;

async function finish(step: Step, bench: Bench): Promise<void> {
  if (!(await bench.completes(step))) throw new Error(`step ${step.id} is not done: ${bench.explain(step)}`);
}

async function* pressCheckNow(step: Step, clutter: readonly ClutterFile[], bench: Bench): AsyncIterable<string> {
  await amidClutter(bench.files, clutter, () => bench.run.check());
  const told = bench.stepView(step.id).checks.map(({ finding = '', details = '' }) => finding + details);
  for (const finding of told.filter((text) => clutter.some(({ name }) => text.includes(name))))
    yield `step ${step.id} names a scratch file or a copy: ${finding}`;
}

/** What is still amber or red once the cluster is calm, although no request to it fails. */
async function lastingColours(bench: Bench): Promise<Coloured[]> {
  let coloured: Coloured[] = [];
  const isGreen = async (): Promise<boolean> => (coloured = await colouredObjects(bench)).length === 0;
  if (await bench.eventually(isGreen, CALM_MS, STRIDE_MS)) return [];
  const failing = await requestServices(bench);
  return coloured.filter(({ key }) => !failing.has(key));
}

async function* playImpatiently(loaded: LoadedChapter, bench: Bench, left: LeftColours): AsyncIterable<string> {
  const { chapter } = await bench.open(loaded);
  for (const step of chapter.steps) {
    const clutter = clutterFor(bench.files);
    yield* pressCheckNow(step, clutter, bench);
    await requestServices(bench);
    await bench.play(step.solve);
    yield* pressCheckNow(step, clutter, bench);
    await requestServices(bench);
    await finish(step, bench);
    const colours = await lastingColours(bench);
    if (colours.length > 0) left.set(step.id, colours);
    yield* leaveAndReturn(step, bench);
  }
}

/** Plays the author's route as far as the last step that left a colour. */
async function* compareWithAuthor(loaded: LoadedChapter, bench: Bench, left: LeftColours): AsyncIterable<string> {
  const { steps } = (await bench.open(loaded)).chapter;
  const last = steps.findLastIndex(({ id }) => left.has(id));
  for (const step of steps.slice(0, last + 1)) {
    await bench.play(step.solve);
    await finish(step, bench);
    let extra = left.get(step.id) ?? [];
    // A crash loop changes its colour with each try, so one look is not enough.
    const isExplained = async (): Promise<boolean> => {
      const keys = new Set((await colouredObjects(bench)).map(({ key }) => key));
      extra = extra.filter(({ key }) => !keys.has(key));
      return extra.length === 0;
    };
    if (extra.length > 0) await bench.eventually(isExplained, CALM_MS, STRIDE_MS);
    for (const { object, summary } of extra)
      yield `after step ${step.id}, only the impatient learner's ${object.kind} ${object.name} is amber or red: ${summary}`;
  }
}

export async function* impatientLearnerPasses(loaded: LoadedChapter, bench: Bench): AsyncIterable<string> {
  const left: LeftColours = new Map();
  yield* playImpatiently(loaded, bench, left);
  if (left.size > 0) yield* compareWithAuthor(loaded, bench, left);
}
