// Outcomes and seconds were recorded on kind 1.34 with three control plane nodes. Each time is an upper bound.
import { expect, it } from 'vitest';
import { configMaps } from '../../client/resource-types.ts';
import { WEB_IP } from '../machines/testing.ts';
import { CONTROL_PLANES, ControlPlanesBench } from './testing.ts';

const bench = new ControlPlanesBench({ controlPlanes: 3, addons: ['kube-proxy'] });
const [FIRST, ...OTHERS] = CONTROL_PLANES;
const LOCAL = 'https://127.0.0.1:6443';
const MAPS = '/api/v1/namespaces/default/configmaps';

it('serves old data in the minority, and neither a consistent read nor a write', async () => {
  const { machines, clock } = bench.cluster;
  await bench.client.create(configMaps, 'default', { metadata: { name: 'value' }, data: { is: 'old' } }, []);
  expect(await bench.holder()).toBe(FIRST);
  machines.setCuts([{ nodes: [FIRST] }]);
  const cutAt = clock.now();
  const patch = bench.clientOf().patch(configMaps, 'default', 'value', { data: { is: 'new' } }, []);
  expect(await bench.outcome(patch)).toMatchObject({ data: { is: 'new' } });
  expect(clock.now() - cutAt).toBeLessThanOrEqual(8_000);
  expect(await bench.curl(FIRST, `${LOCAL}${MAPS}/value?resourceVersion=0`)).toMatch(/"is": ?"old"/);
  expect(await bench.curl(FIRST, `${LOCAL}${MAPS}/value`, '', 16)).toContain('curl: (28)');
  const post = `-H 'Content-Type: application/json' -d '{"metadata":{"name":"lost"}}'`;
  expect(await bench.curl(FIRST, `${LOCAL}${MAPS}`, post, 16)).toContain('curl: (28)');
  expect((await bench.curl(FIRST, `${LOCAL}/readyz`)).match(/\[-\].*/g)).toEqual([
    '[-]etcd failed: reason withheld',
    '[-]etcd-readiness failed: reason withheld',
  ]);
  expect(OTHERS).toContain(await bench.holder());

  machines.setCuts([]);
  await bench.pass(3);
  expect(await bench.curl(FIRST, `${LOCAL}${MAPS}/value`)).toMatch(/"is": ?"new"/);
  await expect(bench.client.get(configMaps, 'default', 'lost')).rejects.toThrow('configmaps "lost" not found');
});

it('moves the Lease when its holder is off, and does not move it back', async () => {
  await bench.deployWeb();
  const { machines, clock } = bench.cluster;
  expect(await bench.servers()).toEqual(['172.18.0.2', '172.18.0.5', '172.18.0.6']);
  machines.setPower(FIRST, false);
  const offAt = clock.now();
  for (let count = 0; count < 5; count++) {
    const write = bench.clientOf().create(configMaps, 'default', { metadata: { generateName: 'write-' } }, []);
    expect(await bench.outcome(write)).toHaveProperty('metadata.uid');
  }
  expect(clock.now() - offAt).toBeLessThanOrEqual(19_000);
  const seconds = await bench.secondsUntil(async () => (await bench.holder()) !== FIRST, offAt);
  expect(Math.abs(seconds - 19)).toBeLessThanOrEqual(6);
  const successor = await bench.holder();
  expect(OTHERS).toContain(successor);
  const unknown = await bench.secondsUntil(async () => (await bench.readiness(FIRST)) === 'Unknown', offAt);
  expect(Math.abs(unknown - 70)).toBeLessThanOrEqual(15);
  expect(await bench.servers()).toEqual(['172.18.0.5', '172.18.0.6']);
  expect(await bench.visit('worker-2', WEB_IP)).toBe(200);

  machines.setPower(FIRST, true);
  await bench.pass(53);
  expect(await bench.curl(FIRST, `${LOCAL}/readyz`)).toBe('ok');
  expect(await bench.holder()).toBe(successor);
  expect(await bench.servers()).toHaveLength(3);
});

it('answers nothing without a majority, while Services work on', async () => {
  await bench.deployWeb();
  const balanced = `https://api-load-balancer:6443${MAPS}`;
  expect(await bench.curl(FIRST, balanced)).toContain('ConfigMapList');
  for (const node of OTHERS) bench.cluster.machines.setPower(node, false);
  await bench.pass(15);
  expect(await bench.curl(FIRST, balanced)).toContain('curl: (35)');
  expect(await bench.curl(FIRST, `${LOCAL}${MAPS}`, '', 16)).toContain('curl: (28)');
  expect(await bench.visit('worker-2', WEB_IP)).toBe(200);
});
