import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { writeWhole } from '../base/files/index.ts';
import { listFiles } from './files.ts';
import { WorkspaceStore } from './store.ts';
import { UndoCopy } from './undo-copy.ts';

const { renameSync } = fs;
const FILES = ['state/a/cluster/log/1', 'state/a/cluster/kubeconfig', 'state/a/data/task', 'workspaces/a/.git/config'];
let data: string;
let copy: UndoCopy;

const write = (text: string) => FILES.forEach((file) => writeWhole(path.join(data, file), `[orrery] ${text}`));
const contents = () =>
  listFiles(data)
    .filter((file) => !file.includes('undo.new'))
    .map((file) => `${file}: ${fs.readFileSync(path.join(data, file), 'utf8')}`);

function busy(): never {
  throw Object.assign(new Error('busy'), { code: 'EPERM' });
}

function scannerHolds(isHeld: (from: string) => boolean) {
  vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => (isHeld(String(from)) ? busy() : renameSync(from, to)));
}

beforeEach(() => {
  vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out');
  data = fs.mkdtempSync(path.join(tmpdir(), 'orrery-undo-'));
  copy = new UndoCopy(new WorkspaceStore(data).folders('a'));
  write('first');
});
afterEach(() => {
  vi.restoreAllMocks();
  fs.rmSync(data, { recursive: true });
});

function reset() {
  copy.save({ clusterId: 'sim' }, undefined);
  copy.takeCluster();
  write('second');
}

test('a reset and its undo wait for a scanner that holds everything for a moment', () => {
  const before = contents();
  let attempts = 0;
  scannerHolds(() => ++attempts % 3 !== 0);
  reset();
  copy.restore(() => {});
  expect(contents()).toEqual(before);
  expect(attempts).toBeGreaterThan(0);
});

test.each([
  ['saving', 'undo.new', () => copy.save({ clusterId: 'other' }, undefined)],
  ['a reset', 'a/.git', () => copy.takeCluster()],
  ['an undo', 'undo/data', () => copy.restore(() => expect.unreachable())],
])('%s changes nothing if %s stays busy', (_, held, operation) => {
  reset();
  const before = contents();
  scannerHolds((from) => from.endsWith(path.normalize(held)));
  expect(operation).toThrow('busy');
  expect(contents()).toEqual(before);
});

test('an undo succeeds although what it replaced cannot be deleted', () => {
  const before = contents();
  reset();
  vi.spyOn(fs, 'rmSync').mockImplementation(busy);
  copy.restore(() => {});
  expect(contents()).toEqual(expect.arrayContaining(before));
  expect(copy.read(), 'what is still offered').toBeUndefined();
});

test.each([
  ['a reset', 'state/a/undo/working-copy'],
  ['an undo', 'workspaces/a'],
])('the history that %s had set aside when it was killed does not stay among the files', (_, folder) => {
  const before = contents();
  reset();
  writeWhole(path.join(data, folder, '..git.replaced/HEAD'), '');
  if (folder === 'workspaces/a') fs.rmSync(path.join(data, folder, '.git'), { recursive: true });
  copy.restore(() => {});
  expect(contents()).toEqual(before);
});

test('a file never replaces a folder', () => {
  const before = contents();
  expect(() => writeWhole(path.join(data, 'state'), '')).toThrow();
  expect(contents()).toEqual(before);
});
