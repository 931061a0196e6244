// Proves that a step's picture is legible, draws its subject, and does not show an answer that it holds back.
import type { HeldBack, Step } from '../../contracts/lab/index.ts';
import { buildGraph } from '../../explain/graph/graph.ts';
import { nodeInside } from '../../explain/inside/node.ts';
import { rightAnswers } from '../../grading/checks/answer.ts';
import { placeOfStep } from '../../shared/inside-node/place.ts';
import { setupNames } from '../../shared/inside-node/setup/setup-scene.ts';
import { heldBackBy } from '../../shared/map/held-back/open-questions.ts';
import { isNamedBy } from '../../shared/map/identity.ts';
import type { Bench } from './bench.ts';
import { givenAway } from './given-away.ts';
import { mapStateAt, SCOPE } from './map-state.ts';
import { namedAfterSolution, namedBeside } from './named-files-proof.ts';
import { pictureOfMap, pictureOfObjects, showsObjects, type Picture } from './picture.ts';

interface Playing {
  /** Called around each line of the solution. */
  readonly watch?: () => Promise<unknown>;
  readonly isInCourse?: boolean;
}

/** Plays a step's solution, and yields what is wrong with its pictures. @throws when the step does not complete */
export async function* solveWithPictures(step: Step, bench: Bench, playing: Playing = {}): AsyncIterable<string> {
  // Another cluster has other components, and looking would load it with watches.
  const looks = bench.cluster.provider === 'sim';
  // An incident holds back by itself, which is no promise that another author made.
  const isIncident = bench.run.chapter.drills.some(({ id }) => step.id.startsWith(`${id}-`));
  const keepsAnswers = heldBackBy(step.holdsBack).length > 0 && (playing.isInCourse || !isIncident);
  const shownAnswers = async (): Promise<string[]> => (looks && keepsAnswers ? await answersIn(step, bench) : []);
  const illegible = new Set<string>();
  const missingOf = async (entries: readonly string[] = [], shown = step): Promise<string[]> => {
    if (!looks || (entries.length === 0 && !playing.isInCourse)) return [];
    const { items, faults = [] } = await pictureAt(shown, bench);
    // Another author could not repair the map.
    if (playing.isInCourse) for (const fault of faults) illegible.add(fault);
    return entries.filter((entry) => !items.some((item) => isNamedBy([entry], item)));
  };

  const missingBefore = await missingOf(step.subject);
  const unknownBefore = looks ? await unknownRows(step.inside, bench) : [];
  const shownBefore = await shownAnswers();
  bench.tell(`${step.id}: the solution`);
  const falselyNamed = new Set<string>();
  await bench.play(step.solve, async () => {
    await (playing.watch ?? bench.check)();
    for (const complaint of namedBeside(step, bench)) falselyNamed.add(complaint);
  });
  if (playing.isInCourse) yield* [...falselyNamed, ...namedAfterSolution(step, bench)];
  for (const text of new Set([...shownBefore, ...(await shownAnswers())]))
    yield `the picture answers the question of step ${step.id} with "${text}"; change or remove its holdsBack`;
  if (!(await bench.completes(step))) throw new Error(`step ${step.id} is not done: ${bench.explain(step)}`);
  const missingAfterwards = step.afterwards
    ? await missingOf(step.afterwards.subject, { ...step, ...step.afterwards })
    : [];
  for (const entry of [...(await missingOf(missingBefore)), ...missingAfterwards])
    yield `the subject ${entry} of step ${step.id} is not in the picture, before or after the solution`;
  const neverThere = unknownBefore.length > 0 ? await unknownRows(step.inside, bench) : [];
  const unknownAfterwards = looks ? await unknownRows(step.afterwards?.inside, bench) : [];
  for (const name of [...neverThere.filter((one) => unknownBefore.includes(one)), ...unknownAfterwards])
    yield `step ${step.id} points at ${name}, which is no row or group of that node's set-up`;
  for (const fault of illegible) yield `in the picture of step ${step.id}, ${fault}`;
}

/** What a step's `inside` names in a node's set-up, and is not there now. */
async function unknownRows(inside: string | undefined, bench: Bench): Promise<string[]> {
  const place = placeOfStep(inside ?? '', []);
  if (place?.part !== 'setup' || place.details.length === 0) return [];
  const look = await nodeInside(bench.explanations, place.node, place.part);
  const names = look.part === 'setup' ? setupNames(look) : [];
  return place.details.filter((name) => !names.includes(name));
}

async function answersIn(step: Step, bench: Bench): Promise<string[]> {
  const spec = step.checks.find(({ answer }) => answer)?.answer;
  // The items of an order are no secret.
  if (!spec || spec.kind === 'order' || step.whyAnswerShows) return [];
  const answers = await rightAnswers(spec, bench.run.context(step)).catch(() => []);
  return givenAway(await pictureAt(step, bench, heldBackBy(step.holdsBack)), answers);
}

async function pictureAt(step: Step, bench: Bench, heldBack: HeldBack = []): Promise<Picture> {
  if (!heldBack.includes('map') && showsObjects(step, bench.run.chapter.steps)) {
    const { objects } = await bench.explanations.why.investigation();
    return pictureOfObjects(buildGraph(objects, SCOPE), step, heldBack);
  }
  return pictureOfMap(await mapStateAt(step, bench, heldBack));
}
