import path from 'node:path';
import type { Clock } from '../../base/clock/index.ts';
import { OrreryError } from '../../base/errors/index.ts';
import { accessTo } from '../../cluster/access.ts';
import type { Cluster, ClusterShape, TimeCapability } from '../../cluster/cluster.ts';
import { ContextCluster } from '../../contexts/context-cluster.ts';
import { readKubeconfig } from '../../contexts/kubeconfig.ts';
import { findKindTools } from '../../kind/find-provider.ts';
import { KindCluster } from '../../kind/kind-cluster.ts';
import { HEAD_START_MS } from '../../course/index.ts';
import { ClusterTemplates } from '../../sim/assembly/cluster-templates.ts';
import { SimProvider, type SimProviderOptions } from '../../sim/provider/sim-provider.ts';
import type { CommandPace } from './held/command-pace.ts';
import { HeldSimulator } from './held/held-simulator.ts';

/** Where chapters are proved: a cluster that can be had fresh again and again. */
export interface Ground {
  /** As the app calls it: `sim`, `context/NAME`, `kind/NAME`. */
  readonly id: string;
  readonly cluster: Cluster;
  /** Of the simulator underneath, even when the chapter reaches it like a real cluster. */
  readonly time?: TimeCapability | undefined;
  /** Both are there if the simulator's clock is held. The clock then stands in for real time. */
  readonly pace?: CommandPace;
  readonly clock?: Clock;
  fresh(shape: ClusterShape): Promise<void>;
  dispose(): Promise<void>;
}

export interface GroundOptions {
  readonly folder: string;
  readonly tools: string;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

const quiet = { report() {} };

async function started(
  { folder, clock, signal }: GroundOptions,
  more: Pick<SimProviderOptions, 'setup' | 'holdClock'>,
): Promise<Ground & { readonly cluster: SimProvider }> {
  const cluster = new SimProvider({
    kubeconfigPath: path.join(folder, 'kubeconfig'),
    workers: 2,
    seed: 1,
    templates: new ClusterTemplates(clock, 1),
    headStartMs: HEAD_START_MS,
    clock,
    ...more,
  });
  await cluster.start(quiet, signal);
  return {
    id: 'sim',
    cluster,
    time: cluster.capability('time'),
    fresh: (shape) => cluster.reset(signal, shape),
    dispose: () => cluster[Symbol.asyncDispose](),
  };
}

/** The simulator with a held clock, on which a proof takes the same course however busy the machine is. */
export async function simulated(options: GroundOptions): Promise<Ground> {
  const held = new HeldSimulator();
  const ground = await started({ ...options, clock: held.outsideClock }, { holdClock: held.hold });
  held.serveWaitsOf(ground.cluster);
  return { ...ground, pace: held.pace, clock: held.gradersClock };
}

/** The simulator as in the app, for a person or a program that lives in real time. */
export function inRealTime(options: GroundOptions, setup?: SimProviderOptions['setup']): Promise<Ground> {
  return started(options, { setup });
}

/** The simulated cluster, reached as any other would be: by HTTPS and a kubeconfig. */
export async function foreign(options: GroundOptions): Promise<Ground> {
  const { folder, clock, signal } = options;
  const sim = await simulated(options);
  const config = readKubeconfig({ KUBECONFIG: sim.cluster.kubeconfigPath });
  const id = `context/${config.currentContext}`;
  const cluster = new ContextCluster({
    name: config.currentContext,
    config,
    kubeconfigPath: accessTo(folder, process.platform, id).kubeconfig,
    clock,
    mayChange: true,
  });
  await cluster.start(quiet, signal);
  return {
    id,
    cluster,
    time: sim.time,
    pace: sim.pace,
    clock: sim.clock,
    async fresh(shape) {
      await sim.fresh(shape);
      await cluster.capability('ownership')!.clearAll({ signal });
    },
    async dispose() {
      await cluster[Symbol.asyncDispose]();
      await sim.dispose();
    },
  };
}

/**
 * A kind cluster of this machine, made for the proofs if it is not there, and left as it was found, but with an audit log.
 *
 * @throws what is missing for one
 */
export async function kindCluster(
  name: string,
  { folder, tools, clock, signal }: GroundOptions,
  { cleansBetweenProofs = true } = {},
): Promise<Ground> {
  const search = { environment: process.env, platform: process.platform };
  const { kind: command, provider: kind } = await findKindTools({ data: folder, tools }, search);
  if (!kind || !command)
    throw new OrreryError('no-engine', `There is no ${kind ? 'kind command' : 'Docker or Podman'} here.`);
  const isMade = (await kind.list()).every((one) => one.name !== name);
  if (isMade)
    await kind.create({ name, workers: 2 }, { report: (step) => console.log(`       ${name}: ${step}`) }, signal);
  const cluster = new KindCluster({ name, kind, clock });
  await cluster.start(quiet, signal);
  if (!cluster.hasAuditLog) {
    console.log(`       ${name}: Turning the audit log on`);
    await cluster.enableAuditLog();
  }
  const fresh = async (): Promise<void> => {
    cluster.capability('wires')!.heal();
    await cluster.capability('ownership')!.clearAll({ signal });
  };
  return {
    id: `kind/${name}`,
    cluster,
    fresh: cleansBetweenProofs ? fresh : async () => {},
    async dispose() {
      await fresh();
      await cluster[Symbol.asyncDispose]();
      if (isMade) await kind.delete(name);
    },
  };
}
