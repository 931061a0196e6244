// What the window would give the map at a step, read from a proof's cluster.
import type { Step } from '../../contracts/lab/index.ts';
import type { StepView } from '../../contracts/lab/view.ts';
import { namedRecords, withOverlaysFor } from '../../shared/map/details.ts';
import type { MapState } from '../../shared/map/input.ts';
import { componentsInQuestion, overlaysOf } from '../../shared/map/step-picture.ts';
import { presentRecords } from '../../explain/objects/records.ts';
import { PastObjects } from '../../explain/replay/past-objects.ts';
import { storageChains } from '../../explain/storage/chains.ts';
import { trafficView } from '../../explain/traffic/traffic-view.ts';
import type { Bench } from './bench.ts';

/** What the views show before the learner changes the filter. */
export const SCOPE = { showSystem: false };

export async function mapStateAt(
  { id: stepId, subject = [], details = [], inside = '' }: Step,
  { run, cluster, explanations }: Bench,
): Promise<MapState> {
  const all = run.view().steps;
  const index = all.findIndex(({ id }) => id === stepId);
  const steps = all.map((step, position): StepView => ({ ...step, state: position < index ? 'done' : 'open' }));
  const reached = steps.slice(0, index + 1);

  const asked = withOverlaysFor(details, reached.map(overlaysOf).findLast((overlays) => overlays !== undefined) ?? []);
  const taught = componentsInQuestion(steps, [...subject, inside]);
  const target = reached.flatMap(({ visitors }) => visitors || []).at(-1);
  const { objects } = await explanations.why.investigation();
  const parts = cluster.capability('components')?.list() ?? [];
  return {
    cluster: {
      ...cluster.status,
      ...new PastObjects(objects.all()).cluster(),
      provider: cluster.provider,
      version: '',
      revision: 0,
      parts,
    },
    overlays: taught.length > 0 ? ['components', ...asked] : asked,
    taught: taught.length > 0 ? taught : undefined,
    scope: SCOPE,
    subject,
    details,
    records: await presentRecords(explanations.objects, SCOPE, namedRecords({ subject, details })),
    storage: storageChains(objects, SCOPE),
    traffic: asked.includes('traffic') ? await trafficView(explanations, target) : undefined,
  };
}
