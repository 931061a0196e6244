// What the window would give the map at a step, read from a proof's cluster.
import type { Step } from '../../contracts/lab/index.ts';
import type { HeldBack, StepView } from '../../contracts/lab/view.ts';
import { withOverlaysFor } from '../../shared/map/details.ts';
import type { MapState } from '../../shared/map/input.ts';
import { componentsInQuestion, overlaysOf } from '../../shared/map/step-picture.ts';
import { MAP_SOURCES, mapStateOf, type MapQuery } from '../../shared/map/sources.ts';
import { snapshotOf } from '../../cluster/map/snapshot.ts';
import { PastObjects } from '../../explain/replay/past-objects.ts';
import { createFeatures } from '../../workspaces/features/feature.ts';
import { MAP_FEATURES } from '../../workspaces/features/map-features.ts';
import type { Bench } from './bench.ts';

/** What the views show before the learner changes the filter. */
export const SCOPE = { showSystem: false };

export async function mapStateAt(
  { id: stepId, subject = [], details = [], inside = '' }: Step,
  bench: Bench,
  heldBack: HeldBack = [],
): Promise<MapState> {
  const { steps: all, enlarges, switches } = bench.run.view();
  const index = all.findIndex(({ id }) => id === stepId);
  const steps = all.map((step, position): StepView => ({ ...step, state: position < index ? 'done' : 'open' }));
  const reached = steps.slice(0, index + 1);

  const asked = withOverlaysFor(details, reached.map(overlaysOf).findLast((overlays) => overlays !== undefined) ?? []);
  const taught = componentsInQuestion(steps, [...subject, inside]);
  const query: MapQuery = {
    overlays: taught.length > 0 || switches ? ['components', ...asked] : asked,
    scope: SCOPE,
    subject,
    details,
    isDrawn: true,
    isRunning: true,
    isLive: true,
    preview: reached.flatMap(({ visitors }) => visitors || []).at(-1),
  };
  return mapStateFor(query, { heldBack, enlarges, switches, taught: taught.length > 0 ? taught : undefined }, bench);
}

export async function mapStateFor(
  query: MapQuery,
  known: Pick<MapState, 'heldBack' | 'enlarges' | 'switches' | 'taught'>,
  bench: Bench,
): Promise<MapState> {
  const { objects } = await bench.explanations.why.investigation();
  const cluster = { ...snapshotOf(bench.cluster, new PastObjects(objects.all()).cluster()), version: '', revision: 0 };
  return mapStateOf(query, { ...known, cluster }, await answersTo(query, bench));
}

async function answersTo(query: MapQuery, { labContext, clock }: Bench): Promise<unknown[]> {
  const host = createFeatures(MAP_FEATURES, { ...labContext, clock, push: () => {} });
  const answers: unknown[] = [];
  try {
    for (const request of MAP_SOURCES.map((source) => source.request(query)))
      answers.push(request && (await host.handlers[request.channel]!(request.payload as never)));
    return answers;
  } finally {
    await host.dispose();
  }
}
