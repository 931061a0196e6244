// Asks a simulated cluster what build/scripts/record/survey.mjs asked kind.
import { expect, it } from 'vitest';
import { ClusterBench } from '../../app/sim/testing.ts';
import { answerIn, NODES, POLL_SECONDS, read, readSteps, scriptOf } from '../scripts/record/survey-steps.mjs';

const STRIDE_SECONDS = 0.25;
const steps = readSteps();
const recorded = JSON.parse(read('kind.json'));
const known = JSON.parse(read('known-differences.json'));
const bench = new ClusterBench({ addons: ['dns', 'kube-proxy', 'kindnet'] });

/** Gives a command as much of the cluster's time as it takes. */
async function onNode(node, command) {
  const script = scriptOf(NODES, `exec 2>&1\n${command}`);
  const session = bench.cluster.nodes[node].machine.shell({ command: ['bash', '-c', script], tty: false });
  const chunks = [];
  let isDone = false;
  const reading = (async () => {
    for await (const chunk of session.stdout) chunks.push(chunk);
    isDone = true;
  })();
  while (!isDone) await bench.pass(STRIDE_SECONDS);
  await reading;
  return { ...(await session.exit), output: Buffer.concat(chunks).toString() };
}

async function repeatUntilSuccess(node, command, seconds) {
  for (let waited = 0; (await onNode(node, command)).exitCode !== 0; waited += POLL_SECONDS) {
    if (waited > seconds) throw new Error(`This still fails after ${seconds} seconds: ${command}`);
    await bench.pass(POLL_SECONDS);
  }
}

it('gets the answers of kind, apart from the known differences', async () => {
  const answers = {};
  for (const { node, command, question, seconds } of steps) {
    if (!command) await bench.pass(seconds ?? 0);
    else if (seconds) await repeatUntilSuccess(node, command, seconds);
    else {
      const { output } = await onNode(node, command);
      if (question) answers[question] = answerIn(output);
    }
  }
  const differing = Object.fromEntries(Object.entries(known).map(([question, { answer }]) => [question, answer]));
  expect(answers).toEqual({ ...recorded, ...differing });
  for (const [question, answer] of Object.entries(differing))
    expect(answer, `"${question}" is no difference`).not.toBe(recorded[question]);
  expect(Object.keys(recorded)).toEqual(steps.flatMap(({ question }) => question ?? []));
});
