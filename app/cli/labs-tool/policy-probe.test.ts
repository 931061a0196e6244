import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { probePolicies, whyNoPolicies } from '../../practice/real-cluster/policy-probe.ts';
import { simulated } from './ground.ts';

const clock = new RealClock();
const options = { clock, signal: new AbortController().signal, notify() {} };
let folder: string;
let cluster: Cluster;

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-probe-'));
  ({ cluster } = await simulated({ folder, tools: '', ...options }));
});
afterEach(async () => {
  await cluster[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true, force: true });
});

test('a network that does not work gives no answer, and the next probe finds that policies are enforced', async () => {
  const broken = vi.spyOn(cluster.capability('inside')!, 'get').mockRejectedValue(new Error('no answer'));
  await probePolicies(cluster, options);
  expect(whyNoPolicies(cluster)).toContain('Its Pods do not reach each other');
  broken.mockRestore();
  await probePolicies(cluster, options);
  expect(whyNoPolicies(cluster)).toBeUndefined();
});

test('a policy without effect is found', async () => {
  const { client } = cluster;
  const create = client.create.bind(client);
  vi.spyOn(client, 'create').mockImplementation((ref, object) =>
    ref.resource === 'networkpolicies' ? Promise.resolve(object) : create(ref, object),
  );
  await probePolicies(cluster, options);
  expect(whyNoPolicies(cluster)).toContain('does not enforce');
});
