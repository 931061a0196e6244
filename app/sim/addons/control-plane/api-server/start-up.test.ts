// A wrong line in the manifest of the API server, as exams have it: it is down, its log says why, and it comes back mended.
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

it.each([
  [
    'a port on which no etcd listens',
    's/127.0.0.1:2379/127.0.0.1:23790/',
    's/23790/2379/',
    'dial tcp 127.0.0.1:23790: connect: connection refused',
    'Error creating leases: error creating storage factory: context deadline exceeded',
  ],
  [
    'a file that is not there',
    's#client-ca-file=.*#client-ca-file=/etc/kubernetes/pki/none.crt#',
    's#none.crt#ca.crt#',
    'unable to load client CA provider: open /etc/kubernetes/pki/none.crt: no such file or directory',
    'run.go:72] "command failed"',
  ],
])('is down with %s', async (_, breaking, mending, why, last) => {
  const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
  await node(`sed -i '${breaking}' ${manifest}`);
  await cluster.clock.advance(60_000);
  expect(cluster.apiServer.running).toBe(false);
  const log = await node('crictl logs $(crictl ps -a --state exited --name kube-apiserver -q | head -1)');
  expect(log).toContain(why);
  expect(log).toContain(last);
  await node(`sed -i '${mending}' ${manifest}`);
  await cluster.clock.advance(60_000);
  expect(cluster.apiServer.running).toBe(true);
});

// On kind v1.34, it answered for 155 seconds after etcd's manifest was moved. Each later start lasted about 20.
it('outlives etcd until eight liveness probes have failed, and cannot start until etcd is back', async () => {
  await node('mv /etc/kubernetes/manifests/etcd.yaml /root');
  await cluster.clock.advance(65_000);
  expect(cluster.apiServer.running).toBe(true);
  await cluster.clock.advance(20_000);
  expect(cluster.apiServer.running).toBe(false);
  await cluster.clock.advance(50_000);
  expect(cluster.apiServer.running).toBe(false);
  const log = await node('crictl logs $(crictl ps -a --state exited --name kube-apiserver -q | head -1)');
  expect(log).toContain('dial tcp 127.0.0.1:2379: connect: connection refused');
  expect(log).toContain('Error creating leases: error creating storage factory: context deadline exceeded');
  await node('mv /root/etcd.yaml /etc/kubernetes/manifests');
  await cluster.clock.advance(90_000);
  expect(cluster.apiServer.running).toBe(true);
});

it('is not restarted by short outages of etcd that add up', async () => {
  const container = await node('crictl ps --name kube-apiserver -q');
  for (let outage = 0; outage < 3; outage++) {
    cluster.etcd.stop();
    await cluster.clock.advance(60_000);
    cluster.etcd.start();
    await cluster.clock.advance(15_000);
  }
  expect(await node('crictl ps --name kube-apiserver -q')).toBe(container);
});

it('skips its back-off when the kubelet is restarted', async () => {
  cluster.etcd.stop();
  await cluster.clock.advance(700_000);
  cluster.etcd.start();
  await cluster.clock.advance(10_000);
  expect(cluster.apiServer.running).toBe(false);
  await node('systemctl restart kubelet');
  await cluster.clock.advance(15_000);
  expect(cluster.apiServer.running).toBe(true);
});
