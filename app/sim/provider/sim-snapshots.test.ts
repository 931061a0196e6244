import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { differences } from '../../cluster/past/differences.ts';
import type { ConfigMap } from '../../contracts/k8s/index.ts';
import { SimProvider } from './sim-provider.ts';

const maps = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default' };
const signal = new AbortController().signal;
let folder: string;
let open: SimProvider[];

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-past-'));
  open = [];
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

async function start(name: string): Promise<SimProvider> {
  const provider = new SimProvider({
    kubeconfigPath: path.join(folder, name, 'kubeconfig'),
    dataFolder: path.join(folder, name),
    workers: 1,
    seed: 1,
    clock: new RealClock(),
  });
  open.push(provider);
  await provider.start({ report() {} }, signal);
  return provider;
}
async function stop(provider: SimProvider): Promise<void> {
  open.splice(open.indexOf(provider), 1);
  await provider[Symbol.asyncDispose]();
}
const names = async ({ client }: SimProvider): Promise<string[]> =>
  (await client.list<ConfigMap>(maps)).items
    .map(({ metadata }) => metadata!.name!)
    .filter((name) => name !== 'kube-root-ca.crt');
const put = async ({ client }: SimProvider, name: string): Promise<number> =>
  Number((await client.create<ConfigMap>(maps, { metadata: { name } })).metadata!.resourceVersion);
function credentials({ kubeconfigPath }: SimProvider) {
  const field = (name: string): string => new RegExp(`${name}: (\\S+)`).exec(readFileSync(kubeconfigPath, 'utf8'))![1]!;
  const pem = (name: string): Buffer => Buffer.from(field(`${name}-data`), 'base64');
  return {
    server: field('server'),
    ca: pem('certificate-authority'),
    cert: pem('client-certificate'),
    key: pem('client-key'),
  };
}

