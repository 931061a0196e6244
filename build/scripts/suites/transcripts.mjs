import { listedEqual, replay } from '../conformance.mjs';

/** @import { Result } from './report.mjs' */
/** @import { Test, TestCache } from './test-cache.mjs' */
/** @typedef {{ id: string, equal: boolean, command: string, expected: string, actual: string }} Replayed */

/** @param {string} id a command, `api/leases.console#3` */
const fileOf = (id) => id.slice(0, id.lastIndexOf('#'));

/** @param {string} file @returns {Test} */
export const transcriptTest = (file) => ({
  name: file,
  inputs: ['system', 'source', `e2e/conformance/transcripts/${file}`],
});

/**
 * Replays the commands that are listed as equal to a real cluster's. A transcript that differs is replayed once more, to
 * tell a flaky one from a broken one.
 * @param {readonly string[]} prefixes of names: `api/`, `api/leases`
 * @param {TestCache} cache
 * @param {(pattern: string, files: Set<string>) => Promise<Replayed[]>} play
 * @returns {Promise<Result>}
 */
export async function transcripts(prefixes, cache, play = replay) {
  if (process.platform !== 'linux')
    return { passed: 0, failed: 0, skipped: [`the transcripts ${prefixes.join(', ')} (needs Linux's GNU tools)`] };
  /** @type {string[]} */
  const listed = listedEqual().filter((id) => prefixes.some((prefix) => id.startsWith(prefix)));
  const files = new Set([...new Set(listed.map(fileOf))].filter((file) => cache.passesOf(transcriptTest(file)) === 0));
  const due = listed.filter((id) => files.has(fileOf(id)));

  const firstTry = differences(due, await play('', files));
  for (const { text } of firstTry) console.log(`differs at the first try: ${text}`);
  const again = new Set(firstTry.map(({ file }) => file));
  // A pass at the second try is not cached, so that the next run shows the fault again.
  cache.record([...files].map((file) => ({ test: transcriptTest(file), isPassed: !again.has(file) })));
  const repeated = due.filter((id) => again.has(fileOf(id)));
  const lost = differences(repeated, await play('', again));
  return {
    passed: due.length - lost.length,
    failed: lost.length,
    cached: listed.length - due.length,
    late: [...again].filter((file) => !lost.some((one) => one.file === file)),
    output: lost.map(({ text }) => `no longer equal: ${text}`).join('\n'),
  };
}

/** @param {readonly string[]} ids @param {readonly Replayed[]} results */
function differences(ids, results) {
  const byId = new Map(results.map((result) => [result.id, result]));
  return ids
    .filter((id) => !byId.get(id)?.equal)
    .map((id) => {
      const { command = '', expected, actual = '(not run)' } = byId.get(id) ?? {};
      const text = `${id}\n  $ ${command.split('\n')[0]}\n  expected: ${expected}\n  actual:   ${actual}`;
      return { file: fileOf(id), text };
    });
}
