// Vitest fails the run on an unhandled rejection. ORRERY_FAULT_SEEDS=50 tries more histories.
import { describe, expect, it } from 'vitest';
import { SeededRandom } from '../../../base/clock/index.ts';
import { configMaps, deployments, pods } from '../../client/resource-types.ts';
import { isReady, MachinesBench } from './testing.ts';

const SEEDS = Array.from({ length: Number(process.env['ORRERY_FAULT_SEEDS'] ?? 2) }, (_, index) => index + 1);
const STEPS = 14;
/** The longest back-off of a container, the forced detach of a disk, and a minute to spare. */
const RECOVERY_SECONDS = 420;

describe.each(SEEDS)('random cuts, stops and repairs with seed %i', (seed) => {
  const bench = new MachinesBench({ seed, addons: ['all'], cloud: true, etcdMembers: seed % 2 === 0 ? 3 : 1 });

  it('end in the wanted state, with every confirmed write', { timeout: 120_000 }, async () => {
    const random = new SeededRandom(seed);
    const pick = <T>(choices: readonly T[]): T => choices[random.int(choices.length)]!;
    const names = bench.cluster.machines.list().map(({ name }) => name);
    const cut = (node: string, other: string): void =>
      bench.cluster.machines.setCuts([
        ...bench.cluster.network.links.cuts,
        { nodes: [node], ...(other !== node && { from: [other] }) },
      ]);
    const powerAll = (): void => names.forEach((name) => bench.cluster.machines.setPower(name, true));
    const moves: (() => unknown)[] = [
      () => cut(pick(names), pick(names)),
      () => cut(pick(names), 'control-plane'),
      () => bench.cluster.machines.setCuts([]),
      () => bench.cluster.machines.setPower(pick(names), false),
      () => bench.cluster.machines.setPower(pick(names), false),
      powerAll,
      powerAll,
      () =>
        bench.outcome(bench.client.patch(deployments, 'default', 'web', { spec: { replicas: 1 + random.int(4) } }, [])),
      () => bench.reopen(),
    ];
    await bench.deployWeb();
    await bench.deployDatabase(true);
    let confirmed = 0;
    for (let step = 0; step < STEPS; step++) {
      await pick(moves)();
      await bench.pass(pick([0, 0.3, 2, 15, 80]));
      if ((await bench.write()) === 'written') confirmed++;
    }
    bench.cluster.machines.setCuts([]);
    powerAll();
    await bench.pass(RECOVERY_SECONDS);

    expect(bench.cluster.components.filter(({ running }) => !running).map(({ id }) => id)).toEqual([]);
    const { items } = await bench.client.list(pods, undefined);
    expect(
      items
        .filter((pod) => !isReady(pod) || pod.metadata.deletionTimestamp)
        .map(({ metadata, status }) => [metadata.name, status]),
    ).toEqual([]);
    const web = await bench.podsOf('web');
    expect(web).toHaveLength((await bench.client.get(deployments, 'default', 'web')).spec!.replicas!);
    expect(names.flatMap((name) => bench.runningOn(name)).sort()).toEqual([
      'db-0',
      ...web.map(({ metadata }) => metadata.name),
    ]);
    for (const name of names) {
      expect(await bench.readiness(name)).toBe('True');
      expect(bench.endpointsOn(name)).toEqual(web.map(({ status }) => status?.podIP).sort());
      expect(await bench.visit(name, 'web')).toBe(200);
    }
    const stored = (await bench.client.list(configMaps, 'default')).items;
    expect(stored.filter(({ metadata }) => metadata.generateName)).toHaveLength(confirmed);
  });
});
