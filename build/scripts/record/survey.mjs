// Asks a kind cluster the questions of e2e/conformance/recordings/components, and writes down its answers.
//   node build/scripts/record/survey.mjs CLUSTER [--evidence FOLDER] [--only SECTION|QUESTION]…
// It stops every component in turn, so create a cluster for it, with two workers and the image nginx:1.27.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { answerIn, FOLDER, NODES, POLL_SECONDS, read, readSteps, scriptOf } from './survey-steps.mjs';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { evidence: { type: 'string' }, only: { type: 'string', multiple: true } },
});
const steps = readSteps();
const unknown = values.only?.find(
  (name) => !steps.some(({ section, question }) => name === section || name === question),
);
if (positionals.length !== 1 || unknown) {
  if (unknown) console.error(`The survey has no section or question ${unknown}.`);
  console.error('Usage: node build/scripts/record/survey.mjs CLUSTER [--evidence FOLDER] [--only SECTION|QUESTION]…');
  process.exit(2);
}
const containers = ['control-plane', 'worker', 'worker2'].map((node) => `${positionals[0]}-${node}`);
// Without this, Docker's error would be recorded as every answer.
for (const container of containers) execFileSync('docker', ['exec', container, 'true']);

/** @type {(node: number, command: string) => import('node:child_process').SpawnSyncReturns<Buffer>} */
const onNode = (node, command) =>
  spawnSync('docker', ['exec', containers[node] ?? '', 'bash', '-c', scriptOf(containers, command)], {
    maxBuffer: Infinity,
  });

/** @param {string} folder */
function keepEvidence(folder) {
  for (const [node, name] of NODES.entries()) {
    const into = path.join(folder, name);
    mkdirSync(into, { recursive: true });
    execFileSync('tar', ['-x', '-C', into], { input: onNode(node, read('evidence.sh')).stdout });
  }
}

/** @param {number} node @param {string} command @param {number} seconds */
async function repeatUntilSuccess(node, command, seconds) {
  const end = Date.now() + seconds * 1_000;
  while (onNode(node, command).status !== 0) {
    if (Date.now() > end) throw new Error(`This still fails after ${seconds} seconds: ${command}`);
    await sleep(POLL_SECONDS * 1_000);
  }
}

const file = path.join(FOLDER, 'kind.json');
/** @type {Record<string, string | undefined>} */
const answers = existsSync(file) ? JSON.parse(read('kind.json')) : {};
const questions = steps.flatMap(({ question }) => question ?? []);

for (const { section, node = 0, command, question, seconds, evidence } of steps) {
  if (values.only && !values.only.some((name) => name === section || name === question)) continue;
  console.log(new Date().toISOString(), question ?? command ?? evidence ?? `wait ${seconds}`);
  if (evidence) {
    if (values.evidence) keepEvidence(path.join(values.evidence, evidence));
  } else if (!command) await sleep((seconds ?? 0) * 1_000);
  else if (seconds) await repeatUntilSuccess(node, command, seconds);
  else if (!question) onNode(node, command);
  else {
    answers[question] = answerIn(onNode(node, `exec 2>&1\n${command}`).stdout.toString());
    writeFileSync(file, `${JSON.stringify(answers, questions, 2)}\n`);
  }
}
