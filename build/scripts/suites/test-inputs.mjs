// What the results of tests depend on, as named digests. The cache is only as right as these are complete.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { release } from 'node:os';
import path from 'node:path';
import { findElectron } from '../setup/electron.mjs';
import { root, tools } from '../paths.mjs';
import { digestOf, digestOfFiles } from './test-cache.mjs';

/** @import { Inputs } from './test-cache.mjs' */

/** Those of this computer that solutions, transcripts and window tests type. */
const PROGRAMS = 'awk base64 bash curl diff git grep jq openssl python3 sed sh tar vim'.split(' ');
/** Variables that say where something is. What is there is an input of the tests that use it. */
const LOCATIONS = /^ORRERY_(TEST_CACHE|RECORDINGS|KIND_RIG|ROOT|NODE|FLUX)$/;

/** Each file belongs to the first input that matches. Without a name, the match is the name. @type {[RegExp, string?][]} */
const FILE_GROUPS = [
  [/^(docs\/|(README|CONTRIBUTING)\.md$|build\/resources\/readme\/|\.ci\/every-route-passed$)/, 'manual'],
  [/\.test\.(ts|mjs)$/, 'unit tests'],
  [/^labs\/.*\.([cm]?js|ts)$/, 'source'],
  [/^labs\/\d+-[^/]+/],
  [/^labs\//, 'other labs'],
  [/^e2e\/specs\/[^/]+\.spec\.ts$/],
  [/^e2e\/conformance\/transcripts\/.+\.console$/],
  [/^(renderer|e2e\/fixtures|e2e\/pages)\//, 'window'],
  [/^app\/explain\/errors\//, 'advice'],
  [/^(\.github|\.vscode|build\/bench|build\/checks|app\/cli\/labs-tool|e2e\/kind-rig)\//, 'tooling'],
];

/** @param {string} file relative to the repository @returns {string} */
export function inputOf(file) {
  for (const [pattern, name] of FILE_GROUPS) {
    const match = pattern.exec(file);
    if (match) return name ?? match[0];
  }
  return 'source';
}

/** @param {string} input */
export const isChapter = (input) => input.startsWith('labs/');
/** @param {string} input */
export const isCode = (input) =>
  ['source', 'window', 'advice', 'tooling', 'unit tests'].includes(input) || input.startsWith('e2e/specs/');

/** The operating system, Node.js, the programs that tests call and the variables that change what they do. */
export function systemDigest() {
  const folders = process.env['PATH']?.split(path.delimiter) ?? [];
  const suffix = process.platform === 'win32' ? '.exe' : '';
  const programs = PROGRAMS.map((name) => {
    const folder = folders.find((one) => existsSync(path.join(one, name + suffix)));
    return folder && digestOfFiles(folder, [name + suffix]);
  });
  const bundled = digestOfFiles(tools, [`kubectl${suffix}`, `helm${suffix}`]);
  const variables = Object.entries(process.env)
    .filter(([name]) => /^(ORRERY|KUBE)_|^(TZ|LANG|LC_ALL|NODE_OPTIONS)$/.test(name) && !LOCATIONS.test(name))
    .sort();
  const system = [process.platform, process.arch, release(), process.version, process.getuid?.() === 0];
  return digestOf([system, programs, bundled, variables]);
}

/** What the app reads only of a chapter that it opens or searches. A field that is not listed counts for every spec. */
const CHAPTER_CONTENT = new Set(
  'alternatives capture checks constraints faults hints quiz setup solve wrong'.split(' '),
);

/**
 * What the app may use of any other chapter: for its row on Home, the shape of its cluster and the workers that it needs.
 * @param {string} source @param {(text: string) => unknown} parseYaml @returns {string}
 */
export function outlineOf(source, parseYaml) {
  try {
    const frontMatter = parseYaml(source.split(/^---\s*$/m)[1] ?? '');
    const workers = [...new Set(source.match(/WORKER_\d/g))].sort();
    return JSON.stringify([frontMatter, workers], (key, value) => (CHAPTER_CONTENT.has(key) ? undefined : value));
  } catch {
    return source;
  }
}

/** @param {string} base @returns {Map<string, string[]> | undefined} by input; undefined outside a Git checkout */
function filesByInput(base) {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const { status, stdout } = spawnSync('git', list, { cwd: base, encoding: 'utf8', maxBuffer: Infinity });
  if (status !== 0 || !stdout.includes('package.json')) return undefined;
  /** @type {Map<string, string[]>} */
  const groups = new Map();
  for (const file of stdout.split('\0').filter(Boolean).sort()) {
    const input = inputOf(file);
    if (!groups.has(input)) groups.set(input, []);
    groups.get(input)?.push(file);
  }
  return groups;
}

/** @returns {Inputs} what is outside the repository, and does not change during a run */
function surroundings() {
  const electron = findElectron();
  const rig = process.env['ORRERY_KIND_RIG'];
  return {
    system: systemDigest(),
    // The lock file and the scripts pin both runtimes.
    ...(electron && { electron: digestOf([electron.fallback, statSync(electron.executable).size]) }),
    ...(rig && { rig: digestOfFiles(path.dirname(path.resolve(rig)), ['.']) }),
  };
}

/** @param {string} base @param {Inputs} outside @returns {Promise<() => Inputs | undefined>} */
export async function inputsReader(base = root, outside = surroundings()) {
  // A fresh clone has no packages yet when this module is loaded.
  const { parse } = await import('yaml');
  /** Parsing all chapters takes a second. @type {Map<string, string>} */
  const outlines = new Map();
  /** @param {string} folder */
  const outlineIn = (folder) => {
    const file = path.join(base, folder, 'chapter.md');
    const source = existsSync(file) ? readFileSync(file, 'utf8') : '';
    if (!outlines.has(source)) outlines.set(source, outlineOf(source, parse));
    return [folder, outlines.get(source)];
  };
  return () => {
    const groups = filesByInput(base);
    // No digest covers a cluster that the user supplies.
    if (!groups || process.env['ORRERY_KIND_CLUSTER']) return undefined;
    return {
      ...outside,
      ...Object.fromEntries([...groups].map(([input, files]) => [input, digestOfFiles(base, files)])),
      'course outline': digestOf([...groups.keys()].filter(isChapter).map(outlineIn)),
    };
  };
}
