import { expect, test } from 'vitest';
import { nodeViews, podViews } from './views.ts';
import { INITIAL_RELEASE, LATEST_RELEASE } from '../../contracts/kubernetes.ts';

const rowsOf = (...objects: object[]) =>
  new Map(objects.map((object, index) => [String(index), { object: object as never, cells: {} }]));
const node = (name: string, kubeletVersion = INITIAL_RELEASE, labels = {}, taints: object[] = []) => ({
  metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
  spec: { taints },
  status: { nodeInfo: { kubeletVersion } },
});
const apiServer = (version: string) => ({
  metadata: { labels: { component: 'kube-apiserver' } },
  spec: { nodeName: 'n0', containers: [{ image: `registry.k8s.io/kube-apiserver:${version}` }] },
});

test('a node shows the taints and labels that people gave it, and the taints that evict', () => {
  const taints = [
    { key: 'gpu', value: 'yes', effect: 'NoSchedule' },
    { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' },
  ];
  const labels = { disk: 'ssd', 'topology.kubernetes.io/zone': 'a' };
  const views = nodeViews(rowsOf(node('a', undefined, labels, taints), node('b')), rowsOf(apiServer(INITIAL_RELEASE)));
  expect(views.map(({ marks }) => marks)).toEqual([
    ['taint gpu=yes:NoSchedule', 'taint unreachable:NoExecute', 'disk=ssd'],
    undefined,
  ]);
});

test('nodes show their versions from the upgrade of the API server until that of the last kubelet', () => {
  const marksAt = (server: string, ...kubelets: string[]) =>
    nodeViews(
      rowsOf(...kubelets.map((version, index) => node(`n${index}`, version))),
      rowsOf(apiServer(server)),
    ).flatMap(({ marks = [] }) => marks);
  expect(marksAt(LATEST_RELEASE, INITIAL_RELEASE)).toEqual([
    `kubelet ${INITIAL_RELEASE}`,
    `kube-apiserver ${LATEST_RELEASE}`,
  ]);
  expect(marksAt(LATEST_RELEASE, LATEST_RELEASE, INITIAL_RELEASE)).toEqual([
    `kubelet ${LATEST_RELEASE}`,
    `kube-apiserver ${LATEST_RELEASE}`,
    `kubelet ${INITIAL_RELEASE}`,
  ]);
  expect(marksAt(LATEST_RELEASE, LATEST_RELEASE)).toEqual([]);
});

test('a Pod tells its init containers from its sidecars, and gives limits as written', () => {
  const resources = { limits: { memory: '64Mi' }, requests: { cpu: '100m', memory: '64Mi' } };
  const [view] = podViews(
    rowsOf({
      metadata: { name: 'web' },
      spec: {
        initContainers: [{ name: 'build' }, { name: 'logs', restartPolicy: 'Always' }],
        containers: [{ name: 'app', resources }],
      },
      status: { initContainerStatuses: [{ name: 'build', state: { terminated: { reason: 'Completed' } } }] },
    }),
  );
  expect(view).toMatchObject({
    helpers: [
      { name: 'build', role: 'init', reason: 'Completed' },
      { name: 'logs', role: 'sidecar', state: 'waiting' },
    ],
    containers: [{ limits: 'memory 64Mi', requests: 'cpu 100m · memory 64Mi' }],
  });
});

test("a container's own profile replaces that of its Pod", () => {
  const own = {
    appArmorProfile: { type: 'Localhost', localhostProfile: 'no-writes' },
    seccompProfile: { type: 'Unconfined' },
  };
  const [view] = podViews(
    rowsOf({
      metadata: { name: 'web' },
      spec: {
        securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
        containers: [{ name: 'app', securityContext: own }, { name: 'logs' }],
      },
    }),
  );
  expect(view!.containers.map(({ appArmor, seccomp }) => [appArmor, seccomp])).toEqual([
    ['no-writes', undefined],
    [undefined, 'RuntimeDefault'],
  ]);
});
