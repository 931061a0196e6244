import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCheck, type CheckContext } from '../grading/checks/index.ts';
import { DELIVERY, deployment, TestLab } from './testing.ts';

const DEPLOYMENT = '/apis/apps/v1/namespaces/shop/deployments/web';
let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate(1, { controlPlanes: 3 });
});
afterEach(() => lab.close());

async function stopped(): Promise<string[]> {
  return (await lab.run('component list')).match(/^\S+(?= +stopped)/gm) ?? [];
}

it('follows the majority with its views, checks and copies, and rewinds', async () => {
  await lab.run('snapshot save fresh');
  await lab.run('network cut control-plane');
  await lab.advance(25);
  await lab.apply('shop', deployment());
  await lab.advance(10);
  await expect.poll(() => lab.rootCause('deployment/web -n shop'), DELIVERY).toBe('healthy');
  const context = { cluster: lab.cluster } as unknown as CheckContext;
  expect((await runCheck({ machine: { name: 'zone/orrery-1a', cutOff: false } }, context)).observed).toBe(
    'control-plane cut off, worker-1 connected, control-plane-2 connected, control-plane-3 connected',
  );
  const copy = await lab.cluster.capability('copies').capture()();
  expect((await copy.cluster.client.raw('GET', DEPLOYMENT)).code).toBe(200);
  copy.powerOff('control-plane-2');
  expect((await copy.cluster.client.raw('GET', DEPLOYMENT)).code).toBe(500);
  await copy[Symbol.asyncDispose]();
  await lab.run('back fresh');
  expect((await lab.cluster.client.raw('GET', DEPLOYMENT)).code).toBe(404);
});

it('switches a group by its bare name, and an instance by its node', async () => {
  await lab.run('component stop kube-scheduler');
  expect(await stopped()).toHaveLength(4);
  await lab.run('component start kube-scheduler/control-plane-2');
  expect(await stopped()).toEqual(['kube-scheduler/control-plane', 'kube-scheduler/control-plane-3']);
  await lab.run('node stop control-plane-3');
  await lab.run('component start kube-scheduler');
  expect((await stopped()).filter((id) => id.startsWith('kube-scheduler'))).toEqual(['kube-scheduler/control-plane-3']);
});