describe('the past of a cluster', () => {
  it('knows which components were stopped', async () => {
    const cluster = await start('one');
    const before = await put(cluster, 'before');
    await put(cluster, 'between');
    cluster.capability('components').stop('kube-scheduler');
    const after = await put(cluster, 'after');
    const past = cluster.capability('snapshots');
    expect([before, after].map((revision) => past.stoppedAt({ revision }))).toEqual([[], ['kube-scheduler']]);
    await stop(cluster);
  });

  it('goes on where it was if the present cannot be saved for undoing', async () => {
    const cluster = await start('one');
    const past = cluster.capability('snapshots');
    const revision = await put(cluster, 'first');
    await put(cluster, 'second');
    const shelf = path.join(folder, 'one', 'snapshots');
    rmSync(shelf, { recursive: true });
    writeFileSync(shelf, 'no folder');
    await expect(past.goTo({ revision }, signal)).rejects.toThrow(shelf);
    expect([cluster.status.state, await names(cluster)]).toEqual(['running', ['first', 'second']]);
    rmSync(shelf);
    await past.goTo({ revision }, signal);
    expect(await names(cluster)).toEqual(['first']);
    await stop(cluster);
  });

  it('records the writes of clients on request, keeps them over a restart, and forgets those that were rewound', async () => {
    let cluster = await start('one');
    const send = async (method: string, tail: string, body?: object): Promise<void> => {
      const { server, ca, cert, key } = credentials(cluster);
      const headers = { 'user-agent': 'Helm/4', 'content-type': 'application/json' };
      const sent = request(`${server}/api/v1/namespaces/default/configmaps${tail}`, { method, headers, ca, cert, key });
      const [response] = (await once(sent.end(body && JSON.stringify(body)), 'response')) as [IncomingMessage];
      await once(response.resume(), 'end');
    };
    const writes = () => cluster.capability('snapshots').writes();
    await send('POST', '', { metadata: { name: 'early' } });
    cluster.capability('snapshots').recordWrites();
    await send('POST', '?dryRun=All', { metadata: { name: 'dry' } });
    await send('PUT', '/early', { metadata: { name: 'early' }, data: { a: '1' } });
    const revision = await put(cluster, 'by-orrery');
    await send('DELETE', '/early');
    await stop(cluster);
    cluster = await start('one');
    expect(writes()).toMatchObject([
      { verb: 'update', kind: 'ConfigMap', name: 'early', program: 'helm', object: { data: { a: '1' } } },
      { verb: 'delete', namespace: 'default', oldObject: { data: { a: '1' } } },
    ]);
    await cluster.capability('snapshots').goTo({ revision }, signal);
    expect(writes()).toHaveLength(1);
    await stop(cluster);
  });

  it('can be seen, gone back to, undone, kept by name, given to others, and is there after a restart', async () => {
    let cluster = await start('one');
    const past = cluster.capability('snapshots');
    const kubeconfig = readFileSync(cluster.kubeconfigPath, 'utf8');
    const first = await put(cluster, 'first');
    await past.save('only one');
    cluster.capability('time').pause();
    const pausedAt = cluster.capability('time').state.now;
    const second = await put(cluster, 'second');
    const seen = (revision: number): unknown[] =>
      past
        .look({ revision })
        .filter(({ kind, metadata }) => kind === 'ConfigMap' && metadata!.namespace === 'default')
        .map(({ metadata }) => metadata!.name)
        .sort();
    expect([seen(first), seen(second)]).toEqual([
      ['first', 'kube-root-ca.crt'],
      ['first', 'kube-root-ca.crt', 'second'],
    ]);
    expect(differences(past.look({ revision: first }), past.look({ revision: second }))).toContainEqual({
      kind: 'ConfigMap',
      namespace: 'default',
      name: 'second',
      change: 'goes',
    });
    expect(past.marks().map(({ what }) => what)).toEqual([]);

    // Back: clients go on with what they have, the clock stands as it stood.
    const moment = await past.goTo({ revision: first }, signal);
    expect([moment.revision, await names(cluster)]).toEqual([first, ['first']]);
    expect(cluster.capability('time').state).toMatchObject({ paused: true, now: moment.at });
    expect(moment.at).toBeLessThanOrEqual(pausedAt);
    expect(readFileSync(cluster.kubeconfigPath, 'utf8')).toBe(kubeconfig);
    expect(await put(cluster, 'other')).toBeGreaterThan(first);
    expect(await names(cluster)).toEqual(['first', 'other']);

    // Undo, and the way further back is still there.
    const left = past.list().find(({ automatic }) => automatic)!;
    expect(left.revision).toBeGreaterThanOrEqual(second);
    await past.goTo({ snapshot: left.id }, signal);
    expect(await names(cluster)).toEqual(['first', 'second']);
    await expect(past.goTo({ revision: 999_999 }, signal)).rejects.toThrow('Revision 999999 is not in the history.');

    await stop(cluster);
    cluster = await start('one');
    expect(await names(cluster)).toEqual(['first', 'second']);
    await cluster.capability('snapshots').goTo({ snapshot: 'only one' }, signal);
    expect(await names(cluster)).toEqual(['first']);
    const file = path.join(folder, 'incident.orrery');
    await cluster.capability('snapshots').exportTo(file);

    const other = await start('two');
    const { id } = await other.capability('snapshots').importFrom(file);
    await other.capability('snapshots').goTo({ snapshot: id }, signal);
    expect(await names(other)).toEqual(['first']);
    const published = async (): Promise<string | undefined> =>
      (await other.client.get<ConfigMap>({ ...maps, namespace: 'kube-public' }, 'cluster-info'))?.data?.['kubeconfig'];
    await expect
      .poll(published)
      .toContain(Buffer.from(other.sim.certificates.authority.certificate).toString('base64'));
    const { authority, admin, server } = cluster.sim.certificates;
    for (const { key } of [authority, admin, server])
      expect(readFileSync(file).includes(key.split('\n')[1]!)).toBe(false);
    expect(readFileSync(file).includes('PRIVATE KEY')).toBe(false);
    await expect(other.capability('snapshots').importFrom(other.kubeconfigPath)).rejects.toThrow(
      'is damaged, or is not a cluster snapshot',
    );
    for (const provider of [...open]) await stop(provider);
  });
});
