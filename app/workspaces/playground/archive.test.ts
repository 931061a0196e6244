import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { unzipSync, zipSync } from 'fflate';
import { expect, onTestFinished, test } from 'vitest';
import { FORMAT } from '../../sim/durability/frames.ts';
import { WorkspaceStore } from '../store.ts';
import { exportPlayground, importPlayground } from './archive.ts';
import { createPlayground, DEFAULT_SPEC } from './playgrounds.ts';

test('an import is not listed until it is whole', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-archive-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const store = new WorkspaceStore(path.join(folder, 'data'));
  const file = path.join(folder, 'shop.zip');
  const entries = {
    'playground.json': Buffer.from(JSON.stringify({ version: 1, playground: DEFAULT_SPEC })),
    'cluster.orrery': Buffer.from('snapshot'),
    'files/pod.yaml': Buffer.from('kind: Pod'),
  };
  writeFileSync(file, zipSync(entries));

  let listedMeanwhile;
  const id = await importPlayground(store, file, () => (listedMeanwhile = store.list()));
  expect(listedMeanwhile).toEqual([]);
  expect(store.list()).toMatchObject([{ id, title: DEFAULT_SPEC.name }]);
  expect(readdirSync(store.folders(id).files)).toEqual(['pod.yaml']);
  expect(readdirSync(store.dataFolder).sort()).toEqual(['state', 'workspaces']);
});

test("an export's version is the format of its cluster, so that an earlier release asks for an update", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-archive-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const store = new WorkspaceStore(path.join(folder, 'data'));
  const file = path.join(folder, 'shop.zip');
  await exportPlayground(store, createPlayground(store, DEFAULT_SPEC), undefined, file);

  const manifest = new TextDecoder().decode(unzipSync(readFileSync(file))['playground.json']);
  expect(JSON.parse(manifest)).toMatchObject({ version: FORMAT });
});
