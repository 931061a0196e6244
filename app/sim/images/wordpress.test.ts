import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import type { Pod } from '../../contracts/k8s/index.ts';
import { SimCluster } from '../assembly/sim-cluster.ts';

let cluster: SimCluster;
let started = 0;

const podNamed = (name: string): Pod => cluster.apiServer.cache.get<Pod>('pods', 'default', name)!;

async function start(name: string, image: string, variables: Record<string, string>): Promise<void> {
  const env = Object.entries(variables).map(([variable, value]) => ({ name: variable, value }));
  const spec = { restartPolicy: 'Never', containers: [{ name: 'main', image, env }] };
  const path = '/api/v1/namespaces/default/pods';
  await cluster.adminTransport().send({ method: 'POST', path, body: { metadata: { name }, spec }, cause: [] });
  await cluster.clock.advance(60_000);
}

/** The page that a visitor ends at, or the log if the container has exited. */
async function visit(image: string, variables: Record<string, string>): Promise<string> {
  const name = `blog-${started++}`;
  await start(name, image, variables);
  const { spec, status } = podNamed(name);
  const { engine } = cluster.nodes.find(({ config }) => config.name === spec!.nodeName)!;
  const id = status!.containerStatuses![0]!.containerID!.replace('containerd://', '');
  if (status!.phase === 'Failed') return engine.logTail(id);
  const result = engine.execSync(id, ['curl', '-sL', '-w', '%{http_code}', 'localhost'], 0);
  await cluster.clock.advance(3_000);
  return Buffer.from((await result).stdout).toString();
}

beforeAll(async () => {
  cluster = await SimCluster.create({ workers: 1, seed: 1, speed: 1, paused: true, startAt: Date.UTC(2026, 0, 1) });
  await cluster.clock.advance(20_000);
  const account = { MYSQL_USER: 'app', MYSQL_PASSWORD: 'pear', MYSQL_DATABASE: 'wordpress' };
  await start('db', 'mysql:5.7', { MYSQL_ROOT_PASSWORD: 'plum', ...account });
}, 60_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => cluster.close());

const INSTALLER = /installer is not simulated.*200$/s;
const REFUSED = /Error establishing a database connection.*500$/s;
const APP = { USER: 'app', PASSWORD: 'pear' };

it.each([
  ['6.8', APP, INSTALLER],
  ['6.8', { PASSWORD: 'plum' }, REFUSED],
  ['6.8', { ...APP, PASSWORD: 'plum' }, REFUSED],
  ['6.8', { ...APP, NAME: 'mysql' }, REFUSED],
  ['6.8', { USER: 'root', PASSWORD: 'plum', NAME: 'blog' }, REFUSED],
  ['6.8', { ...APP, PASSWORD_FILE: '/etc/debian_version' }, REFUSED],
  ['4.8', { PASSWORD: 'plum', NAME: 'created' }, INSTALLER],
  ['4.8', { PASSWORD: 'pear' }, /Connection Error: \(1045\) Access denied for user 'root'/],
  ['4.8', { ...APP, NAME: 'other' }, /"CREATE DATABASE" Error: Access denied/],
])('wordpress:%s with %j', { timeout: 30_000 }, async (tag, settings, expected) => {
  const all = { HOST: podNamed('db').status!.podIP!, ...settings };
  const variables = Object.entries(all).map(([name, value]) => [`WORDPRESS_DB_${name}`, value] as const);
  expect(await visit(`wordpress:${tag}`, Object.fromEntries(variables))).toMatch(expected);
});

it('asks for its settings when no variable gives any', { timeout: 30_000 }, async () => {
  expect(await visit('wordpress:6.8', {})).toMatch(/setup form is not simulated.*200$/s);
});
