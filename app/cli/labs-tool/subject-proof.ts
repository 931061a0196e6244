// Proves that what a step names as its subject is in its picture.
import { isInScope } from '../../shared/namespaces.ts';
import { COMPONENT_NAMES, type LayerName, type Step } from '../../contracts/lab/index.ts';
import type { LoadedChapter } from '../../course/index.ts';
import { buildGraph } from '../../explain/graph/graph.ts';
import type { Bench } from './bench.ts';

type Picture = LayerName | 'objects';
type PicturedStep = Pick<Step, 'view' | 'layer' | 'components' | 'subject'>;

/** What the views show before the learner changes the filter. */
const SCOPE = { showSystem: false };
/** A workload is drawn as its Pods, at least. */
const ON_NODES = ['Node', 'Pod', 'Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'];
/** The components layer draws these while it is about objects alone. */
const IN_OVERVIEW = ['Service', 'PersistentVolumeClaim', 'HorizontalPodAutoscaler', 'PodDisruptionBudget'];
const KINDS_IN: Readonly<Record<LayerName, readonly string[]>> = {
  components: [...ON_NODES, ...COMPONENT_NAMES],
  traffic: [...ON_NODES, 'Service', 'kube-proxy'],
  resources: ON_NODES,
  storage: ['Pod', 'PersistentVolumeClaim', 'PersistentVolume', 'StorageClass'],
};

const kindOf = (entry: string): string => entry.split('/')[0]!;
const isComponent = (entry: string): boolean => COMPONENT_NAMES.some((name) => name === kindOf(entry));

/** The picture of the last of these steps. The editor and the preview leave the picture as it was. */
function pictureAfter(steps: readonly PicturedStep[]): Picture {
  const pictures = steps.flatMap(({ view, layer }): Picture | [] => {
    if (view === 'objects' || view === 'labels') return 'objects';
    return layer ?? (view === 'architecture' || view === 'journey' ? 'components' : []);
  });
  return pictures.at(-1) ?? 'components';
}

function canDraw(picture: Picture, entry: string, { subject = [], components = [] }: PicturedStep): boolean {
  if (picture === 'objects') return !isComponent(entry);
  const isOverview = picture === 'components' && components.length === 0 && !subject.some(isComponent);
  return [...KINDS_IN[picture], ...(isOverview ? IN_OVERVIEW : [])].includes(kindOf(entry));
}

/** Needs no cluster: each subject is of a kind that the step's picture draws. */
export function* subjectsFitTheirViews({ chapter: { steps } }: LoadedChapter): Iterable<string> {
  for (const [index, step] of steps.entries()) {
    const picture = pictureAfter(steps.slice(0, index + 1));
    const place = picture === 'objects' ? 'Objects view' : `${picture} layer`;
    for (const entry of step.subject ?? []) {
      if (!canDraw(picture, entry, step)) yield `step ${step.id} shows the ${place}, which does not draw ${entry}`;
    }
  }
}

/** As `KIND/NAME`, or a component's id. */
async function namesIn(picture: Picture, bench: Bench): Promise<string[]> {
  const { objects } = await bench.explanations.why.investigation();
  if (picture === 'objects')
    return buildGraph(objects, SCOPE).nodes.flatMap(({ ref, isMissing }) =>
      isMissing ? [] : `${ref.kind}/${ref.name}`,
    );
  const shown = objects.all().filter(({ metadata }) => !metadata.namespace || isInScope(metadata.namespace, SCOPE));
  const components = bench.cluster.capability('components')?.list() ?? [];
  const machines = bench.cluster.capability('nodeShell')?.nodes() ?? [];
  return [
    ...shown.map(({ kind, metadata }) => `${kind}/${metadata.name}`),
    ...components.map(({ id }) => id),
    ...machines.flatMap((name) => [`Node/${name}`, `container-runtime/${name}`]),
  ];
}

/** Plays a step, and yields each of its subjects that is there neither before nor afterwards. */
export async function* subjectsExist(step: Step, bench: Bench, play: () => Promise<void>): AsyncIterable<string> {
  const { steps } = bench.run.chapter;
  const picture = pictureAfter(steps.slice(0, steps.indexOf(step) + 1));
  const missingOf = async (entries: readonly string[]): Promise<readonly string[]> => {
    const names = entries.length > 0 ? await namesIn(picture, bench) : [];
    return entries.filter((entry) => !names.some((name) => name === entry || kindOf(name) === entry));
  };
  // Another cluster has other components, and looking would load it with watches.
  const missingBefore = await missingOf(bench.cluster.provider === 'sim' ? (step.subject ?? []) : []);
  await play();
  for (const entry of await missingOf(missingBefore))
    yield `the subject ${entry} of step ${step.id} is not in the picture, before or after the solution`;
}
