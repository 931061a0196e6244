import { mkdtempSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { manifest, TestLab } from '../../lab-server/testing.ts';
import type { CheckContext } from '../checks/check.ts';
import { mismatchesOf } from './compare.ts';
import { readManifests } from './read-manifests.ts';

const service = (port: object) => manifest('Service', 'web', { apiVersion: 'v1', spec: { ports: [port] } });
const LIVE = service({ port: 80 });

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.start(1, { addons: [], cloud: false, storage: false });
  await lab.apply('default', LIVE);
});
afterEach(() => lab.close());

/** What keeps a folder with these files from agreeing with the cluster. */
async function mismatchesIn(documents: Record<string, object>): Promise<string[]> {
  const folder = mkdtempSync(path.join(lab.folder, 'shop-'));
  for (const [name, document] of Object.entries(documents)) writeFileSync(path.join(folder, name), stringify(document));
  const { signal } = new AbortController();
  const context = { cluster: lab.cluster, files: lab.folder, memory: new Map(), now: 0, signal };
  const spec = { path: path.basename(folder), namespace: 'default', objects: ['Service/web'] };
  const { readings } = await readManifests(spec.path, context as unknown as CheckContext);
  const mismatches = await mismatchesOf(readings[0]!, spec, context as unknown as CheckContext);
  return mismatches.map(({ text }) => text.replaceAll(`${spec.path}/`, ''));
}

test('a copy that differs is named, although the one that wins agrees with the cluster', async () => {
  expect(await mismatchesIn({ 'old.yaml': service({ port: 81 }), 'web.yaml': LIVE })).toEqual([
    expect.stringContaining('`old.yaml` and `web.yaml` define Service `web` differently'),
  ]);
});

test('a copy may spell out the defaults of the other', async () => {
  const spelledOut = service({ port: 80, targetPort: 80, protocol: 'TCP' });
  expect(await mismatchesIn({ 'saved.yaml': spelledOut, 'web.yaml': LIVE })).toEqual([]);
});

test('a manifest without a name is refused, but a file of notes is not', async () => {
  expect(await mismatchesIn({ 'notes.yaml': { todo: 'add a probe' }, 'web.yaml': LIVE })).toEqual([]);
  const nameless = { apiVersion: 'v1', kind: 'ConfigMap', metadata: {} };
  expect(await mismatchesIn({ 'map.yaml': nameless, 'web.yaml': LIVE })).toEqual([
    expect.stringContaining('`map.yaml` has a document without'),
  ]);
});
