import { lstatSync, mkdtempSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { WorkspaceFiles } from './workspace-files.ts';

let folder: string;
let files: WorkspaceFiles;
const ref = (name: string) => ({ workspace: 'one', folder, path: name });
const onDisk = (name: string) => path.join(folder, name);

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-files-'));
  files = new WorkspaceFiles(folder);
});
afterEach(() => rmSync(folder, { recursive: true }));

test.each([
  ['LF', (line: string) => Buffer.from(`${line}\n`)],
  ['CRLF and a BOM', (line: string) => Buffer.from(`\ufeff${line}\r\n`)],
  ['UTF-16LE', (line: string) => Buffer.from(`\ufeff${line}\r\n`, 'utf16le')],
  ['UTF-16BE', (line: string) => Buffer.from(`\ufeff${line}\n`, 'utf16le').swap16()],
])('a file with %s keeps its format', (_format, encode) => {
  writeFileSync(onDisk('a'), encode('a: é'));
  const { text, version } = files.read(ref('a'));
  expect(text).toBe('a: é\n');
  files.write({ ...ref('a'), text: 'b: ü\n', version });
  expect(readFileSync(onDisk('a'))).toEqual(encode('b: ü'));
});

test.each([
  ['an edited line', 'a\nb!\nc\nd\ne\n', 'a\r\nb!\r\nc\nd\ne\n'],
  ['a new first line', 'new\na\nb\nc\nd\ne\n', 'new\na\r\nb\r\nc\nd\ne\n'],
  ['a deleted line', 'b\nc\nd\ne', 'b\r\nc\nd\ne'],
])('mixed line ends survive %s', (_change, text, stored) => {
  writeFileSync(onDisk('a'), 'a\r\nb\r\nc\nd\ne\n');
  files.write({ ...ref('a'), ...files.read(ref('a')), text });
  expect(readFileSync(onDisk('a'), 'utf8')).toBe(stored);
});

test.skipIf(process.platform === 'win32')('a loop of links is refused in plain words', () => {
  symlinkSync('loop', onDisk('loop'));
  expect(() => files.read(ref('loop'))).toThrow('loop is a symbolic link that leads in a circle.');
});

test('a change on disk is never overwritten unseen', () => {
  const { version } = files.write({ ...ref('a'), text: 'first' });
  writeFileSync(onDisk('a'), 'theirs');
  expect(() => files.write({ ...ref('a'), text: 'mine', version })).toThrow('changed on disk');
  expect(() => files.write({ ...ref('a'), text: 'as a new file' })).toThrow('changed on disk');
  expect(files.read(ref('a')).text).toBe('theirs');
});

test.skipIf(process.platform === 'win32')('saving keeps links and permissions', () => {
  writeFileSync(onDisk('script'), 'old', { mode: 0o700 });
  symlinkSync('script', onDisk('link'));
  files.write({ ...ref('link'), ...files.read(ref('link')), text: 'new' });
  expect(lstatSync(onDisk('link')).isSymbolicLink()).toBe(true);
  expect(statSync(onDisk('script')).mode & 0o777).toBe(0o700);
});

test('binary, huge and outside files are refused', () => {
  writeFileSync(onDisk('binary'), Buffer.of(0x89, 0, 1));
  writeFileSync(onDisk('huge'), 'x'.repeat(3_000_000));
  expect(() => files.read(ref('binary'))).toThrow('not UTF-8');
  expect(() => files.read(ref('huge'))).toThrow('2 MiB');
  expect(() => files.read(ref('sub/../../a'))).toThrow('outside');
  expect(() => files.read(ref(onDisk('a')))).toThrow('outside');
  files.allow(onDisk('a'));
  expect(files.read(ref(onDisk('a')))).toEqual({ text: '' });
});

test('the listing has subfolders but not .git', async () => {
  for (const name of ['base/web.yaml', '.git/HEAD', 'pod.yaml']) files.write({ ...ref(name), text: '' });
  expect(await files.list(ref(''))).toMatchObject({ paths: ['pod.yaml', 'base/web.yaml'], isTruncated: false });
});

test('a rename moves a file within the workspace and replaces nothing', () => {
  for (const name of ['a', 'b']) writeFileSync(onDisk(name), name);
  expect(() => files.rename({ ...ref('a'), to: 'b' })).toThrow('b already exists');
  expect(() => files.rename({ ...ref('a'), to: 'base/../c' })).toThrow('outside the workspace');
  files.rename({ ...ref('a'), to: 'base/a' });
  expect(['a', 'b', 'base/a'].map((name) => files.read(ref(name)).text)).toEqual(['', 'b', 'a']);
  expect(() => files.delete(ref('base'))).toThrow('not a file');
});

test('a deleted file comes back as it was, but not over a new one', () => {
  writeFileSync(onDisk('run.sh'), 'old\r\n', { mode: 0o700 });
  const { mode } = statSync(onDisk('run.sh'));
  files.delete(ref('run.sh'));
  writeFileSync(onDisk('run.sh'), 'new', { flag: 'wx' });
  expect(() => files.restore(ref('run.sh'))).toThrow('already exists');
  rmSync(onDisk('run.sh'));
  files.restore(ref('run.sh'));
  expect(readFileSync(onDisk('run.sh'), 'utf8')).toBe('old\r\n');
  expect(statSync(onDisk('run.sh')).mode).toBe(mode);
});

test('deleting a link leaves its target, and restores a link', () => {
  writeFileSync(onDisk('target'), 'kept');
  symlinkSync('target', onDisk('link'));
  files.delete(ref('link'));
  files.restore(ref('link'));
  expect(lstatSync(onDisk('link')).isSymbolicLink()).toBe(true);
  expect(files.read(ref('link')).text).toBe('kept');
});

test('line ends of CR alone are named, kept by a save, and replaced on request', () => {
  writeFileSync(onDisk('a'), 'a: 1\rb: 2\r');
  const { text, version, hasLoneCr } = files.read(ref('a'));
  expect(hasLoneCr).toBe(true);
  expect(files.write({ ...ref('a'), text, version })).toMatchObject({ version, hasLoneCr });
  expect(files.write({ ...ref('a'), text, version, toLf: true }).hasLoneCr).toBeUndefined();
  expect(readFileSync(onDisk('a'), 'utf8')).toBe('a: 1\nb: 2\n');
});
