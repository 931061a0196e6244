// Reads the survey of the components, for its recorder and its test. e2e/conformance/recordings/README.md has the format.
import { readFileSync } from 'node:fs';
import path from 'node:path';

export const FOLDER = path.join(import.meta.dirname, '../../../e2e/conformance/recordings/components');
export const NODES = ['control-plane', 'worker-1', 'worker-2'];
export const POLL_SECONDS = 5;

/**
 * @typedef {object} Step
 * @property {string} section
 * @property {number} [node] an index of {@link NODES}
 * @property {string} [command]
 * @property {string} [question] the command's output answers it
 * @property {number} [seconds] the time to wait, or with a command the longest time to repeat it until it succeeds
 * @property {string} [evidence] a name for the cluster's state at this point
 */

/** @type {(name: string) => string} */
export const read = (name) => readFileSync(path.join(FOLDER, name), 'utf8').replaceAll('\r\n', '\n');

/** @returns {Step[]} */
export function readSteps() {
  /** @type {Step[]} */
  const steps = [];
  let section = '';
  let question;
  for (const line of read('survey.txt').split('\n')) {
    const [word = '', rest = ''] = line.split(/ (.*)/);
    const [, limit, node = '', command] = /^(?:until (\d+) )?(\S+)\$ (.+)/.exec(line) ?? [];
    if (word === '' || word === '#') continue;
    if (word === '##') section = rest;
    else if (word === '?') question = rest;
    else if (word === 'wait') steps.push({ section, seconds: Number(rest) });
    else if (word === 'keep') steps.push({ section, evidence: rest });
    else if (NODES.includes(node)) {
      steps.push({ section, node: NODES.indexOf(node), command, question, seconds: limit ? Number(limit) : undefined });
      question = undefined;
    } else throw new Error(`survey.txt has a line that is no step: ${line}`);
  }
  return steps;
}

/** A command with the functions that it may use. @param {readonly string[]} names the real names of {@link NODES} @param {string} command */
export const scriptOf = ([plane, one, two], command) =>
  `PLANE=${plane} ONE=${one} TWO=${two}\n${read('functions.sh')}\n${command}`;

/** @type {(output: string) => string} */
export const answerIn = (output) => output.replaceAll(/\s*\n/g, '\n').trim();
