import { expect, test } from 'vitest';
import type { GraphNode, ObjectGraph, Relation } from '../../../app/contracts/explain/graph.ts';
import { isInside, measure, overlapping } from '../../../app/shared/diagram/testing.ts';
import { sharedArea } from '../../../app/shared/diagram/geometry.ts';
import { addedIds } from './added.ts';
import { route } from './crossings.ts';
import { frameOf } from './framing.ts';
import { GraphLayouter, type ObjectsLayout } from './layout.ts';

const OPTIONS = { width: 900, height: 5_000, nameAllPods: false, measure };

/** From lines such as `Service/web routes Pod/a`. A third part is the namespace, and an empty one is none. */
function graphOf(lines: readonly string[]): ObjectGraph {
  const edges = lines.map((line) => {
    const [from, relation, to] = line.split(' ') as [string, Relation, string];
    return { from, relation, to, verbs: [relation], state: 'active' as const };
  });
  const nodes = [...new Set(edges.flatMap(({ from, to }) => [from, to]))].map((id): GraphNode => {
    const [kind = '', name = '', namespace = 'default'] = id.split('/');
    return { id, ref: { kind, name, namespace: namespace || undefined }, health: 'ready', status: 'Ready' };
  });
  return { nodes, edges };
}

/** A Deployment with a Service, and so many Pods in each revision. */
function app(name: string, ...revisions: number[]): string[] {
  return revisions.flatMap((count, revision) => [
    `Deployment/${name} owns ReplicaSet/${name}-${revision}`,
    ...Array.from({ length: count }, (_, index) => `Pod/${name}-${revision}-${index}`).flatMap((pod) => [
      `ReplicaSet/${name}-${revision} owns ${pod}`,
      `Service/${name} routes ${pod}`,
    ]),
  ]);
}

function blocksOf({ islands }: ObjectsLayout) {
  return islands.flatMap(({ x, y, content }) =>
    content.blocks.map((block) => ({ ...block, x: x + block.x, y: y + block.y })),
  );
}

test('puts traffic left of the Pods and their owners right of them', () => {
  const layout = new GraphLayouter().layOut(graphOf([...app('web', 3), 'Ingress/web routes Service/web']), OPTIONS);
  const kinds = blocksOf(layout)
    .sort((a, b) => a.x - b.x)
    .map(({ members }) => members[0]!.ref.kind);
  expect(kinds).toEqual(['Ingress', 'Service', 'Pod', 'ReplicaSet', 'Deployment']);
});

test('a rollout swaps no rows and leaves other apps untouched', () => {
  const layouter = new GraphLayouter();
  const other = layouter.layOut(graphOf(app('db', 1)), OPTIONS).islands[0]!.content;
  for (const revisions of [
    [3, 0],
    [3, 1],
    [2, 2],
    [1, 3],
    [0, 3],
  ]) {
    const layout = layouter.layOut(graphOf([...app('db', 1), ...app('web', ...revisions)]), OPTIONS);
    const rows = blocksOf(layout)
      .filter(({ id }) => id.startsWith('ReplicaSet/web'))
      .sort((a, b) => a.y - b.y);
    // A ReplicaSet takes its row with its first Pod.
    if (revisions[1]) expect(rows.map(({ id }) => id)).toEqual(['ReplicaSet/web-1', 'ReplicaSet/web-0']);
    expect(layout.islands[0]!.content).toBe(other);
  }
});

test('nothing overlaps with many Pods, shared objects and an ownership cycle', () => {
  const shared = ['a', 'b', 'c'].flatMap((name) => [...app(name, 2, 7), `Pod/${name}-0-0 uses ConfigMap/shared`]);
  const layout = new GraphLayouter().layOut(graphOf([...shared, ...app('big', 1000), 'A/a owns B/b', 'B/b owns A/a']), {
    ...OPTIONS,
    width: 2_000,
  });
  expect(layout.islands).toHaveLength(3);
  expect(overlapping(blocksOf(layout))).toEqual([]);
  expect(layout.islands[1]!.content.connectors).toHaveLength(3);
  expect(layout.islands.flatMap(({ content }) => content.connectors.map(({ path }) => path)).join()).not.toMatch(
    /NaN|undefined/,
  );
});

test('frames the subject of a step: with what is linked to it if that fits, and else alone', () => {
  const graph = graphOf([...app('alpha', 2), ...app('gamma', 2), ...app('beta', 2)]);
  const subject = ['Service/alpha', 'Service/gamma'];
  const layout = new GraphLayouter().layOut(graph, { ...OPTIONS, subject });
  const framed = (width: number): string[] =>
    blocksOf(layout)
      .filter((block) => isInside(block, frameOf(layout, subject, { width, height: 400 })!))
      .flatMap(({ members }) => members.map(({ id }) => id))
      .sort();
  expect(framed(1_200)).toEqual(graph.nodes.flatMap(({ id }) => (id.includes('beta') ? [] : id)).sort());
  expect(framed(300)).toEqual(subject);
  expect(frameOf(layout, ['Service/missing'], { width: 900, height: 400 })).toBeUndefined();
});

const LAPTOP = { ...OPTIONS, height: 400 };
const placesOf = (layout: ObjectsLayout) => blocksOf(layout).map(({ id, x, y }) => ({ id, x, y }));

