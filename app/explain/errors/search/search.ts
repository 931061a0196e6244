import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { Command } from '../command/command.ts';
import { describe, inFull } from './describe.ts';
import { OBJECT_EDITS } from './object-edits.ts';
import type { Problem } from './problem.ts';
import type { Proposal } from './proposal.ts';
import { validate } from './validate.ts';
import { WORD_EDITS } from './word-edits.ts';

/** Of equally cheap proposals, that of the earlier edit wins. */
export const EDITS = { ...OBJECT_EDITS, ...WORD_EDITS };

const USUAL_COST = 2;
/** Three usual edits. More would be a guess, and too long to read. */
const MAX_COST = 6;
const MAX_TRIES = 400;
/** Longer lines are scripts. */
const MAX_WORDS = 24;

interface Attempt {
  readonly command: Command;
  readonly problems: readonly Problem[];
  readonly steps: readonly (Proposal & { readonly id: string })[];
  readonly cost: number;
}

const stageOf = (problem: Problem | undefined): number =>
  ['unknown-flag', 'unknown-command'].indexOf(problem?.type ?? '');
/** A name that is taken shows that the command was understood. */
const isUnderstood = ({ problems }: Attempt): boolean => problems.every(({ type }) => type === 'name-taken');

/** The commands, one edit away, that no longer have the first problem. */
function improvements({ command, problems, steps, cost }: Attempt, seen: Set<string>): Attempt[] {
  const problem = problems[0]!;
  const isSame = ({ type, text }: Problem): boolean => type === problem.type && text === problem.text;
  const proposals = Object.entries(EDITS).flatMap(([id, edit]) =>
    edit(command, problem).map((one) => ({ ...one, id })),
  );
  return proposals.flatMap((step) => {
    const total = cost + (step.cost ?? USUAL_COST);
    const next =
      total <= MAX_COST &&
      !seen.has(`${total} ${step.line}`) &&
      Command.at(command.program.start, step.line, command.around);
    if (!next) return [];
    seen.add(`${total} ${step.line}`);
    const left = validate(next);
    if (left.some(isSame) || stageOf(left[0]) > stageOf(problem)) return [];
    return { command: next, problems: left, steps: [...steps, step], cost: total };
  });
}

/**
 * Edits propose commands, and the validator chooses the cheapest that has no problem. If there is none, only the
 * edits that are plain by themselves are made, and the problem that remains is described.
 */
export function correct(command: Command, problems: readonly Problem[]): CommandHelp {
  let best: Attempt = { command, problems, steps: [], cost: 0 };
  const open = command.words.length <= MAX_WORDS ? [best] : [];
  const seen = new Set<string>();
  for (let attempt = open.shift(); attempt; attempt = open.shift()) {
    const isPlain = attempt.steps.every(({ isPlain }) => isPlain);
    if (isUnderstood(attempt) || (isPlain && attempt.steps.length > best.steps.length)) best = attempt;
    if (isUnderstood(attempt)) break;
    if (seen.size < MAX_TRIES) open.push(...improvements(attempt, seen));
    open.sort((a, b) => a.cost - b.cost);
  }
  const [left] = best.problems;
  const remark = left && inFull(describe(best.command, left));
  const sentences = [...best.steps.map(({ why }) => why), remark?.explanation ?? []].flat();
  return {
    explanation: [...new Set(sentences)].join(' '),
    fix: remark ? remark.fix : best.command.line,
    topic: describe(command, problems[0]!).topic,
    reasons: [...best.steps.map(({ id }) => id), ...(left ? [left.type] : [])],
  };
}
