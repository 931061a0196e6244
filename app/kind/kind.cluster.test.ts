import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { RealClock } from '../base/clock/index.ts';
import type { OrreryError } from '../base/errors/index.ts';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import { describeCluster } from '../cluster/testing.ts';
import type { Node } from '../contracts/k8s/index.ts';
import { findKind } from './command.ts';
import { environmentFor, findEngine } from './engine.ts';
import { KindCluster } from './kind-cluster.ts';
import type { NodeParts } from './parts.ts';
import { KindProvider } from './provider.ts';
import type { NodeWires } from './wires.ts';

// Part of the `kind` suite. By hand, with a worker: `ORRERY_KIND_CLUSTER=NAME npx vitest run app/kind/kind.cluster.test.ts`.
const name = process.env['ORRERY_KIND_CLUSTER'] ?? '';
if (!name) console.warn('SKIPPED: kind with real nodes: ORRERY_KIND_CLUSTER names no kind cluster of this machine');

describe.skipIf(!name)('a kind cluster with real nodes', () => {
  const clock = new RealClock();
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-kind-cluster-'));
  const none = new AbortController().signal;
  const provider = (): KindProvider => {
    const engine = findEngine(process.env, process.platform)!;
    return new KindProvider({
      docker: engine.docker,
      kind: findKind('', process.env, process.platform)!,
      folder,
      environment: environmentFor(engine, process.env, process.platform),
    });
  };
  beforeEach(() => void setDisposableTracker(undefined));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  describeCluster('kind with real nodes', async () => ({
    cluster: new KindCluster({ name, kind: provider(), clock }),
    isReadOnly: false,
    dispose: async () => {},
  }));

  describe('its faults', () => {
    let cluster: KindCluster;
    let parts: NodeParts;
    const eventually = (isTrue: () => Promise<unknown>): Promise<unknown> =>
      vi.waitFor(isTrue, { timeout: 150_000, interval: 1_000 });
    // An object, not /readyz: some builds of the API server leave etcd out of that.
    const answers = async (): Promise<void> =>
      expect(
        (await cluster.client.raw('GET', '/api/v1/namespaces/default', { signal: AbortSignal.timeout(5_000) })).code,
      ).toBe(200);
    const readyOf = async (node: string): Promise<string | undefined> =>
      (await cluster.client.get<Node>({ group: '', version: 'v1', resource: 'nodes' }, node))?.status?.conditions?.find(
        ({ type }) => type === 'Ready',
      )?.status;
    beforeAll(async () => {
      cluster = new KindCluster({ name, kind: provider(), clock });
      await cluster.start({ report() {} }, none);
      parts = cluster.capability('components') as NodeParts;
    }, 150_000);
    afterAll(async () => {
      for (const { id, running } of parts.list()) if (!running) parts.start(id);
      await parts.settled();
      await cluster[Symbol.asyncDispose]();
    }, 150_000);

    it.each(['etcd', 'kube-apiserver'])(
      'nobody answers without %s, and again with it',
      async (part) => {
        parts.stop(part);
        await eventually(() => expect(answers()).rejects.toThrow());
        parts.start(part);
        await eventually(answers);
        // A fault's revert starts what the learner has already started.
        parts.start(part);
        await parts.settled();
        await answers();
      },
      400_000,
    );

    it('a kubelet that is off is missed, and is back', async () => {
      const worker = `${name}-worker`;
      parts.stop(`kubelet/${worker}`);
      await eventually(async () => expect(await readyOf(worker)).toBe('Unknown'));
      parts.start(`kubelet/${worker}`);
      await eventually(async () => expect(await readyOf(worker)).toBe('True'));
    }, 400_000);

    it('a slow wire slows what crosses it, until it is healed', async (context) => {
      const wires = cluster.capability('wires') as NodeWires;
      const { items } = await cluster.client.list<Node>({ group: '', version: 'v1', resource: 'nodes' });
      const address = items
        .find(({ metadata }) => metadata?.name === `${name}-worker`)!
        .status!.addresses!.find(({ type }) => type === 'InternalIP')!.address;
      const took = async (): Promise<number> => {
        const from = clock.now();
        await cluster
          .capability('inside')!
          .get(`http://${address}:10249/healthz`, { node: `${name}-control-plane` })
          .catch(() => {});
        return clock.now() - from;
      };
      const fault = wires.add({ from: `${name}-control-plane`, latencyMs: 1_500 });
      const reason = await wires.settled().then(
        () => undefined,
        (error: OrreryError) => error,
      );
      if (reason?.code === 'no-netem') {
        console.warn(`SKIPPED: slow wires on real nodes: ${reason.message}`);
        expect(wires.list()).toEqual([]);
        return context.skip(reason.message);
      }
      expect(reason).toBeUndefined();
      expect(await took()).toBeGreaterThan(1_400);
      fault.dispose();
      await wires.settled();
      await eventually(async () => expect(await took()).toBeLessThan(1_000));
    }, 200_000);
  });
});
