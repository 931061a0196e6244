import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { RealClock } from '../base/clock/index.ts';
import { SimCluster } from '../sim/assembly/sim-cluster.ts';
import { WorkspaceSimulator } from './simulator.ts';
import type { ProgramHost } from '../base/real-programs/protocol.ts';

const CONFIG_MAPS = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default' };

it('gives the spare cluster to one new workspace of its shape, which is then saved like any other', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-spare-'));
  const clock = new RealClock();
  const kubeconfigPath = path.join(folder, 'kubeconfig');
  const simulator = new WorkspaceSimulator({ kubeconfigPath, workers: 1, clock, notify() {} });
  const builds = vi.spyOn(SimCluster, 'create');
  /** @returns whether the spare was taken */
  async function visit(name: string, shape = {}, use = async (_: ReturnType<typeof simulator.create>) => {}) {
    builds.mockClear();
    await using cluster = simulator.create(path.join(folder, name), shape, false);
    await cluster.start({ report() {} }, new AbortController().signal);
    await use(cluster);
    return builds.mock.calls.length === 0;
  }
  try {
    await simulator.keepSpare();
    expect(await visit('other-shape', { workers: 0 })).toBe(false);
    expect(
      await visit('first', {}, async ({ client }) => {
        await client.create(CONFIG_MAPS, { metadata: { name: 'kept' } });
      }),
    ).toBe(true);

    await simulator.keepSpare();
    expect(
      await visit('first', {}, async ({ client }) => {
        expect(await client.get(CONFIG_MAPS, 'kept')).toBeDefined();
      }),
    ).toBe(false);

    const later = vi.spyOn(clock, 'now').mockImplementation(() => Date.now() + 3_600_000);
    expect(await visit('after-a-sleep')).toBe(false);
    later.mockRestore();
  } finally {
    vi.restoreAllMocks();
    await simulator.dropSpare();
    rmSync(folder, { recursive: true });
  }
});

it('keeps the history of a node from one workspace to the next, within its scope', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-history-'));
  const kubeconfigPath = path.join(folder, 'kubeconfig');
  const simulator = new WorkspaceSimulator({ kubeconfigPath, workers: 0, clock: new RealClock(), notify() {} });
  async function historyIn(name: string, scope?: string): Promise<string[]> {
    await using cluster = simulator.create(path.join(folder, name), {}, false, scope);
    await cluster.start({ report() {} }, new AbortController().signal);
    const shell = cluster.capability('nodeShell')!.open('control-plane', undefined, {} as ProgramHost)!;
    shell.write(Buffer.from(`: ${name}\rhistory; exit\r`));
    let shown = '';
    for await (const chunk of shell.output) shown += Buffer.from(chunk).toString();
    return shown.match(/(?<=\d {2}: )\w+/g) ?? [];
  }
  try {
    expect(await historyIn('first')).toEqual(['first']);
    expect(await historyIn('exam', 'attempt')).toEqual(['exam']);
    expect(await historyIn('second')).toEqual(['first', 'second']);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
