import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { zipSync } from 'fflate';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { parse } from 'yaml';
import { writeWhole } from '../base/files/index.ts';
import { restoreKubeconfig } from './kubeconfig.ts';
import { migrateSingleCluster } from './migrate.ts';
import { importPlayground } from './playground/archive.ts';
import { createPlayground, DEFAULT_SPEC } from './playground/playgrounds.ts';
import { WorkspaceStore } from './store.ts';

let store: WorkspaceStore;
beforeEach(() => void (store = new WorkspaceStore(mkdtempSync(path.join(tmpdir(), 'orrery-store-')))));
afterEach(() => rmSync(store.dataFolder, { recursive: true }));

const at = (relative: string) => path.join(store.dataFolder, relative);
const read = (relative: string) => readFileSync(at(relative), 'utf8');
const manifest = (change = {}) => ({
  'playground.json': Buffer.from(JSON.stringify({ version: 1, playground: DEFAULT_SPEC, ...change })),
});

test('a damaged record does not hide its workspace, and a newer one is not written', () => {
  writeWhole(at('state/playground-1/workspace.json'), '{"kind": "play');
  expect(store.list()).toMatchObject([{ id: 'playground-1', kind: 'playground' }]);
  writeWhole(at('state/probes/workspace.json'), '{"version":3}');
  expect(() => store.update('probes', { openedAt: 1 })).toThrow('newer version');
  expect(read('state/probes/workspace.json')).toBe('{"version":3}');
});

test('a record of version 1 keeps its fields, and is written in a version that earlier releases refuse', () => {
  const playground = { ...DEFAULT_SPEC, controlPlanes: 3, zones: 3 };
  writeWhole(at('state/playground-1/workspace.json'), JSON.stringify({ version: 1, playground }));
  store.update('playground-1', { openedAt: 1 });
  expect(JSON.parse(read('state/playground-1/workspace.json'))).toMatchObject({ version: 2, playground });
});

test('an old cluster whose chapter has a cluster already becomes a playground', async () => {
  writeWhole(at('cluster/log/1.log'), 'old');
  writeWhole(at('state/probes/cluster/log/1.log'), 'new');
  await migrateSingleCluster(store, 1, () => Promise.resolve({ id: 'probes', title: 'Probes' }));
  expect(read('state/probes/cluster/log/1.log')).toBe('new');
  expect(read('state/playground-1/cluster/log/1.log')).toBe('old');
});

test('the files of another workspace cannot be opened as an own folder', () => {
  writeWhole(at('workspaces/probes/pod.yaml'), '');
  expect(() => createPlayground(store, { ...DEFAULT_SPEC, folder: at('workspaces/probes') })).toThrow(
    'another workspace',
  );
});

test.each([
  ['text', Buffer.from('hello'), 'bad-archive'],
  ['another zip file', zipSync({ 'a.txt': Buffer.from('a') }), 'bad-archive'],
  ['a newer export', zipSync(manifest({ version: 8 })), 'data-format'],
  ['a path outside its folder', zipSync({ ...manifest(), 'files/../stray': Buffer.from('a') }), 'bad-archive'],
])('importing %s is refused and leaves nothing', async (_, bytes, code) => {
  writeWhole(at('import.zip'), bytes);
  await expect(importPlayground(store, at('import.zip'), () => {})).rejects.toMatchObject({ code });
  expect(store.list()).toEqual([]);
  expect(existsSync(at('workspaces/stray'))).toBe(false);
});

test('an import cannot choose a folder on this computer', async () => {
  writeWhole(at('import.zip'), zipSync(manifest({ playground: { ...DEFAULT_SPEC, folder: store.dataFolder } })));
  expect(store.read(await importPlayground(store, at('import.zip'), () => {})).playground).toEqual(DEFAULT_SPEC);
});

test.each([
  ['lab', 'jane'],
  ['elsewhere', 'admin'],
])('with a saved context for the cluster %s, the current one is %s', (cluster, expected) => {
  const config = (name: string, target: string, server: string) =>
    JSON.stringify({
      clusters: [{ name: 'lab', cluster: { server } }],
      users: [{ name }],
      contexts: [{ name, context: { cluster: target } }],
      'current-context': name,
    });
  writeWhole(at('saved'), config('jane', cluster, 'old'));
  writeWhole(at('live'), config('admin', 'lab', 'new'));
  restoreKubeconfig(at('saved'), at('live'), store.dataFolder);
  expect(parse(read('live'))).toMatchObject({
    clusters: [{ cluster: { server: 'new' } }],
    users: [{ name: 'admin' }, { name: 'jane' }],
    'current-context': expected,
  });
});
