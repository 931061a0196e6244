import { measureCoreUse } from './core-use.mjs';
import { withProcessorTime } from './processor-time.mjs';
import { skippedSummary } from './skipped.mjs';
import { budgetTable } from './suite-budgets.mjs';

/**
 * @typedef {object} Result
 * @property {number} passed
 * @property {number} failed
 * @property {number} [cached] not run, because the same inputs have passed before
 * @property {string[]} [skipped] one name for each test that could not run
 * @property {string[]} [failures] the names of the tests that failed, where a suite knows them
 * @property {string[]} [late] what passed only at a second try
 * @property {string} [output] shown when something failed
 *
 * @typedef {object} Suite
 * @property {string} name
 * @property {() => Promise<Result>} run
 * @property {number} [budgetSeconds] of processor time
 * @property {string} [lane] suites of one lane run in order; lanes run side by side
 * @property {readonly string[]} [after] earlier suites of other lanes that must have ended, if they run at all
 *
 * @typedef {object} Outcome
 * @property {string} name
 * @property {Result} result
 * @property {number} startedAfterSeconds
 * @property {number} seconds
 * @property {number} [processorSeconds]
 * @property {number} [budgetSeconds]
 * @property {number} busyPercent of the whole machine meanwhile
 */

const MOST_NAMED = 20;

/** @param {Result} result */
const counts = ({ passed, failed, skipped = [] }) => `${passed} passed, ${failed} failed, ${skipped.length} skipped`;

/**
 * Runs every suite, also after a failure, reports each as soon as it ends, and ends with the totals.
 * @param {readonly Suite[]} suites
 * @param {(line: string) => void} print
 * @param {(outcome: Outcome) => void} record
 * @param {readonly string[]} flags those that chose this run
 * @returns {Promise<boolean>} whether all passed
 */
export async function runSuites(suites, print = console.log, record = () => {}, flags = []) {
  const runStartedAt = Date.now();
  /** @param {Suite} suite @returns {Promise<Outcome>} */
  const runAndReport = async (suite) => {
    print(`[${suites.indexOf(suite) + 1}/${suites.length}] ${suite.name} …`);
    const startedAfterSeconds = secondsSince(runStartedAt);
    const startedAt = Date.now();
    const coreUse = measureCoreUse();
    const { result, processorSeconds } = await withProcessorTime(() => resultOf(suite));
    const seconds = secondsSince(startedAt);
    const times = { startedAfterSeconds, seconds, processorSeconds, budgetSeconds: suite.budgetSeconds };
    const outcome = { name: suite.name, result, ...times, busyPercent: coreUse() };
    if (result.failed > 0 && result.output) print(result.output);
    print(headline(outcome));
    for (const name of result.late ?? []) print(`       passed only at the second try: ${name}`);
    record(outcome);
    return outcome;
  };

  /** @type {{ suite: Suite, ended: Promise<Outcome> }[]} */
  const scheduled = [];
  for (const suite of suites) {
    const before = scheduled.filter(({ suite: { lane, name } }) => lane === suite.lane || suite.after?.includes(name));
    scheduled.push({ suite, ended: Promise.all(before.map(({ ended }) => ended)).then(() => runAndReport(suite)) });
  }
  const outcomes = await Promise.all(scheduled.map(({ ended }) => ended));
  printTotals(outcomes, print, flags);
  return outcomes.every(({ result }) => result.failed === 0);
}

/** @param {number} moment */
const secondsSince = (moment) => Math.round((Date.now() - moment) / 1000);

/** @param {Outcome} outcome */
function headline({ name, result, seconds }) {
  const cached = result.cached ? `, ${result.cached} cached` : '';
  return `${result.failed === 0 ? 'ok    ' : 'FAILED'} ${name}: ${counts(result)}${cached} (${seconds} s)`;
}

/** @param {readonly Outcome[]} outcomes @param {(line: string) => void} print @param {readonly string[]} flags */
function printTotals(outcomes, print, flags) {
  const results = outcomes.map(({ result }) => result);
  /** @param {'passed' | 'failed' | 'cached'} count */
  const sum = (count) => results.reduce((total, result) => total + (result[count] ?? 0), 0);
  const failedSuites = outcomes.filter(({ result }) => result.failed > 0).map(({ name }) => name);
  const skipped = results.flatMap((result) => result.skipped ?? []);
  for (const line of [...budgetTable(outcomes), ...skippedSummary(skipped)]) print(line);
  // A CI service may show only the end of a log.
  for (const name of results.flatMap(({ failures = [] }) => failures).slice(0, MOST_NAMED)) print(`Failed: ${name}`);
  const repeat = [...flags, '--only', failedSuites.join(',')].join(' ');
  // Without the variable, which .ci/run sets, that suite would be skipped.
  const rig = failedSuites.includes('kind') && process.env['ORRERY_KIND_RIG'];
  const variables = rig ? `ORRERY_KIND_RIG=${JSON.stringify(rig)} ` : '';
  if (failedSuites.length > 0) print(`To repeat what failed: ${variables}npm test -- ${repeat}`);
  // Scripts parse the last line, so this count has a line of its own.
  if (sum('cached') > 0) print(`${sum('cached')} cached: the same inputs have passed before (--no-cache runs them)`);
  print(counts({ passed: sum('passed'), failed: sum('failed'), skipped }));
}

/** @param {Suite} suite @returns {Promise<Result>} */
async function resultOf(suite) {
  try {
    const result = await suite.run();
    const isEmpty = result.passed + result.failed === 0 && !result.cached && !result.skipped?.length;
    return isEmpty ? { passed: 0, failed: 1, output: `No test ran.\n${result.output ?? ''}` } : result;
  } catch (error) {
    return { passed: 0, failed: 1, output: String(error) };
  }
}
