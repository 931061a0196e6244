// The window tests, cached by spec file. A spec depends on the chapters that the app opened or searched while it ran.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { runEndToEnd } from '../e2e.mjs';
import { root } from '../paths.mjs';
import { isChapter } from './test-inputs.mjs';

/** @import { Result } from './report.mjs' */
/** @import { Test, TestCache } from './test-cache.mjs' */

const SPECS = path.join(root, 'e2e/specs');
const SHARED_INPUTS = ['system', 'electron', 'source', 'advice', 'window', 'other labs', 'course outline'];

/** @param {string} spec */
const sourceOf = (spec) => readFileSync(path.join(SPECS, spec), 'utf8');

/** @param {string} spec a file name @param {TestCache} cache @returns {Test} */
export function specTest(spec, cache) {
  const source = sourceOf(spec);
  const readByTheSpec = cache.inputNames.filter((input) => isChapter(input) && source.includes(path.basename(input)));
  return { name: spec, inputs: [...SHARED_INPUTS, `e2e/specs/${spec}`, ...readByTheSpec] };
}

/** A folder in which the app lists, for each spec, the chapters that it used. */
export class ChapterLogs {
  #folder = mkdtempSync(path.join(tmpdir(), 'orrery-chapter-logs-'));
  #chapters;
  environment = { ORRERY_CHAPTER_LOGS: this.#folder };

  /** @param {Pick<TestCache, 'inputNames'>} cache */
  constructor(cache) {
    this.#chapters = cache.inputNames.filter(isChapter);
  }

  /** @param {string} spec @returns {string[]} names of inputs; without a log, every chapter */
  chaptersOf(spec) {
    const log = path.join(this.#folder, spec);
    if (!existsSync(log)) return this.#chapters;
    const used = readFileSync(log, 'utf8')
      .split('\n')
      .map((folder) => `labs/${path.basename(folder)}`);
    return this.#chapters.filter((chapter) => used.includes(chapter));
  }

  remove() {
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

/**
 * @param {Record<string, string>} environment
 * @param {TestCache} cache
 * @param {{ tag?: string, specs?: string[], run?: typeof runEndToEnd }} choice with a tag, only the tests that have it
 * @returns {Promise<Result>}
 */
export async function windowTests(environment, cache, { tag, specs = allSpecs(), run = runEndToEnd } = {}) {
  const all = specs
    .filter((spec) => !tag || sourceOf(spec).includes(tag))
    .map((spec) => ({ ...specTest(spec, cache), spec, name: tag ? `${spec} ${tag}` : spec }))
    .map((test) => ({ test, passes: cache.passesOf(test) }));
  const cached = all.reduce((sum, { passes }) => sum + passes, 0);
  const due = all.filter(({ passes }) => passes === 0).map(({ test }) => test);
  for (const { test, passes } of all) if (passes > 0) console.log(`cached ${test.name}`);
  if (due.length === 0) return { passed: 0, failed: 0, cached };
  const logs = new ChapterLogs(cache);
  try {
    const filters = [...due.map(({ spec }) => `specs/${spec}`), ...(tag ? ['--grep', tag] : [])];
    const { tests, ...result } = await run(filters, { ...environment, ...logs.environment });
    cache.record(
      due.map((test) => {
        const own = /** @type {{ file: string, status: string }[]} */ (tests).filter(({ file }) => file === test.spec);
        const isPassed = own.length > 0 && own.every(({ status }) => status === 'expected');
        return { test, isPassed, passes: own.length, revealed: logs.chaptersOf(test.spec) };
      }),
    );
    return { ...result, cached };
  } finally {
    logs.remove();
  }
}

const allSpecs = () =>
  readdirSync(SPECS, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(spec|test)\.[cm]?[jt]s$/.test(name))
    .map((name) => name.replaceAll(path.sep, '/'));
