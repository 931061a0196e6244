// A kubelet refuses every Pod of a workload. Why reports that once, and the cure that it names works.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { setLimits } from '../../base/limits/index.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import { deployment, TestLab } from '../../lab-server/testing.ts';
import { typeOnNode } from '../../sim/addons/control-plane/testing.ts';

const PODS = { group: '', version: 'v1', resource: 'pods', namespace: 'shop' };
const TOO_LARGE = { resources: { requests: { cpu: '64' } } };
const PINNED = { nodeName: 'worker-1' };

let lab: TestLab;
let restoreLimits: () => void;
beforeEach(async () => {
  restoreLimits = setLimits({ 'failed-pods': 45 });
  lab = await TestLab.fromTemplate();
  await lab.run('clock pause');
});
afterEach(async () => {
  await lab.close();
  restoreLimits();
});

const problems = async (): Promise<string[]> => (await lab.run('why')).match(/(?<=lab why )\S+/g) ?? [];

test('a request that cannot fit on the named node', async () => {
  const notices: Notice[] = [];
  const subscription = lab.cluster.sim.apiServer.notices.subscribe((notice) => notices.push(notice));
  const controller = deployment(TOO_LARGE, PINNED, { selector: { app: 'web' } });
  await lab.apply('old', { ...controller, kind: 'ReplicationController' });
  await lab.apply('shop', deployment(TOO_LARGE, PINNED));
  await lab.advance(0.5);
  expect(await lab.rootCause('deploy/web -n shop')).toMatch(
    /^The kubelet on node worker-1 refuses each new Pod with OutOfcpu/,
  );
  await lab.advance(20);
  expect(await problems()).toEqual(['deployment/web', 'replicationcontroller/web']);
  expect(await lab.rootCause('deploy/web -n shop')).toMatch(/OutOfcpu.*limit of 45 failed.*Correct the Pod template/);
  subscription.dispose();
  expect(notices.map(({ message }) => message)).toEqual([
    expect.stringMatching(/^45 Pods of Replica.*OutOfcpu/),
    expect.stringMatching(/^45 Pods of Replica.*OutOfcpu/),
  ]);
  await lab.apply('shop', deployment({}, PINNED));
  await lab.advance(8);
  expect(await lab.rootCause('deploy/web -n shop')).toBe('healthy');
});

test('a full disk, which is no longer blamed once the node has recovered', async () => {
  await typeOnNode(lab.cluster.sim, 'fallocate -l 68G /var/log/dump', 1);
  await lab.advance(25);
  await lab.apply('shop', deployment({}, PINNED));
  await lab.advance(5);
  expect((await lab.why('deploy/web -n shop')).causes.at(-1)?.object?.kind).toBe('Node');
  await typeOnNode(lab.cluster.sim, 'rm /var/log/dump', 1);
  await lab.advance(330);
  expect(await lab.rootCause('deploy/web -n shop')).toMatch(/DiskPressure.*delete the failed Pods/);
  for (const { metadata } of (await lab.cluster.client.list(PODS)).items)
    await lab.cluster.client.delete(PODS, metadata.name);
  await lab.advance(8);
  expect(await lab.rootCause('deploy/web -n shop')).toBe('healthy');
});
