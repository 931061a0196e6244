// Lists where the simulator differs from a recording. It starts simulated clusters only.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { bootstrap, ensureHeadlessBundle } from '../bootstrap.mjs';
import { listedEqual, replay } from '../conformance.mjs';
import { capture } from '../run.mjs';

/** @typedef {{ name: string, details: string[] }} Difference Its name begins with its section: `errors: empty body`. */

/** @param {string} file */
const readJson = (file) => JSON.parse(readFileSync(file, 'utf8'));

/** The tests in app/sim/facts are the comparison. @param {string} folder @returns {Promise<Difference[]>} */
async function apiDifferences(folder) {
  const scratch = mkdtempSync(path.join(tmpdir(), 'orrery-compare-'));
  const [itemsFile, testsFile] = [path.join(scratch, 'items.json'), path.join(scratch, 'tests.json')];
  const log = path.join(folder, 'tests.log');
  try {
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile=${testsFile}`];
    const { output } = await capture(
      process.execPath,
      ['node_modules/vitest/vitest.mjs', 'run', '--maxWorkers=1', 'app/sim/facts', ...reporters],
      { env: { ...process.env, NO_COLOR: '1', ORRERY_RECORDINGS: folder, ORRERY_FACTS: '1', FACTS_REPORT: itemsFile } },
    );
    writeFileSync(log, output);
    if (!existsSync(itemsFile)) throw new Error(`The comparison did not finish. ${log} says why.`);
    /** @type {[string, string[]][]} */
    const items = Object.entries(readJson(itemsFile));
    /** @type {import('vitest/node').JsonTestResults} */
    const { testResults } = readJson(testsFile);
    const failed = testResults
      .filter(({ name, status }) => status === 'failed' && path.basename(name) !== 'facts.test.ts')
      .flatMap(({ name, assertionResults }) => {
        const tests = assertionResults.filter(({ status }) => status === 'failed').map(({ fullName }) => fullName);
        return (tests.length > 0 ? tests : ['did not run']).map(
          (test) => `${path.basename(name, '.test.ts')}: ${test}`,
        );
      });
    return [
      ...items.map(([name, details]) => ({ name, details })),
      ...failed.map((name) => ({ name, details: ['See tests.log.'] })),
    ];
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** A command that equal.txt does not list is known to differ, as `kubectl explain` does with our own descriptions.
 * @param {string} folder @param {readonly string[]} files @returns {Promise<Difference[]>} */
async function transcriptDifferences(folder, files) {
  if (files.length === 0 || !existsSync(path.join(folder, 'conformance'))) return [];
  await ensureHeadlessBundle();
  const only = new Set(files.map((file) => file.split(path.sep).slice(-2).join('/')));
  const listed = new Set(listedEqual());
  /** @type {(who: string, text: string, exit: number) => string[]} */
  const printed = (who, text, exit) => [`${who} (exit ${exit}):`, ...text.split('\n').map((line) => `  ${line}`)];
  return (await replay('', only, undefined, [folder], 'kubectl'))
    .filter(({ id, equal }) => !equal && listed.has(id))
    .map(({ id, command, masked, expectedExit, actualExit }) => ({
      name: `transcripts: ${id}`,
      details: [
        `$ ${command.split('\n')[0]}`,
        ...printed('real', masked.expected, expectedExit),
        ...printed('simulator', masked.actual, actualExit),
      ],
    }));
}

/** Writes FOLDER/differences.txt and prints a summary. Of the recorded transcripts, it replays the chosen ones.
 * @param {string} folder @param {readonly string[]} transcripts @returns {Promise<boolean>} all is equal */
export async function compare(folder, transcripts) {
  const versionFile = path.join(folder, 'kubernetes/discovery/version.json');
  if (!existsSync(versionFile)) throw new Error(`${folder} holds no recording.`);
  const { gitVersion } = readJson(versionFile);
  await bootstrap({ withTools: true });
  console.log(`Comparing the simulator with Kubernetes ${gitVersion} …`);
  const differences = [...(await apiDifferences(folder)), ...(await transcriptDifferences(folder, transcripts))];
  const file = path.join(folder, 'differences.txt');
  writeFileSync(file, differences.map(({ name, details }) => `${[name, ...details].join('\n    ')}\n`).join(''));
  const sections = differences.map(({ name }) => name.split(':')[0]);
  for (const section of new Set(sections))
    console.log(`${String(sections.filter((one) => one === section).length).padStart(6)}  ${section}`);
  console.log(
    differences.length > 0
      ? `${differences.length} differences are listed in ${file}.`
      : 'The simulator has no new differences.',
  );
  return differences.length === 0;
}
