import { expect, it } from 'vitest';
import { clusterOf, itemIn, replica, sceneOf, trafficTo } from '../../testing.ts';

const pods = [1, 2].map((worker) => replica('web', worker, worker, { ip: `10.244.${worker}.5` }));
const ids = pods.map(({ name }) => `pod/default/${name}`);
const ref = { kind: 'Service', namespace: 'default', name: 'web' };
const plain = clusterOf(2, pods);
const cluster = {
  ...plain,
  nodes: plain.nodes.map((node, index) => ({
    ...node,
    address: `172.18.0.${index}`,
    podRange: `10.244.${index}.0/24`,
  })),
  services: [{ ...ref, uid: 'web', type: 'ClusterIP', clusterIP: '10.96.0.7', ports: [], podUids: [] }],
};
const view = trafficTo(cluster);
const shown = {
  overlays: ['traffic'] as const,
  traffic: { ...view, map: { ...view.map!, services: [{ ref }], isolated: { [ids[1]!]: [] } } },
};

it('spells out the rules only on request', () => {
  const scene = sceneOf(cluster, { ...shown, details: ['rules'] });
  expect(itemIn(scene, 'rule/worker-1')!.label).toBe('Rule for 10.96.0.7: to 10.244.1.5 or 10.244.2.5');
  expect(itemIn(sceneOf(cluster, { ...shown, subject: ['kube-proxy'] }), 'rule/worker-1')).toBeUndefined();
});

it('shows the route of each node between two Pods', () => {
  const scene = sceneOf(cluster, { ...shown, details: ['routes'], request: { path: ids } });
  expect(itemIn(scene, 'route/worker-1')!.label).toContain('10.244.2.0/24 via 172.18.0.2');
  expect(itemIn(scene, 'route/worker-2')!.label).toContain('10.244.2.5 into its veth');
});

it('says which Pod the rules keep choosing, if the Service has session affinity and they do', () => {
  const noteAfter = (chosen: number[], keepsClients: boolean) => {
    const visits = chosen.map((pod, seq) => ({ seq, path: ['rules/worker-1', ids[pod]!] }));
    const traffic = { ...view, visits, map: { ...view.map!, keepsClients } };
    return itemIn(sceneOf(cluster, { ...shown, traffic }), 'affinity/worker-1')?.label;
  };
  expect(noteAfter([0, 1, 1, 1], true)).toContain(`stays with web ${pods[1]!.name.slice(-5)} on ${pods[1]!.node}`);
  expect(noteAfter([1, 1, 1, 0], true)).toBeUndefined();
  expect(noteAfter([1, 1, 1, 1], false)).toBeUndefined();
});

it('walls exactly the isolated Pods', () => {
  const walls = sceneOf(cluster, shown).items.filter(({ shape }) => shape === 'wall');
  expect(walls.map(({ id }) => id)).toEqual([`wall/${ids[1]}`]);
});

it('draws only the paths that session affinity keeps, and far enough apart to follow', () => {
  const paths = [
    ['rules/worker-1', ids[1]!],
    ['rules/worker-2', ids[0]!],
  ];
  const visits = [...paths, ...paths, ...paths].map((path, seq) => ({ seq, path }));
  const traffic = { ...view, visits, map: { ...view.map!, keepsClients: true } };
  const links = sceneOf(cluster, { ...shown, traffic }).links.filter(({ to }) => ids.includes(to));
  expect(links.map(({ from, to }) => [from, to])).toEqual(paths);
  expect(Math.abs(links[0]!.points[1]!.x - links[1]!.points[1]!.x)).toBeGreaterThan(20);
});
