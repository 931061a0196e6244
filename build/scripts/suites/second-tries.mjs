import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../paths.mjs';

/** @import { Result } from './report.mjs' */

const LIST = 'build/checks/second-tries.txt';

/** @param {string} text lines of `NAME # REASON` @returns {string[]} the names */
export function parseTolerated(text) {
  const lines = text.split(/\r?\n/).filter((line) => line.trim() !== '' && !line.startsWith('#'));
  return lines.map((line) => {
    const [, name] = /^(\S.*?)\s+# \S/.exec(line) ?? [];
    if (!name) throw new Error(`${LIST}: write "NAME # REASON" instead of "${line}"`);
    return name;
  });
}

export const toleratedTests = () => parseTolerated(readFileSync(path.join(root, LIST), 'utf8'));

/**
 * A test that passes only at its second try fails, unless it or its file is on the list.
 * @param {() => Promise<Result>} run
 * @param {readonly string[]} tolerated
 * @returns {() => Promise<Result>}
 */
export function limitSecondTries(run, tolerated = toleratedTests()) {
  /** @param {string} name */
  const isTolerated = (name) => tolerated.some((listed) => name === listed || name.startsWith(`${listed}: `));
  return async () => {
    const result = await run();
    const { late = [] } = result;
    const unlisted = late.filter((name) => !isTolerated(name));
    if (unlisted.length === 0) return result;
    const complaints = unlisted.map((name) => `failed, then passed at the second try: ${name}`);
    const remedy = `Such a test is flaky. Fix the cause, or list it with a reason in ${LIST}.`;
    return {
      ...result,
      passed: result.passed - unlisted.length,
      failed: result.failed + unlisted.length,
      late: late.filter(isTolerated),
      output: [result.output, ...complaints, remedy].filter(Boolean).join('\n'),
    };
  };
}
