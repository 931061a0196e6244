// ORRERY_FAULT_SEEDS=50 tries more histories.
import { describe, expect, it } from 'vitest';
import { SeededRandom } from '../../../base/clock/index.ts';
import type { Disposable } from '../../../base/lifecycle/index.ts';
import type { Lease } from '../../../contracts/k8s/index.ts';
import type { TraceEvent } from '../../../contracts/trace/index.ts';
import type { SimCluster } from '../../assembly/sim-cluster.ts';
import { configMaps, deployments } from '../../client/resource-types.ts';
import { isReady } from '../machines/testing.ts';
import { CONTROL_PLANES, ControlPlanesBench } from './testing.ts';

const SEEDS = Array.from({ length: Number(process.env['ORRERY_FAULT_SEEDS'] ?? 2) }, (_, index) => index + 1);
const STEPS = 20;
const COMPONENTS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
/** The longest back-off of a container, and time to elect and reconcile. */
const RECOVERY_SECONDS = 400;

/** Judged from the links and switches alone, so that a mistake in the quorum cannot hide itself. */
function isInMajority(cluster: SimCluster, node: string): boolean {
  const running: string[] = CONTROL_PLANES.filter((name) => cluster.component(`etcd/${name}`)!.running);
  return running.includes(node) && running.filter((name) => cluster.network.links.reaches(node, name)).length >= 2;
}

function* violationsAt(cluster: SimCluster, { kind, instances, cause, object }: TraceEvent): Generator<string> {
  for (const group of [cluster.scheduler, cluster.controllerManager])
    if (group.instances.filter(({ role }) => role === 'leader').length > 1) yield `two leaders of ${group.id}`;
  if (kind !== 'store' || !instances?.server) return;
  if (!isInMajority(cluster, instances.server)) yield `${instances.server} took a write in the minority`;
  const request = cluster.trace.get(cause[0]!)!;
  const sender = request.instances?.client;
  if (!sender || object?.kind === 'Lease' || object?.kind === 'Event') return;
  const holder = cluster.apiServer.cache.get<Lease>('leases', 'kube-system', request.from)?.spec?.holderIdentity;
  if (holder && !holder.startsWith(`${sender}_`)) yield `${request.from}/${sender} acted without its Lease`;
}

describe.each(SEEDS)('writers under random cuts and stops with seed %i', (seed) => {
  const bench = new ControlPlanesBench({ seed, controlPlanes: 3 });
  const random = new SeededRandom(seed);
  const pick = <T>(choices: readonly T[]): T => choices[random.int(choices.length)]!;
  const violations = new Set<string>();
  const confirmed: string[] = [];
  let refused = 0;
  let observer: Disposable | undefined;

  function observe(): void {
    const { cluster } = bench;
    observer?.dispose();
    observer = cluster.trace.onDidAppend((event) => {
      for (const violation of violationsAt(cluster, event)) violations.add(violation);
    });
  }

  async function readAndWrite(host: string | undefined): Promise<void> {
    const client = bench.clientOf(host);
    const expected = [...confirmed];
    const { items } = await client.list(configMaps, 'default').catch(() => ({ items: undefined }));
    const names = new Set(items?.map(({ metadata }) => metadata.name) ?? expected);
    if (!expected.every((name) => names.has(name))) violations.add(`${host} served a stale read`);
    const created = await client.create(configMaps, 'default', { metadata: { generateName: 'write-' } }, []);
    confirmed.push(created.metadata.name);
  }

  function cut(node: string, other: string): void {
    const { machines, network } = bench.cluster;
    machines.setCuts([...network.links.cuts, { nodes: [node], ...(other !== node && { from: [other] }) }]);
  }

  function repair(): void {
    const { cluster } = bench;
    cluster.machines.setCuts([]);
    for (const node of CONTROL_PLANES) {
      cluster.machines.setPower(node, true);
      for (const id of COMPONENTS.map((name) => `${name}/${node}`))
        if (!cluster.endedWithContainer(id)) cluster.component(id)!.start();
    }
  }

  const moves: (() => unknown)[] = [
    () => cut(pick(CONTROL_PLANES), pick(CONTROL_PLANES)),
    () => bench.cluster.machines.setCuts([{ nodes: [bench.cluster.etcd.members.leader ?? 'worker-1'] }]),
    () => bench.cluster.machines.setPower(pick(CONTROL_PLANES), false),
    () => bench.cluster.component(`${pick(COMPONENTS)}/${pick(CONTROL_PLANES)}`)!.stop(),
    repair,
    repair,
    () => bench.reopen().then(observe),
  ];

  it('lose no confirmed write, write in no minority, and have one leader', { timeout: 120_000 }, async () => {
    await bench.deployWeb();
    observe();
    for (let step = 0; step < STEPS; step++) {
      await pick(moves)();
      // Not awaited: requests are under way when the next fault comes.
      for (const seconds of [pick([0.3, 2, 12]), pick([0, 1, 25])]) {
        for (const host of [...CONTROL_PLANES, undefined]) readAndWrite(host).catch(() => refused++);
        const scaled = { spec: { replicas: 1 + random.int(4) } };
        bench.client.patch(deployments, 'default', 'web', scaled, []).catch(() => refused++);
        await bench.pass(seconds);
      }
    }
    repair();
    await bench.pass(RECOVERY_SECONDS);
    observer?.dispose();

    expect([...violations]).toEqual([]);
    expect(Math.min(confirmed.length, refused)).toBeGreaterThan(0);
    expect(bench.stopped).toEqual([]);
    for (const node of CONTROL_PLANES) {
      const { items } = await bench.clientOf(node).list(configMaps, 'default', { resourceVersion: '0' });
      expect(items.map(({ metadata }) => metadata.name)).toEqual(expect.arrayContaining(confirmed));
      expect(await bench.readiness(node)).toBe('True');
    }
    const { spec } = await bench.client.get(deployments, 'default', 'web');
    expect((await bench.podsOf('web')).filter(isReady)).toHaveLength(spec!.replicas!);
  });
});
