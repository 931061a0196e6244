// What is proved of a chapter by playing it.
import type { Fault, Step } from '../../contracts/lab/index.ts';
import { milliseconds } from '../../grading/checks/duration.ts';
import { runCheck } from '../../grading/checks/index.ts';
import { act } from '../../grading/faults/actions.ts';
import { emptyChapter, type LoadedChapter } from '../../course/index.ts';
import { emptyStep } from '../../course/progress/progress.ts';
import { timeLimitOf } from '../../course/run/catch-up.ts';
import { chapterOn } from '../../course/simulator-only-steps.ts';
import type { Bench } from './bench.ts';
import { coloursAgreeWithRequests, hasVisitors, sendsRequests } from './colours/colours-proof.ts';
import { failsWhenFresh } from './fresh-proof.ts';
import { impatientLearnerPasses } from './impatient/impatient-proof.ts';
import { hintCommandsRun } from './incident-hints-proof.ts';
import type { ClusterJob } from './jobs.ts';
import { solveWithPictures } from './picture-proof.ts';
import { followsStandard } from './text-proofs.ts';
import { whyIsRight } from './why-proof.ts';
import { deleteWitnesses, witnessesOf } from './witness-proof.ts';

/** Yields its complaints, and throws the one after which it cannot go on. */
export type Proof = (loaded: LoadedChapter, bench: Bench) => AsyncIterable<string>;

const READING_MS = 300_000;
/** How long a fault has to show before the learner does anything. */
const UNAIDED_MS = 10_000;
const WRONG_STAYS_WRONG_MS = 90_000;
/** On a real cluster this is real time, and a correct solution takes a few seconds. */
const REAL_WRONG_STAYS_WRONG_MS = 12_000;
const IDLE_STRIDE_MS = 60_000;

export async function solve(step: Step, bench: Bench, lines = step.solve): Promise<void> {
  if (lines === step.solve) bench.tell(`${step.id}: the solution`);
  await bench.play(lines);
  if (!(await bench.completes(step))) throw new Error(`step ${step.id} is not done: ${bench.explain(step)}`);
}

/** Drills are proved incident by incident. */
const withoutDrills = (loaded: LoadedChapter): LoadedChapter => ({
  ...loaded,
  chapter: { ...loaded.chapter, drills: [] },
});

export const solutionPasses: Proof = async function* (loaded, bench) {
  const { chapter } = await bench.open(withoutDrills(loaded));
  yield* failsWhenFresh(bench);
  for (const step of chapter.steps) yield* solveWithPictures(step, bench);
};

/** Five minutes pass before each step. It must not complete by itself, and its rules must still hold. */
async function* readSlowly(step: Step, bench: Bench): AsyncIterable<string> {
  const isDone = (): Promise<boolean> => bench.check().then(() => bench.stepView(step.id).state === 'done');
  if ((await bench.eventually(isDone, READING_MS, IDLE_STRIDE_MS)) && !step.passive)
    yield `step ${step.id} completes while the learner only reads`;
  for (const [id, { leftOff }] of bench.run.grader.resultsOf(step))
    if (leftOff) yield `check ${step.id}/${id} takes what the chapter has off for the learner's doing: ${leftOff}`;
  for (const { id, role, state } of bench.stepView(step.id).checks) {
    if (role === 'constraint' && state === 'failing')
      yield `constraint ${step.id}/${id} is broken before the learner does anything`;
  }
}

/** A fault shows by itself or in what the learner does next, and its revert removes it. */
async function tryFault({ symptom = {}, revert }: Fault, step: Step, bench: Bench): Promise<void> {
  const shows = async (): Promise<boolean> => (await runCheck(symptom, bench.run.context(step))).passed;
  let hasShown = await bench.eventually(shows, UNAIDED_MS);
  if (!hasShown) await bench.play(step.solve, async () => (hasShown ||= await shows()));
  if (!hasShown && !(await bench.eventually(shows, timeLimitOf(step)))) throw new Error('its symptom does not show');
  await act(revert, bench.run.context());
  if (!(await bench.eventually(async () => !(await shows()), timeLimitOf(step))))
    throw new Error('its revert does not remove it');
}

export async function tryWrong(
  { solve: lines, fails }: Step['wrong'][number],
  step: Step,
  bench: Bench,
): Promise<void> {
  await bench.play(lines);
  const least = bench.cluster.provider === 'sim' ? WRONG_STAYS_WRONG_MS : REAL_WRONG_STAYS_WRONG_MS;
  const limit = Math.max(least, ...step.checks.map(({ within }) => (within ? milliseconds(within) : 0)));
  if (await bench.completes(step, limit)) throw new Error('it passes');
  const catcher = bench.stepView(step.id).checks.find(({ id }) => id === fails);
  if (fails && catcher?.state !== 'failing') throw new Error(`${fails} does not catch it (${bench.explain(step)})`);
}

