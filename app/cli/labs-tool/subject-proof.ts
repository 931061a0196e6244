// Proves that what a step names as its subject is in its picture.
import type { Step } from '../../contracts/lab/index.ts';
import { isNamedBy } from '../../shared/map/identity.ts';
import type { Item } from '../../shared/map/item.ts';
import { LAPTOP_VIEW } from '../../shared/map/layout/layout.ts';
import { Seats } from '../../shared/map/layout/seats.ts';
import { buildScene } from '../../shared/map/scene.ts';
import { overlaysOf } from '../../shared/map/step-picture.ts';
import { estimateText } from '../../shared/map/typesetter.ts';
import { buildGraph } from '../../explain/graph/graph.ts';
import type { Bench } from './bench.ts';
import { mapStateAt, SCOPE } from './map-state.ts';

const asksForObjects = ({ view }: Step): boolean => view === 'objects' || view === 'labels';

/** The items of the scene that a laptop draws at this step. The editor and the preview leave the picture as it was. */
async function drawnAt(step: Step, bench: Bench): Promise<readonly Pick<Item, 'target' | 'aliases'>[]> {
  const { steps } = bench.run.chapter;
  const deciding = steps
    .slice(0, steps.findIndex(({ id }) => id === step.id) + 1)
    .findLast((one) => asksForObjects(one) || overlaysOf(one) || one.inside);
  if (deciding && asksForObjects(deciding)) {
    const { objects } = await bench.explanations.why.investigation();
    return buildGraph(objects, SCOPE).nodes.flatMap(({ ref, isMissing }) => (isMissing ? [] : { target: ref }));
  }
  const state = await mapStateAt(step, bench);
  return buildScene({ ...state, size: LAPTOP_VIEW, measure: estimateText, seats: new Seats() }).items;
}

/** Plays a step, and yields each of its subjects that is drawn neither before nor afterwards. */
export async function* subjectsExist(step: Step, bench: Bench, play: () => Promise<void>): AsyncIterable<string> {
  const missingOf = async (entries: readonly string[], shown = step): Promise<readonly string[]> => {
    const items = entries.length > 0 ? await drawnAt(shown, bench) : [];
    return entries.filter((entry) => !items.some((item) => isNamedBy([entry], item)));
  };
  // Another cluster has other components, and looking would load it with watches.
  if (bench.cluster.provider !== 'sim') return await play();
  const missingBefore = await missingOf(step.subject ?? []);
  await play();
  const missingAfterwards = await missingOf(step.afterwards?.subject ?? [], { ...step, ...step.afterwards });
  for (const entry of [...(await missingOf(missingBefore)), ...missingAfterwards])
    yield `the subject ${entry} of step ${step.id} is not in the picture, before or after the solution`;
}
