// Remembers which tests have passed, in a folder that all checkouts of a user share.
// An entry is a file named by the digest of a test's inputs, so concurrent runs need no lock.
import { createHash, randomUUID } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';

/** A full run makes about a thousand. */
const MAX_ENTRIES = 20_000;
const ENTRY_NAME = /^[0-9a-f]{64}(\.[0-9a-f-]{36})?$/;

/** @returns {Promise<string>} */
export async function testCacheFolder() {
  const chosen = process.env['ORRERY_TEST_CACHE'];
  if (chosen) return path.resolve(process.env['INIT_CWD'] ?? '', chosen);
  // A fresh clone has no packages yet when this module is loaded.
  const { default: userFolders } = await import('env-paths');
  return path.join(userFolders('orrery', { suffix: '' }).cache, 'passed-tests');
}

/** Removes the entries that were used longest ago. Other files are left alone.
 * @param {string} folder @param {number} most */
export function prune(folder, most = MAX_ENTRIES) {
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => ENTRY_NAME.test(name)) : [];
  if (names.length <= most) return;
  const entries = names
    .map((name) => path.join(folder, name))
    .map((file) => ({ file, usedAt: statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .sort((a, b) => b.usedAt - a.usedAt);
  for (const { file } of entries.slice(most)) rmSync(file, { force: true });
}

/**
 * Of the names, contents and executable bits of files, and of all files below folders. `base` is not part of it.
 * @param {string} base
 * @param {readonly string[]} names relative to `base`
 * @returns {string}
 */
export function digestOfFiles(base, names) {
  const hash = createHash('sha256');
  /** @param {string} name */
  const add = (name) => {
    const file = path.join(base, name);
    const stat = statSync(file, { throwIfNoEntry: false });
    if (stat?.isFile()) hash.update(`\0${name}\0${stat.mode & 0o100}\0${stat.size}\0`).update(readFileSync(file));
    if (stat?.isDirectory()) for (const entry of readdirSync(file).sort()) add(`${name}/${entry}`);
  };
  for (const name of [...names].sort()) add(name);
  return hash.digest('hex');
}

/** @param {unknown} value @returns {string} */
export const digestOf = (value) => createHash('sha256').update(JSON.stringify(value)).digest('hex');

/**
 * @typedef {object} Test
 * @property {string} name
 * @property {readonly string[]} inputs names of what it is known to depend on
 *
 * @typedef {object} TestResult
 * @property {Test} test
 * @property {boolean} isPassed
 * @property {number} [passes] how many cases it has
 * @property {readonly string[]} [revealed] names of further inputs, which it was seen to use
 *
 * @typedef {Readonly<Record<string, string>>} Inputs a digest for each name
 */

/** The tests of one run. Inputs that only a test's run reveals are stored in its entry. */
export class TestCache {
  #folder;
  #readInputs;
  #skipsPassed;
  #atStart;

  /**
   * @param {string} folder
   * @param {() => Inputs | undefined} readInputs undefined when they cannot be known; then nothing is cached
   * @param {boolean} skipsPassed false runs every test, and still records the results
   */
  constructor(folder, readInputs, skipsPassed) {
    this.#folder = folder;
    this.#readInputs = readInputs;
    this.#skipsPassed = skipsPassed;
    this.#atStart = readInputs();
  }

  /** The names of all inputs. */
  get inputNames() {
    return Object.keys(this.#atStart ?? {});
  }

  /** @param {Test} test @returns {number} how many of its cases passed with these inputs; 0 if it has to run */
  passesOf(test) {
    const file = this.#entryOf(test);
    if (!file || !this.#skipsPassed) return 0;
    try {
      const { passes, revealed } = JSON.parse(readFileSync(file, 'utf8'));
      utimesSync(file, new Date(), new Date());
      return Object.entries(revealed).every(([name, digest]) => this.#atStart?.[name] === digest) ? passes : 0;
    } catch {
      return 0;
    }
  }

  /** @param {readonly TestResult[]} results */
  record(results) {
    if (results.length === 0) return;
    // A file that was saved during the run may have been tested in either state.
    const now = this.#readInputs();
    /** @param {string} name */
    const isUnchanged = (name) => now?.[name] !== undefined && now[name] === this.#atStart?.[name];
    try {
      for (const { test, isPassed, passes = 1, revealed = [] } of results) {
        const file = this.#entryOf(test);
        if (!file) continue;
        if (!isPassed) rmSync(file, { force: true });
        else if ([...test.inputs, ...revealed].every(isUnchanged))
          this.#write(file, { passes, revealed: this.#digestsOf(revealed) });
      }
    } catch (error) {
      console.log(`warning: results are not cached (ORRERY_TEST_CACHE moves the cache): ${error}`);
    }
  }

  /** @param {string} file @param {object} content */
  #write(file, content) {
    const temporary = `${file}.${randomUUID()}`;
    mkdirSync(this.#folder, { recursive: true });
    writeFileSync(temporary, JSON.stringify(content));
    renameSync(temporary, file);
  }

  /** @param {readonly string[]} names */
  #digestsOf(names) {
    return Object.fromEntries(names.map((name) => [name, this.#atStart?.[name]]));
  }

  /** @param {Test} test @returns {string | undefined} undefined if one of its inputs is unknown */
  #entryOf({ name, inputs }) {
    if (inputs.some((input) => this.#atStart?.[input] === undefined)) return undefined;
    return path.join(this.#folder, digestOf([name, this.#digestsOf(inputs)]));
  }
}