async function tryWithoutWitnesses(step: Step, bench: Bench): Promise<void> {
  await solve(step, bench);
  await deleteWitnesses(step, bench, () => bench.run.context(step));
}

type Trial = readonly [title: string, play: () => Promise<void>];

/** The landing run plays less than all of a chapter that has not changed. */
type Routes = 'all' | 'wrong' | 'none';

/** What is tried from the beginning of a step. */
function trialsOf(step: Step, bench: Bench, routes: Routes): Trial[] {
  const { faults, steps } = bench.run.chapter;
  const beginning = faults.filter(
    ({ id, symptom }) => symptom && steps.find((one) => one.faults.includes(id))?.id === step.id,
  );
  const current = (): Step => bench.run.step(step.id);
  const trial = (
    kind: string,
    { what, cleanUp = [] }: Step['alternatives'][number],
    play: () => Promise<void>,
  ): Trial => [
    `${kind} "${what}"`,
    () => play().then(() => bench.play(bench.cluster.provider === 'sim' ? [] : cleanUp)),
  ];
  const wrong = step.wrong.map((route) => trial('wrong solution', route, () => tryWrong(route, current(), bench)));
  if (routes !== 'all') return routes === 'wrong' ? wrong : [];
  const hasWitnesses = bench.cluster.provider === 'sim' && witnessesOf(step).length > 0;
  return [
    ...(hasWitnesses ? [['deleted witnesses', () => tryWithoutWitnesses(current(), bench)] as const] : []),
    ...beginning.map((fault) => [`fault ${fault.id}`, () => tryFault(fault, current(), bench)] as const),
    // These come first: on a real cluster, a right solution may leave the step done even after its reset.
    ...wrong,
    ...step.alternatives.map((route) => trial('alternative', route, () => solve(current(), bench, route.solve))),
  ];
}

/** Between trials the step is reset as a learner would reset it, which proves that too. */
async function* tryRoutes(step: Step, bench: Bench, routes: Routes = 'all'): AsyncIterable<string> {
  const rewind = bench.checkpoint(step);
  for (const [title, trial] of trialsOf(step, bench, routes)) {
    bench.tell(`${step.id}: ${title}`);
    const problem = await trial().catch((error: Error) => `${step.id}: ${title}: ${error.message}`);
    if (problem) {
      bench.tell(problem);
      yield problem;
    }
    await rewind();
    if (bench.cluster.provider !== 'sim' && (await bench.check().then(() => bench.stepView(step.id).state === 'done')))
      bench.tell(`${step.id}: is done after its reset, so what follows in this step proves little`);
  }
}

/** One pass through a chapter in which every route is tried before the solution. */
export const routesAndSolutionPass: Proof = async function* (loaded, bench) {
  const { chapter } = await bench.open(withoutDrills(loaded));
  yield* failsWhenFresh(bench);
  for (const step of chapter.steps) {
    yield* tryRoutes(step, bench);
    await solve(step, bench);
  }
};

async function* slowReaderPasses(loaded: LoadedChapter, bench: Bench, triesRoutes: boolean): AsyncIterable<string> {
  const { chapter } = await bench.open(withoutDrills(loaded), { seed: 8 });
  yield* failsWhenFresh(bench);
  for (const { id } of chapter.steps) {
    // A reset takes the cluster's time back, so the reading comes after the other routes.
    if (triesRoutes) yield* tryRoutes(bench.run.step(id), bench);
    yield* readSlowly(bench.run.step(id), bench);
    await solve(bench.run.step(id), bench);
  }
}

async function* routesAreGraded(
  loaded: LoadedChapter,
  bench: Bench,
  routes: Routes,
  only?: string,
): AsyncIterable<string> {
  const { steps } = (await bench.open(loaded)).chapter;
  const tried = steps.filter((step) => (only ?? step.id) === step.id && trialsOf(step, bench, routes).length > 0);
  for (const step of steps) {
    if (tried.includes(step)) yield* tryRoutes(step, bench, routes);
    if (tried.length === 0 || step === tried.at(-1)) return;
    await solve(bench.run.step(step.id), bench);
  }
}

async function* incidentsAreGraded(
  loaded: LoadedChapter,
  bench: Bench,
  routes: Routes,
  only?: string,
): AsyncIterable<string> {
  const incidents = chapterOn(bench.cluster.provider, loaded).chapter.drills.flatMap((drill) =>
    drill.pool.filter(({ id }) => [undefined, drill.id, id].includes(only)),
  );
  for (const incident of incidents) {
    bench.tell(`incident ${incident.id}`);
    const drills = [{ id: incident.id, take: 1, needs: [], pool: [incident] }];
    yield* routesAreGraded({ ...loaded, chapter: { ...loaded.chapter, steps: [], drills } }, bench, routes);
    const step = bench.run.chapter.steps[0]!;
    if (routes === 'all' && bench.cluster.provider === 'sim') {
      yield* readSlowly(step, bench);
      yield* hintCommandsRun(step, bench);
    }
    yield* await solve(step, bench).then(
      () => [],
      (error: Error) => [error.message],
    );
  }
}

