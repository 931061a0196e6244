// Asks everything that speaks about a cluster, as the window and `lab` do.
import { setImmediate } from 'node:timers/promises';
import type { Diagnosis, DiagnosisCause, Problem } from '../../../contracts/explain/diagnosis.ts';
import type { ObjectGraph } from '../../../contracts/explain/graph.ts';
import { NODE_PARTS, type NodePart } from '../../../contracts/explain/inside-node.ts';
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import { nodeInside } from '../../../explain/inside/node.ts';
import { refOf } from '../../../explain/objects/object-source.ts';
import { nodeScene, type NodeScene } from '../../../shared/inside-node/scene.ts';
import type { MapState } from '../../../shared/map/input.ts';
import type { Item } from '../../../shared/map/item.ts';
import { LAPTOP_VIEW } from '../../../shared/map/layout/layout.ts';
import { Seats } from '../../../shared/map/layout/seats.ts';
import { buildScene } from '../../../shared/map/scene.ts';
import { sentencesOf, type Sentences } from '../../../shared/map/sentences.ts';
import { estimateText } from '../../../shared/map/typesetter.ts';
import { createFeatures } from '../../../workspaces/features/feature.ts';
import { graphFeature } from '../../../workspaces/features/graph-feature.ts';
import { MAP_FEATURES } from '../../../workspaces/features/map-features.ts';
import type { Bench } from '../bench.ts';
import { mapStateFor, SCOPE } from '../map-state.ts';
import { CONTROL_PLANE, WORKERS } from './faults.ts';

export interface Statements {
  readonly diagnoses: readonly { readonly object: ObjectRef; readonly diagnosis: Diagnosis }[];
  /** Of the title bar. */
  readonly problems: readonly Problem[];
  /** Why the visitors' latest failed request failed, from the symptom to the root cause. */
  readonly visitorsWhy: readonly DiagnosisCause[];
  readonly map: MapState;
  readonly items: readonly Item[];
  readonly sentences: Sentences;
  readonly cards: ObjectGraph['nodes'];
  readonly insides: readonly { readonly node: string; readonly part: NodePart; readonly scene: NodeScene }[];
}

const ASKED_KINDS = ['Node', 'Deployment', 'Service', 'Job', 'Pod', 'PersistentVolumeClaim'];
/** Turns of the event loop in which a watch event has crossed its socket. */
const QUIET_TURNS = 20;

/** Watch events travel in real time, while the cluster's clock is held. */
export async function catchUp({ explanations: { objects } }: Bench): Promise<void> {
  await objects.sync();
  for (let quiet = 0, seen = objects.version; quiet < QUIET_TURNS; seen = objects.version) {
    await setImmediate();
    quiet = objects.version === seen ? quiet + 1 : 0;
  }
}

export async function askEveryone(bench: Bench): Promise<Statements> {
  const { explanations, labContext, clock } = bench;
  await catchUp(bench);
  const host = createFeatures([...MAP_FEATURES, graphFeature], { ...labContext, clock, push: () => {} });
  const { handlers } = host;
  try {
    const query = { overlays: ['components', 'traffic'], scope: SCOPE } as const;
    const map = await mapStateFor({ ...query, isDrawn: true, isRunning: true, isLive: true }, {}, bench);
    const problems = await handlers['why:problems']!(undefined);
    const graph = JSON.parse((await handlers['graph:get']!(SCOPE))!) as ObjectGraph;
    const { causes: visitorsWhy = [] } = await handlers['traffic:why']!({ acceptHint: false });
    return {
      problems,
      visitorsWhy,
      map,
      items: buildScene({ ...map, size: LAPTOP_VIEW, measure: estimateText, seats: new Seats() }).items,
      sentences: sentencesOf(map),
      cards: graph.nodes,
      diagnoses: await diagnoses(bench),
      insides: await Promise.all(
        [CONTROL_PLANE, ...WORKERS].flatMap((node) =>
          NODE_PARTS.map(async (part) => ({
            node,
            part,
            scene: nodeScene(await nodeInside(explanations, node, part)),
          })),
        ),
      ),
    };
  } finally {
    await host.dispose();
  }
}

async function diagnoses(bench: Bench): Promise<Statements['diagnoses']> {
  const { objects, why } = bench.explanations;
  const components = objects
    .list('Pod', 'kube-system')
    .filter(({ metadata }) => metadata.labels?.['tier'] === 'control-plane');
  const asked = ASKED_KINDS.flatMap((kind) => objects.list(kind, kind === 'Node' ? undefined : 'default'))
    .concat(components)
    .map(refOf);
  const answers = [];
  // Reading a log takes some of the cluster's time, in which a Pod can go.
  for (const object of asked) if (objects.get(object)) answers.push({ object, diagnosis: await why.diagnose(object) });
  return answers;
}
