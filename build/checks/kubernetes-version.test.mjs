// Only app/contracts/kubernetes.json may name the current version of Kubernetes.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { KUBERNETES_MINOR } from '../scripts/kubernetes.mjs';
import { root } from '../scripts/paths.mjs';

const FOLDERS = ['app', 'build', 'e2e', 'labs', 'renderer', '.ci', '.github'];
const BINARY = /\.(png|ico|icns|gz|woff2?|bin)$/;
const EXEMPT = [
  /^app\/contracts\/kubernetes\.json$/,
  // The bundled kubectl has its own version, and other tests hold these two to it.
  /^(build\/resources\/pinned|app\/base\/real-programs\/commands)\.json$/,
  // What a cluster or a generator wrote.
  /\/(recordings|transcripts|samples|generated|node_modules)\//,
  /^labs\/.*\/figures\/.*\.json$/,
  /^renderer\/gallery\/scenes\//,
  /[/.]record(ed|ing)\.jsonl?$/,
  // BusyBox has the same numbers.
  /busybox/,
];
const MARK = 'version-history';

/**
 * A mark excuses its own line if that names the version, and otherwise the next lines up to an empty one.
 * @param {string} text @param {string} minor @returns {number[]} the lines that name it without a mark
 */
function linesNaming(text, minor) {
  const dot = String.raw`(?:\\*\.|\[\.\])`;
  const literal = new RegExp(String.raw`(?<!busybox\W{1,2}v?)(?<![\d.])${minor.split('.').join(dot)}(?!\d)`, 'i');
  const found = [];
  /** @type {'unmarked' | 'announced' | 'marked'} */
  let state = 'unmarked';
  for (const [index, line] of text.split('\n').entries()) {
    if (line.includes(MARK)) state = literal.test(line) ? state : 'announced';
    else if (line.trim() === '') state = state === 'marked' ? 'unmarked' : state;
    else if (state !== 'unmarked') state = 'marked';
    else if (literal.test(line)) found.push(index + 1);
  }
  return found;
}

/** @param {string} folder @returns {string[]} relative to the repository */
const filesIn = (folder) =>
  readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const name = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return filesIn(name);
    return entry.isFile() ? [name] : [];
  });

test.each([
  ['image: kube-proxy:v1.20.2', [1]],
  ["kubeadm='1.20.4-*'", [1]],
  [String.raw`/v1\.20/`, [1]],
  ['s/v1[.]20//', [1]],
  ['busybox:1.20 on v1.20', [1]],
  ['busybox:1.20, BusyBox v1.20.1, 10.1.20.3, 1.200, 11.20', []],
  ['since v1.20 # version-history\nv1.20', [2]],
  ['<!-- version-history -->\n\n:::spoiler\nsince v1.20\n:::\n\nv1.20', [7]],
])('finds the version in %j on lines %j', (text, lines) => expect(linesNaming(text, '1.20')).toEqual(lines));

test('source, tests and the course derive the version (see docs/contributing/writing-chapters.md#versions)', () => {
  const files = FOLDERS.flatMap(filesIn).filter((file) => ![BINARY, ...EXEMPT].some((pattern) => pattern.test(file)));
  expect(files).toContain('app/contracts/kubernetes.ts');
  const places = files.flatMap((file) =>
    linesNaming(readFileSync(path.join(root, file), 'utf8'), KUBERNETES_MINOR).map((line) => `${file}:${line}`),
  );
  expect(places, `Import it from app/contracts/kubernetes.ts, use a variable, or mark it as ${MARK}`).toEqual([]);
});
