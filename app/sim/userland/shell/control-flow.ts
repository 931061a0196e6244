// The commands that choose or repeat others. Each notes in its frame which part runs, so that it can be entered there again.
import { ControlFlow } from './builtins.ts';
import { expandPattern, expandText } from './expansion.ts';
import { globExpression } from './glob.ts';
import type { Shell } from './interpreter.ts';
import type { Command } from './parser.ts';
import type { Frame } from './position.ts';

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>;

/** The phases of one round of a `while`. */
const ROUND = { waiting: 0, test: 1, body: 2, step: 3 };

export async function runIf(shell: Shell, { branches, otherwise }: Of<'if'>, frame: Frame): Promise<number> {
  for (; frame.at < branches.length; frame.at++) {
    const { test, body } = branches[frame.at]!;
    frame.isInBody ||= (await shell.runTested(test)) === 0;
    if (frame.isInBody) return shell.run(body);
  }
  return otherwise ? shell.run(otherwise) : (shell.status = 0);
}

export async function runWhile(shell: Shell, { test, body, until, step }: Of<'while'>, frame: Frame): Promise<number> {
  for (; ; frame.at = ROUND.waiting) {
    if (frame.at === ROUND.waiting) {
      await shell.tick();
      frame.at = ROUND.test;
    }
    if (frame.at === ROUND.test) {
      if (((await shell.runTested(test)) === 0) === until) return (shell.status = frame.status ?? 0);
      frame.at = ROUND.body;
    }
    if (frame.at === ROUND.body) {
      if (await breaks(shell, body)) return (shell.status = 0);
      frame.status = shell.status;
      frame.at = ROUND.step;
    }
    if (step) await shell.run(step);
  }
}

export async function runFor(shell: Shell, { name, words, body }: Of<'for'>, frame: Frame): Promise<number> {
  if (!frame.words) {
    frame.words = await shell.expandAll(words);
    shell.status = 0;
  }
  for (; frame.at < frame.words.length; frame.at++) {
    if (!frame.isInBody) {
      await shell.tick();
      shell.variables.set(name, frame.words[frame.at]!);
      frame.isInBody = true;
    }
    if (await breaks(shell, body)) break;
    frame.isInBody = false;
  }
  return shell.status;
}

export async function runCase(shell: Shell, { word, arms }: Of<'case'>, frame: Frame): Promise<number> {
  const [value = ''] = (frame.words ??= [await shell.guarded(() => expandText(word, shell.context()))]);
  for (; frame.at < arms.length; frame.at++) {
    const { patterns, body, terminator } = arms[frame.at]!;
    for (const pattern of patterns)
      frame.isInBody ||= globExpression(await expandPattern(pattern, shell.context()), shell.patternFlags).test(value);
    shell.position.endExpansion();
    if (!frame.isInBody) continue;
    frame.status = body.type === 'list' && body.items.length === 0 ? 0 : await shell.run(body);
    if (terminator === ';;') break;
    frame.isInBody = terminator === ';&';
  }
  return (shell.status = frame.status ?? 0);
}

/** Runs a loop's body. @returns whether the loop ends */
async function breaks(shell: Shell, body: Command): Promise<boolean> {
  if (shell.interrupt.isPending) throw new ControlFlow('return', 130);
  shell.loops++;
  try {
    await shell.run(body);
    return false;
  } catch (error) {
    if (!(error instanceof ControlFlow) || error.kind === 'return') throw error;
    if (--error.levels > 0) throw error;
    shell.status = 0;
    return error.kind === 'break';
  } finally {
    shell.loops--;
  }
}
