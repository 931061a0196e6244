import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { RealClock, type Clock } from '../base/clock/index.ts';
import type { Disposable } from '../base/lifecycle/index.ts';
import { KindCluster } from './kind-cluster.ts';
import type { KindProvider } from './provider.ts';

/** Time passes only when the test says so, or in a sleep. */
class SteppedClock extends RealClock implements Clock {
  #now = 0;
  #timers: { readonly at: number; readonly callback: () => void }[] = [];

  override now = (): number => this.#now;
  override schedule(delayMs: number, callback: () => void): Disposable {
    const timer = { at: this.#now + delayMs, callback };
    this.#timers.push(timer);
    return { dispose: () => void (this.#timers = this.#timers.filter((one) => one !== timer)) };
  }
  override sleep(delayMs: number): Promise<void> {
    this.pass(delayMs);
    return Promise.resolve();
  }
  pass(ms: number): void {
    this.#now += ms;
    const due = this.#timers.filter(({ at }) => at <= this.#now);
    this.#timers = this.#timers.filter((timer) => !due.includes(timer));
    for (const { callback } of due) callback();
  }
}

it('says that the API server does not answer when connections are taken and nothing comes', async () => {
  const sockets: Socket[] = [];
  const clock = new SteppedClock();
  // A request times out only after its connection was accepted, however busy this machine is.
  const silent = createServer((socket) => {
    sockets.push(socket);
    clock.pass(50_000);
  }).listen(0, '127.0.0.1');
  await once(silent, 'listening');
  const kubeconfig = `{ current-context: a, contexts: [{ name: a, context: { cluster: a, user: a } }], clusters: [{ name: a, cluster: { server: "https://127.0.0.1:${(silent.address() as AddressInfo).port}" } }], users: [{ name: a, user: {} }] }`;
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-kind-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const kind = {
    kubeconfigOf: () => path.join(folder, 'a.kubeconfig'),
    start: async () => {},
    get: async () => ({ nodes: [{ name: 'a-control-plane', state: 'running' }] }),
    kubeconfig: async () => kubeconfig,
  } as unknown as KindProvider;
  const cluster = new KindCluster({ name: 'a', kind, clock });
  const message = 'The API server of a does not answer (no response).';
  await expect(cluster.start({ report() {} }, new AbortController().signal)).rejects.toMatchObject({
    code: 'no-answer',
    message,
    remedy: 'docker logs a-control-plane shows details.',
  });
  expect(cluster.status).toEqual({ state: 'failed', message });
  expect(sockets).toHaveLength(3);
  await cluster[Symbol.asyncDispose]();
  for (const socket of sockets) socket.destroy();
  silent.close();
});
