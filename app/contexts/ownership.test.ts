import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, vi } from 'vitest';
import { RealClock } from '../base/clock/index.ts';
import { itOpensAfterOutages } from '../cluster/ownership/outages/testing.ts';
import { itKeepsOwnership } from '../cluster/ownership/testing.ts';
import { itLosesNothingInAnySequence } from '../cluster/ownership/sequences/testing.ts';
import { CONTROL_PLANE, FakeSwitches } from '../cluster/ownership/switches/testing.ts';
import { REFERENCES } from '../explain/graph/references.ts';
import { SimProvider } from '../sim/provider/sim-provider.ts';
import { ContextCluster } from './context-cluster.ts';
import { readKubeconfig } from './kubeconfig.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'orrery-ownership-'));
const clock = new RealClock();
const { signal } = new AbortController();
let server: SimProvider;

beforeAll(async () => {
  server = new SimProvider({ kubeconfigPath: path.join(folder, 'admin'), workers: 1, seed: 1, clock });
  await server.start({ report() {} }, signal);
  // While an aggregated API is down, a namespace's contents cannot be listed, and it is rightly kept.
  await vi.waitFor(
    async () => {
      await server.capability('time').advance(5_000);
      expect((await server.client.raw('GET', '/apis/metrics.k8s.io/v1beta1')).code).toBe(200);
    },
    { timeout: 90_000 },
  );
});
afterAll(async () => {
  await server[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true, force: true });
});

itKeepsOwnership({
  isShortPass: true,
  cacheFolder: path.join(folder, 'cache'),
  outsideKubeconfig: () => server.kubeconfigPath,
  async connect(prompter) {
    const config = readKubeconfig({ KUBECONFIG: server.kubeconfigPath });
    const kubeconfigPath = path.join(folder, 'terminal');
    const name = config.currentContext;
    const cluster = new ContextCluster({ name, config, kubeconfigPath, clock, mayChange: true, prompter });
    await cluster.start({ report() {} }, signal);
    return cluster;
  },
});

const switches = new FakeSwitches();
itLosesNothingInAnySequence({
  power: () => ({ switches, ids: [CONTROL_PLANE] }),
  outsideKubeconfig: () => server.kubeconfigPath,
  folder,
  references: REFERENCES,
  sequences: 3,
});

itOpensAfterOutages({ outsideKubeconfig: () => server.kubeconfigPath, folder, references: REFERENCES });
