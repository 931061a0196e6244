// A wrong line in the manifest of the scheduler or the controller manager, as exams have it.
import { afterEach, beforeEach, expect, it } from 'vitest';
import { SimCluster } from '../../../assembly/sim-cluster.ts';
import { typeOnNode } from '../testing.ts';

let cluster: SimCluster;
beforeEach(async () => {
  cluster = await SimCluster.create({ workers: 0, seed: 1, speed: 1, startAt: Date.UTC(2026, 0, 1), paused: true });
  await cluster.clock.advance(5_000);
});
afterEach(async () => {
  await cluster.close();
  await new Promise((resolve) => setImmediate(resolve));
});

const node = (line: string): Promise<string> => typeOnNode(cluster, line);

const SCHEDULER = '/etc/kubernetes/manifests/kube-scheduler.yaml';
const MANAGER = '/etc/kubernetes/manifests/kube-controller-manager.yaml';

it.each<[string, 'kube-scheduler' | 'kube-controller-manager', string, string, string]>([
  [
    'a kubeconfig that is not there',
    'kube-scheduler',
    `sed -i 's#authentication-kubeconfig=.*#authentication-kubeconfig=/etc/kubernetes/scheduler.config#' ${SCHEDULER}`,
    `sed -i 's#scheduler.config#scheduler.conf#' ${SCHEDULER}`,
    '"command failed" err="failed to get delegated authentication kubeconfig: failed to get delegated authentication kubeconfig: stat /etc/kubernetes/scheduler.config: no such file or directory"',
  ],
  [
    'a flag that it does not know',
    'kube-scheduler',
    `sed -i 's/leader-elect=/leader-elected=/' ${SCHEDULER}`,
    `sed -i 's/leader-elected=/leader-elect=/' ${SCHEDULER}`,
    'Error: unknown flag: --leader-elected',
  ],
  [
    'an address with a port',
    'kube-scheduler',
    `sed -i 's/bind-address=.*/bind-address=127.0.0.1:10259/' ${SCHEDULER}`,
    `sed -i 's/127.0.0.1:10259/127.0.0.1/' ${SCHEDULER}`,
    'Error: invalid argument "127.0.0.1:10259" for "--bind-address" flag: failed to parse IP: "127.0.0.1:10259"',
  ],
  [
    'an address that its node lacks',
    'kube-scheduler',
    `sed -i 's/bind-address=.*/bind-address=192.0.2.1/' ${SCHEDULER}`,
    `sed -i 's/192.0.2.1/127.0.0.1/' ${SCHEDULER}`,
    'failed to listen on 192.0.2.1:10259: listen tcp 192.0.2.1:10259: bind: cannot assign requested address',
  ],
  [
    'an authority that is not there',
    'kube-controller-manager',
    `sed -i 's#root-ca-file=.*#root-ca-file=/etc/kubernetes/pki/ca.pem#' ${MANAGER}`,
    `sed -i 's#ca.pem#ca.crt#' ${MANAGER}`,
    '"Error building controllers" err="error parsing root-ca-file at /etc/kubernetes/pki/ca.pem: open /etc/kubernetes/pki/ca.pem: no such file or directory"',
  ],
])('is down with %s', async (_, name, breaking, mending, why) => {
  const part = name === 'kube-scheduler' ? cluster.scheduler : cluster.controllerManager;
  expect(part.running).toBe(true);
  await node(breaking);
  await cluster.clock.advance(60_000);
  expect(part.running).toBe(false);
  expect(await node(`crictl logs $(crictl ps -a --name ${name} -q | head -1)`)).toContain(why);
  await node(mending);
  await cluster.clock.advance(60_000);
  expect(part.running).toBe(true);
});

it('is told of where kubectl describe looks: by the uid of the static Pod', async () => {
  await node(`sed -i 's/leader-elect=/leader-elected=/' ${SCHEDULER}`);
  await cluster.clock.advance(30_000);
  const read = async <T>(path: string, query = {}): Promise<T> =>
    (
      await cluster
        .adminTransport()
        .send<T>({ method: 'GET', path: `/api/v1/namespaces/kube-system/${path}`, query, cause: [] })
    ).body;
  const mirror = await read<{ metadata: { annotations: Record<string, string> } }>('pods/kube-scheduler-control-plane');
  const { items } = await read<{ items: { reason: string }[] }>('events', {
    fieldSelector: `involvedObject.uid=${mirror.metadata.annotations['kubernetes.io/config.mirror']}`,
  });
  expect(new Set(items.map(({ reason }) => reason))).toEqual(new Set(['Pulled', 'Created', 'Started', 'BackOff']));
});
