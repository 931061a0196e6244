import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { SituationLibrary } from '../../../practice/what-if/situation-library.ts';
import { guessingProblems, recordingProblems } from './situation-proofs.ts';

const ID = 'no-scheduler-delete';
const shipped = new SituationLibrary('labs');

function problemsAfter(name: string, edit: (text: string) => string | Buffer): string {
  const labs = mkdtempSync(path.join(tmpdir(), 'orrery-what-if-'));
  onTestFinished(() => rmSync(labs, { recursive: true }));
  const library = new SituationLibrary(labs);
  cpSync(shipped.folder, library.folder, { recursive: true });
  const file = path.join(library.folder, name);
  writeFileSync(file, edit(readFileSync(file, 'utf8')));
  return [...recordingProblems(ID, library)].join();
}

test.each([
  [`${ID}.md`, 'is: none', 'is: all', 'the file says all, but in the recording it is none'],
  [`${ID}.md`, 'wait: 30s', 'wait: 3s', 'stale'],
  ['manifests/shop.yaml', 'port: 80', 'port: 81', 'stale'],
  [`${ID}.recording.json`, '"kind"', '"sim"', '--kind NAME'],
])('in %s, changing %s to %s fails', (name, from, to, problem) => {
  expect(problemsAfter(name, (text) => text.replace(from, to))).toContain(problem);
});

test('other wording, CRLF and UTF-16 need no new recording', () => {
  const asNotepad = (text: string) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le');
  expect(problemsAfter(`${ID}.md`, (text) => asNotepad(text.replace('How many', 'What number of')))).toBe('');
  expect(problemsAfter('manifests/shop.yaml', asNotepad)).toBe('');
});

test('an answer that is no option is refused with its line', () => {
  expect(() => problemsAfter(`${ID}.md`, (text) => text.replace('is: none', 'is: few'))).toThrow(/\.md:\d+: .*options/);
});

test('a set that one slogan answers is refused', () => {
  expect([...guessingProblems([shipped.read('no-cloud-new-pods')], 'situations')]).toHaveLength(2);
});

test('at least twenty situations were compared with a real cluster', () => {
  expect(shipped.ids.filter((id) => shipped.recordingOf(id)?.cluster === 'kind').length).toBeGreaterThanOrEqual(20);
});