function tenServices(): ObjectGraph {
  const apps = Array.from({ length: 10 }, (_, index) =>
    [...app(`s${index}`, 2), `Pod/s${index}-0-0 uses ConfigMap/c${index}`].map((line) =>
      line.replaceAll(/\/\S+/g, index < 6 ? '$&/store' : '$&/office'),
    ),
  );
  const { nodes, edges } = graphOf([...apps.flat(), 'Ingress/in/store routes Service/s1/store']);
  const missing = { isMissing: true, health: 'failed', status: 'does not exist' } as const;
  return { edges, nodes: nodes.map((node) => (node.ref.name === 'c7' ? { ...node, ...missing } : node)) };
}

test('ten services in two namespaces fill a laptop at full size, and the broken one says why', () => {
  const layout = new GraphLayouter().layOut(tenServices(), LAPTOP);
  const cards = blocksOf(layout);
  expect(cards).toHaveLength(11);
  expect(layout.height).toBeLessThanOrEqual(LAPTOP.height);
  expect(layout.width / LAPTOP.width).toBeCloseTo(1, 1);
  expect(layout.crossings.map(({ label }) => label?.verbs)).toEqual([['routes']]);
  const failures = cards.flatMap(({ lines }) => lines.filter(({ tone }) => tone === 'bad'));
  expect(failures.map(({ text }) => text).join(' ')).toBe('ConfigMap c7: does not exist');
});

test.each([
  { choices: new Map([['app Deployment/s1/store', true]]) },
  { selected: { kind: 'Pod', namespace: 'store', name: 's1-0-0' } },
])('an app unfolds under its card, which stays in place: %o', (reason) => {
  const layouter = new GraphLayouter();
  const before = placesOf(layouter.layOut(tenServices(), LAPTOP));
  const layout = layouter.layOut(tenServices(), { ...LAPTOP, ...reason });
  expect(blocksOf(layout)).toHaveLength(before.length + 5);
  expect(placesOf(layout)).toContainEqual(before.find(({ id }) => id === 'app Deployment/s1/store'));
  expect(overlapping(blocksOf(layout))).toEqual([]);
});

test('the app that a step is about does not fold', () => {
  const ids = placesOf(new GraphLayouter().layOut(tenServices(), { ...LAPTOP, subject: ['Service/s2'] })).map(
    ({ id }) => id,
  );
  expect(ids).toContain('Deployment/s2/store');
  expect(ids.filter((id) => id.startsWith('app '))).toHaveLength(9);
});

test('a selector from kubectl redraws no folded card, and the Labels switch adds their labels', () => {
  const { nodes, edges } = tenServices();
  const graph = { edges, nodes: nodes.map((node) => ({ ...node, labels: { tier: 'web' } })) };
  const layouter = new GraphLayouter();
  const firstCard = (more: object) => layouter.layOut(graph, { ...LAPTOP, ...more }).islands[0]!.content;
  expect(firstCard({})).toBe(firstCard({ labelKeys: ['tier'] }));
  expect(firstCard({ labelKeys: [], showsLabels: true }).blocks[0]!.chips).toHaveLength(1);
});

test('apps that a rollout has folded stay folded after it', () => {
  const layouter = new GraphLayouter();
  const isFolded = (revisions: number[]) =>
    layouter.layOut(graphOf([...app('db', 1), ...app('web', ...revisions)]), { ...OPTIONS, height: 230 }).isFolded;
  expect([[3], [3, 3], [3]].map(isFolded)).toEqual([false, true, true]);
});

test('a new subject moves nothing', () => {
  const graph = graphOf([...app('web', 1), 'Pod/a uses Secret/letter', 'Pod/b/shop uses Secret/door/shop']);
  const places = (subject: string[]) => placesOf(new GraphLayouter().layOut(graph, { ...LAPTOP, subject }));
  expect(places(['Secret'])).toEqual(places([]));
});

test('each object stands in the region of its namespace, and a cluster-scoped one in none', () => {
  const bindings = ['RoleBinding/logs/shop', 'RoleBinding/logs/blog', 'ClusterRoleBinding/all/'];
  const lines = bindings.flatMap((binding) => [
    `${binding} grants Group/support/`,
    `${binding} uses ClusterRole/reader/`,
  ]);
  const layout = new GraphLayouter().layOut(graphOf(lines), LAPTOP);
  for (const block of blocksOf(layout)) {
    const around = layout.regions.filter((region) => region.namespace && sharedArea(region, block) > 0);
    expect(around.map(({ namespace }) => namespace).join()).toBe(block.members[0]!.ref.namespace ?? '');
  }
  expect(layout.crossings.filter(({ label }) => label)).toHaveLength(6);
});

test('an arrow between islands goes around a card in its way', () => {
  const cards = [0, 116, 232].map((x) => ({ x, y: 0, width: 100, height: 50 }));
  expect(route(cards[0]!, cards[1]!, cards)).toHaveLength(2);
  expect(route(cards[0]!, cards[2]!, cards).some(({ y }) => y < 0 || y > 50)).toBe(true);
});

test('it also goes around the verb of another arrow, unless no way is left', () => {
  const cards = [0, 156].map((x) => ({ x, y: 0, width: 100, height: 50 }));
  const verb = { x: 112, y: 19, width: 32, height: 12 };
  expect(route(cards[0]!, cards[1]!, cards, [verb]).some(({ y }) => y < 0 || y > 50)).toBe(true);
  expect(route(cards[0]!, cards[1]!, cards, [{ ...verb, y: -500, height: 1_000 }])).toHaveLength(2);
});

test('an old object that enters the graph is not new', () => {
  const { nodes } = graphOf(['Role/old uses Role/known', 'Role/new uses Pod/new']);
  const dated = nodes.map((node, index) => ({ ...node, createdAt: String(index) }));
  expect([...addedIds({ nodes: [dated[1]!], edges: [] }, { nodes: dated, edges: [] })]).toEqual(['Role/new']);
});
