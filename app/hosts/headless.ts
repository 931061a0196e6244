// `npm run cluster`: the simulated cluster alone, in the foreground. Prints one JSON line when nodes are Ready; SIGTERM,
// SIGINT and SIGHUP stop it cleanly.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { RealClock } from '../base/clock/index.ts';
import { OrreryError, toErrorData } from '../base/errors/index.ts';
import { headlessSocket } from '../lab-server/find-cluster.ts';
import type { Disposable } from '../base/lifecycle/index.ts';
import { serveLabCommand } from '../lab-server/lab-command.ts';
import { ADDON_NAMES, chosenAddons } from '../sim/addons/index.ts';
import { openDataFolder, type DataFolder } from '../sim/durability/data-folder.ts';
import type { SimCluster } from '../sim/assembly/sim-cluster.ts';
import { SimProvider } from '../sim/provider/sim-provider.ts';
import { parseLimits, setLimits, type LimitOverrides } from '../base/limits/index.ts';
import { MAX_CONTROL_PLANES, MAX_ZONES } from '../contracts/ipc/workspaces.ts';

const USAGE = `${process.env['ORRERY_CLUSTER_COMMAND'] ?? 'npm run cluster --'} [options]

  --kubeconfig FILE   where to write the kubeconfig (default: the data folder, or a new private one)
  --nodes N           worker nodes (default 2)
  --control-planes N  control plane nodes: 1, 2 or 3 (default 1); several have an etcd member each, and a load balancer
  --etcd-members N    members of etcd, each beyond the first on a machine of its own (default 1; 3 outlive the loss of one)
  --zones N           deal the machines out to N zones in turn: orrery-1a, orrery-1b and so on
  --speed X           how many times faster than real time the cluster lives (default 1)
  --port P            port of the API server on 127.0.0.1 (default: any free one)
  --seed S            the same seed gives the same names and choices (default 1)
  --addons LIST       all, none, or a list of dns, metrics, storage, gateway, kube-proxy, kindnet, disks, flux (default all: with the imaginary cloud, without flux)
  --data-dir DIR      where the cluster lives: the next start goes on with it, nodes and add-ons as they were
                      (default: in memory, gone at the end)
  --limit NAME=VALUE  change a simulator limit, such as pods=20000 or storage=1Gi; may be repeated (also: ORRERY_LIMITS)
`;

const PORT = '/sim/port';

interface Settings {
  readonly kubeconfig: string | undefined;
  readonly dataDir: string | undefined;
  readonly nodes: number;
  readonly controlPlanes: number;
  readonly etcdMembers: number;
  readonly zones?: number;
  readonly speed: number;
  readonly port: number;
  readonly seed: number;
  readonly addons: readonly string[];
  readonly limits?: LimitOverrides;
}

/** Reads and checks the flags. Throws an OrreryError that says which one is wrong. */
export function readSettings(argv: readonly string[]): Settings | 'help' {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      kubeconfig: { type: 'string' },
      nodes: { type: 'string', default: '2' },
      'control-planes': { type: 'string', default: '1' },
      'etcd-members': { type: 'string', default: '1' },
      zones: { type: 'string' },
      speed: { type: 'string', default: '1' },
      port: { type: 'string', default: '0' },
      seed: { type: 'string', default: '1' },
      addons: { type: 'string', default: 'all' },
      'data-dir': { type: 'string' },
      limit: { type: 'string', multiple: true },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return 'help';
  const number = (
    name: 'nodes' | 'control-planes' | 'etcd-members' | 'zones' | 'speed' | 'port' | 'seed',
    least: number,
    most: number,
    whole = true,
  ): number => {
    const value = Number(values[name]);
    if (values[name]?.trim() !== '' && value >= least && value <= most && (!whole || Number.isInteger(value)))
      return value;
    throw new OrreryError(
      'bad-flag',
      `--${name} must be a ${whole ? 'whole ' : ''}number from ${least} to ${most}, not ${values[name]}.`,
      { remedy: 'Run with --help to see all flags.' },
    );
  };
  if (values['data-dir'] === '')
    throw new OrreryError('bad-flag', '--data-dir needs a folder.', { remedy: 'Run with --help to see all flags.' });
  const addons = values.addons
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '' && name !== 'none');
  const unknown = addons.find((name) => name !== 'all' && !ADDON_NAMES.some((known) => known === name));
  if (unknown !== undefined)
    throw new OrreryError('bad-flag', `--addons does not know ${unknown}.`, {
      remedy: `Use all, none, or a list of ${ADDON_NAMES.join(', ')}.`,
    });
  const missing = addons.filter((name) => name !== 'all' && name !== 'storage' && chosenAddons([name]).length === 0);
  if (missing.length > 0)
    process.stderr.write(`warning: not built yet, the cluster runs without: ${missing.join(', ')}\n`);
  const controlPlanes = number('control-planes', 1, MAX_CONTROL_PLANES);
  const etcdMembers = number('etcd-members', 1, 7);
  if (controlPlanes > 1 && etcdMembers > 1)
    throw new OrreryError('bad-flag', '--control-planes and --etcd-members cannot be combined.', {
      remedy: 'Each control plane node has its own etcd member, so leave out --etcd-members.',
    });
  return {
    dataDir: values['data-dir'],
    kubeconfig: values.kubeconfig,
    nodes: number('nodes', 0, 1_000),
    controlPlanes,
    etcdMembers,
    ...(values.zones !== undefined && { zones: number('zones', 1, MAX_ZONES) }),
    speed: number('speed', 0.001, 10_000, false),
    port: number('port', 0, 65_535),
    seed: number('seed', 0, 2 ** 31 - 1),
    addons,
    ...(values.limit ? { limits: parseLimits(values.limit.join(',')) } : {}),
  };
}

