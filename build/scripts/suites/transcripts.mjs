import { listedEqual, replay } from '../conformance.mjs';

/** @param {string} id a command, `api/leases.console#3` */
const fileOf = (id) => id.slice(0, id.lastIndexOf('#'));

/**
 * Replays the commands that are listed as equal to a real cluster's. Transcripts sleep in real time and six share a
 * cluster, so one that differs is replayed alone, and named when only that run passes.
 * @param {string[]} groups
 * @returns {Promise<import('./report.mjs').Result>}
 */
export async function transcripts(...groups) {
  if (process.platform !== 'linux')
    return {
      passed: 0,
      failed: 0,
      skipped: groups.map((group) => `${group} transcripts: they need Linux's GNU tools`),
    };
  const listed = listedEqual().filter((id) => groups.some((group) => id.startsWith(`${group}/`)));
  const results = new Map((await replay('', new Set(listed.map(fileOf)))).map((result) => [result.id, result]));
  const unequal = () => listed.filter((id) => !results.get(id)?.equal);
  for (const id of unequal()) console.log(`differs at the first try: ${id}`);
  const again = new Set(unequal().map(fileOf));
  for (const result of await replay('', again, 1)) results.set(result.id, result);
  const lost = unequal();
  const differences = lost.map((id) => {
    const { expected, actual } = results.get(id) ?? {};
    return `no longer equal: ${id}\n  expected: ${expected}\n  actual:   ${actual}`;
  });
  return {
    passed: listed.length - lost.length,
    failed: lost.length,
    late: [...again].filter((file) => !lost.map(fileOf).includes(file)),
    output: differences.join('\n'),
  };
}
