import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { RealClock } from '../base/clock/index.ts';
import { socketAt } from '../cluster/socket-paths.ts';
import { Explanations } from '../explain/explanations.ts';
import { SimProvider } from '../sim/provider/sim-provider.ts';
import { headlessSocket } from './find-cluster.ts';
import { listenForLab, serveLabCommand, type ServerContext } from './lab-command.ts';

it('saves its journeys as it is disposed, while the cluster still runs', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-lab-'));
  const kubeconfigPath = path.join(folder, 'kubeconfig');
  const cluster = new SimProvider({
    kubeconfigPath,
    workers: 0,
    seed: 1,
    clock: new RealClock(),
    setup: { addons: [] },
  });
  const saved = vi.spyOn(Explanations.prototype, 'dispose');
  onTestFinished(() => {
    saved.mockRestore();
    rmSync(folder, { recursive: true });
  });
  await cluster.start({ report() {} }, new AbortController().signal);
  (await serveLabCommand(headlessSocket(kubeconfigPath), cluster)).dispose();
  const savesBeforeStop = saved.mock.calls.length;
  await cluster[Symbol.asyncDispose]();
  expect(savesBeforeStop).toBe(1);
});

it('answers a command that is too long with its limit', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-lab-'));
  const address = socketAt(path.join(folder, 'lab'), process.platform);
  const server = await listenForLab(address, {} as ServerContext);
  onTestFinished(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });
  const socket = connect(address);
  socket.write(`${JSON.stringify(['image', 'push', 'a'.repeat(100_000)])}\n`);
  expect(await text(socket)).toMatch(/"code":2.*too long.*65536 characters/);
});