async function main(): Promise<void> {
  const startedAt = Date.now() - process.uptime() * 1000;
  const settings = readSettings(process.argv.slice(2));
  if (settings === 'help') return void process.stdout.write(USAGE);
  setLimits(settings.limits ?? {});
  const folder = (settings.kubeconfig ?? settings.dataDir) ? undefined : mkdtempSync(path.join(tmpdir(), 'orrery-'));
  const file = path.resolve(settings.kubeconfig ?? path.join(folder ?? settings.dataDir!, 'kubeconfig'));
  const data = settings.dataDir === undefined ? undefined : openData(settings.dataDir);
  let server = '';
  const cluster = new SimProvider({
    kubeconfigPath: file,
    clock: new RealClock(),
    data,
    onNotice: ({ message, remedy }) => void process.stderr.write(`warning: ${message}${remedy ? ` ${remedy}` : ''}\n`),
    dataFolder: settings.dataDir,
    workers: settings.nodes,
    seed: settings.seed,
    speed: settings.speed,
    setup: {
      controlPlanes: settings.controlPlanes,
      etcdMembers: settings.etcdMembers,
      zones: settings.zones,
      addons: settings.addons,
      cloud: settings.addons.includes('all'),
      storage: settings.addons.some((name) => name === 'all' || name === 'storage'),
    },
    async listen(sim) {
      const listening = await listen(sim, settings.port);
      server = listening.server;
      sim.timeline.put(PORT, { port: Number(new URL(server).port) });
      return listening;
    },
  });
  await cluster.start({ report() {} }, new AbortController().signal);
  const labServer = await serveLab(cluster);
  process.stdout.write(
    `${JSON.stringify({ ready: true, server, kubeconfig: file, startMs: Math.round(Date.now() - startedAt) })}\n`,
  );
  await new Promise<void>((resolve) => {
    // A terminal that closes sends SIGHUP twice, and the second must not interrupt the saving.
    process.on('SIGHUP', () => resolve());
    for (const signal of ['SIGTERM', 'SIGINT'] as const) process.once(signal, () => resolve());
  });
  labServer?.dispose();
  await cluster[Symbol.asyncDispose]();
  if (folder) rmSync(folder, { recursive: true, force: true });
}

/** kubectl works without the `lab` command, so a failure to serve it is only a warning. */
async function serveLab(cluster: SimProvider): Promise<Disposable | undefined> {
  try {
    return await serveLabCommand(headlessSocket(cluster.kubeconfigPath), cluster);
  } catch (error) {
    process.stderr.write(`warning: the lab command is not available: ${toErrorData(error).message}\n`);
    return undefined;
  }
}

/** The cluster that lives in a folder; what people should know of it goes to stderr. */
function openData(folder: string): DataFolder {
  const data = openDataFolder(path.resolve(folder), {
    clock: new RealClock(),
    startAt: Date.now(),
    onTrouble: (trouble) =>
      void process.stderr.write(
        trouble
          ? `warning: the cluster cannot be written to ${folder}: ${trouble.message}. Changes are refused until it can.\n`
          : `note: the cluster can be written to ${folder} again.\n`,
      ),
  });
  return data;
}

/** At the port that was asked for, or else where it was the last time, if that is free, so that a kubeconfig stays true. */
async function listen(cluster: SimCluster, asked: number): Promise<{ server: string; kubeconfig: string }> {
  const before = cluster.timeline.get<{ port: number }>(PORT)?.port ?? 0;
  const port = asked || before;
  try {
    return await cluster.listen('127.0.0.1', port);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;
    if (!asked) return cluster.listen('127.0.0.1', 0);
    throw new OrreryError('port-taken', `Port ${port} is taken by another program.`, {
      remedy: 'Choose another with --port, or leave it out to get a free one.',
      cause: error,
    });
  }
}

/** True when this file is the program, not a module of a test. */
if (process.env['ORRERY_HEADLESS'] === '1') {
  main().then(
    () => process.exit(0),
    (error: unknown) => {
      const { code, message, remedy, stack } = toErrorData(error);
      process.stderr.write(
        `error: ${message}${remedy ? `\n${remedy}` : ''}\n${code === 'unexpected' ? `${stack}\n` : ''}`,
      );
      process.exit(1);
    },
  );
}
