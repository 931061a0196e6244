import { isDeepStrictEqual } from 'node:util';
import { ifReadable, type UnitFacts } from '../../contracts/inspection/node-facts.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { code } from '../sightings/sighting.ts';
import type { CheckContext, CheckResult, CheckType } from './check.ts';

type Program = CheckSpecs['loaded']['by'];

async function unitOn(node: string, program: Program, { cluster }: CheckContext): Promise<UnitFacts | undefined> {
  return ifReadable(await cluster.capability('nodeFacts')?.setup(node))?.[program];
}

/** Settings are compared, so a comment or another layout needs no restart. */
function unloadedPart({ files, hasChangedFlags }: UnitFacts): string | undefined {
  const file = files.find(({ onDisk = {}, loaded }) => !isDeepStrictEqual(onDisk, loaded));
  if (file) return code(file.path);
  return hasChangedFlags ? 'its flags' : undefined;
}

/** What a check has read in a program's files is also in effect. */
export async function hasLoadedItsFiles(node: string, program: Program, context: CheckContext): Promise<CheckResult> {
  const failed = (symptom: string, sentence: string): CheckResult => ({
    passed: false,
    hasNothingToJudge: true,
    expected: `the ${program} runs with what its files say`,
    observed: sentence.replaceAll('`', ''),
    seen: { symptom, detail: sentence },
  });
  const unit = await unitOn(node, program, context);
  const subject = `The ${program} on ${code(node)}`;
  if (unit?.activity !== 'running')
    return failed('The program that reads this setting is not running.', `${subject} is not running.`);
  const part = unloadedPart(unit);
  if (!part) return { passed: true, expected: '', observed: '' };
  const reason = 'It reads its settings only when it starts.';
  return failed(
    `The running program has not loaded the latest change to its settings. ${reason}`,
    `${subject} has not loaded the latest change to ${part}. ${reason}`,
  );
}

/** A setting is in effect. Its file cannot show that, because the program reads it only when it starts. */
export const loaded: CheckType<'loaded'> = {
  kind: 'loaded',
  async run({ node, by, setting, is }, context) {
    const file = (await unitOn(node, by, context))?.files.find(({ role }) => role === 'config');
    const value = ifReadable(file?.loaded)?.[setting];
    const seen = {
      symptom: 'The running program has not loaded that value.',
      ...(value && { detail: `The ${by} on ${code(node)} runs with ${code(`${setting}: ${value}`)}.` }),
    };
    return {
      passed: value === is,
      seen,
      expected: `${setting} is ${is}`,
      observed: value ?? 'no such setting is loaded',
    };
  },
};