/** Like a learner who has imported their progress up to the last step. */
const catchesUp: Proof = async function* (loaded, bench) {
  const { steps } = loaded.chapter;
  const lastId = steps.at(-1)!.id;
  const ticks = steps.map(({ id }) => [id, { ...emptyStep(), state: id === lastId ? 'open' : 'done' }] as const);
  await bench.open(withoutDrills(loaded), { progress: { ...emptyChapter(), steps: Object.fromEntries(ticks) } });
  await bench.catchUp();
  const last = bench.run.step(lastId);
  await bench.play(last.solve);
  if (!(await bench.completes(last))) yield `step ${last.id} is not done: ${bench.explain(last)}`;
};

interface ProofOptions {
  readonly isVirtual: boolean;
  readonly only: string | undefined;
  /** Only the course promises that Why finds its faults. */
  readonly isInCourse?: boolean;
}

const hasRoutes = ({ alternatives, wrong }: Step): boolean => alternatives.length + wrong.length > 0;

type ChapterProof = Pick<ClusterJob, 'title' | 'run' | 'solutionOnly' | 'withWrong'>;

/** Unless `only` names a step, the first one plays the solution. */
export function proofsOf(loaded: LoadedChapter, { isVirtual, only, isInCourse }: ProofOptions): ChapterProof[] {
  const { id, faults, steps, drills } = loaded.chapter;
  const proofs: ChapterProof[] = [];
  const proof = (title: string, play: Proof): ChapterProof => ({
    title: `${id}: ${title}`,
    run: (bench) => play(loaded, bench),
  });
  const isReadSlowly = only === undefined && followsStandard(loaded) && isVirtual;
  if (only === undefined) {
    // Proving Why plays the whole solution, so it needs no pass of its own.
    if (isReadSlowly && isInCourse)
      proofs.push(proof('the solution passes, and Why is right', (_, bench) => whyIsRight(loaded, bench, isInCourse)));
    else proofs.push(proof('a fresh cluster fails, the solution passes', solutionPasses));
    if (!isReadSlowly) proofs.push(proof('the solution passes again', solutionPasses));
  }
  const stepRoutes =
    (routes: Routes): Proof =>
    (_, bench) =>
      routesAreGraded(withoutDrills(loaded), bench, routes, only);
  const withWrong = steps.some(({ wrong }) => wrong.length > 0)
    ? proof('wrong solutions fail', stepRoutes('wrong'))
    : undefined;
  // One pass for both saves the course minutes. But a passive step can overtake a slow reader, and then has no start to return to.
  const isOnePass = isReadSlowly && isInCourse === true && !steps.some((step) => step.passive && hasRoutes(step));
  if (isReadSlowly) {
    const title = `a fresh cluster fails, ${isOnePass ? 'other routes are graded, ' : ''}a slow reader passes`;
    const slowReader = proof(title, (_, bench) => slowReaderPasses(loaded, bench, isOnePass));
    proofs.push(isOnePass ? { ...slowReader, withWrong } : slowReader);
  }
  if (!isOnePass && (faults.length > 0 || steps.some(hasRoutes)))
    proofs.push({ ...proof('faults, alternative and wrong solutions', stepRoutes('all')), withWrong });
  if (isReadSlowly && isInCourse && steps.length > 1) proofs.push(proof('Catch up reaches the last step', catchesUp));
  if (isReadSlowly && isInCourse && steps.length > 0)
    proofs.push(
      proof('an impatient learner sees the same colours', (_, bench) =>
        impatientLearnerPasses(withoutDrills(loaded), bench),
      ),
    );
  const colours =
    (isImpatient: boolean): Proof =>
    (_, bench) =>
      coloursAgreeWithRequests(withoutDrills(loaded), bench, { isImpatient });
  if (isReadSlowly && isInCourse && sendsRequests(steps))
    proofs.push(proof('colours agree with requests', colours(false)));
  if (isReadSlowly && isInCourse && hasVisitors(steps))
    proofs.push(proof('colours agree with requests that come too early', colours(true)));
  if (drills.length > 0) {
    const incidents =
      (routes: Routes): Proof =>
      (_, bench) =>
        incidentsAreGraded(loaded, bench, routes, only);
    proofs.push({
      ...proof('incidents can be fixed', incidents('all')),
      solutionOnly: proof("incidents' solutions pass", incidents('none')),
      withWrong: proof("incidents' solutions pass, and wrong ones fail", incidents('wrong')),
    });
  }
  return proofs;
}
