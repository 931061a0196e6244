import { mkdtempSync, readFileSync, rmSync, statSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { RealClock } from '../base/clock/index.ts';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { SimProvider } from '../sim/provider/sim-provider.ts';
import { Clusters } from './clusters.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'orrery-clusters-'));
const clock = new RealClock();
const used: (Cluster | undefined)[] = [];
/** A server that drops every connection. */
const broken = createServer((socket) => socket.destroy());
let brokenUrl: string;
let sim: SimProvider;
let clusters: Clusters;

beforeAll(async () => {
  await new Promise<void>((resolve) => broken.listen(0, '127.0.0.1', resolve));
  brokenUrl = `https://127.0.0.1:${(broken.address() as AddressInfo).port}`;
  sim = new SimProvider({ kubeconfigPath: path.join(folder, 'kubeconfig'), workers: 1, seed: 1, clock });
  await sim.start({ report() {} }, new AbortController().signal);
  // The user's own kubeconfig: one context that works (our own cluster plays it), one whose server is gone.
  const own = parse(readFileSync(sim.kubeconfigPath, 'utf8')) as {
    clusters: [{ cluster: object }];
    users: [{ user: object }];
  };
  const config = (name: string, more: object): string =>
    stringify({
      'current-context': name,
      contexts: [{ name, context: { cluster: name, user: name } }],
      users: [{ name, user: own.users[0].user }],
      clusters: [{ name, cluster: { ...own.clusters[0].cluster, ...more } }],
    });
  writeFileSync(path.join(folder, 'user'), config('arn:aws:eks:eu/production', {}));
  writeFileSync(path.join(folder, 'user-gone'), config('gone', { server: brokenUrl }));
  clusters = new Clusters({
    workspaces: { use: async (external) => void used.push(external?.cluster), whyNotOn: () => undefined },
    shown: () => undefined,
    folders: { data: folder, tools: folder },
    platform: 'linux',
    clock,
    environment: {
      KUBECONFIG: ['user', 'user-gone'].map((file) => path.join(folder, file)).join(path.delimiter),
      DOCKER_HOST: `unix://${folder}/no-docker.sock`,
      PATH: folder,
    },
    push: () => {},
  });
}, 60_000);
beforeEach(() => void setDisposableTracker(undefined));
afterAll(async () => {
  broken.close();
  await clusters.dispose();
  await sim[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true, force: true });
});

it('lists the simulated cluster, contexts, and what stands in the way of kind', async () => {
  const view = await clusters.list();
  expect(view).toMatchObject({
    viewed: 'sim',
    entries: [
      { id: 'sim', state: 'running', can: ['view'] },
      { provider: 'context', id: 'context/arn:aws:eks:eu/production', state: 'unknown', can: ['view'] },
      { provider: 'context', where: brokenUrl },
    ],
  });
  expect(view.findings.map(({ problem }) => problem)).toEqual([
    'The kind command was not found.',
    'Docker or Podman is not installed, or is not running.',
  ]);
});

it('looks at a context and comes back', async () => {
  await clusters.view('context/arn:aws:eks:eu/production');
  const nodes = await used[0]!.client.list({ group: '', version: 'v1', resource: 'nodes' });
  expect(nodes.items).toHaveLength(2);
  const [file] = readdirSync(path.join(folder, 'contexts'));
  if (process.platform !== 'win32') expect(statSync(path.join(folder, 'contexts', file!)).mode & 0o777).toBe(0o600);
  expect(used[0]!.capability('components')).toBeUndefined();
  await clusters.view('context/arn:aws:eks:eu/production', true);
  await clusters.view('sim');
  expect(used, 'the workspace goes along').toMatchObject([
    { provider: 'context', isReadOnly: true },
    { provider: 'context', isReadOnly: false },
    undefined,
  ]);
});

it('stays where it is when another cluster does not answer', async () => {
  const gone = (await clusters.list()).entries.at(-1)!;
  await expect(clusters.view(gone.id)).rejects.toMatchObject({ code: 'unreachable' });
  await expect(clusters.view('context/none')).rejects.toMatchObject({ code: 'no-context' });
  await expect(clusters.view('kind/none')).rejects.toMatchObject({ code: 'no-engine' });
  expect((await clusters.list()).viewed).toBe('sim');
});

it('lists the contexts of a KUBECONFIG that the login shell tells late', async () => {
  const environment: Record<string, string> = { DOCKER_HOST: `unix://${folder}/no-docker.sock`, HOME: folder };
  let onKnown = (): void => {};
  const late = new Clusters({
    workspaces: { use: async () => {}, whyNotOn: () => undefined },
    shown: () => undefined,
    folders: { data: folder, tools: folder },
    platform: 'linux',
    clock,
    environment,
    variablesKnown: new Promise((resolve) => (onKnown = resolve)),
    push: () => {},
  });
  const listed = late.list();
  await clusters.list();
  environment['KUBECONFIG'] = path.join(folder, 'user-gone');
  onKnown();
  expect((await listed).entries.map(({ id }) => id)).toEqual(['sim', 'context/gone']);
});
