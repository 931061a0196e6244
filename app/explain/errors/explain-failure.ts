import { stripVTControlCharacters } from 'node:util';
import type { CommandHelp, FinishedCommand } from '../../contracts/explain/command-help.ts';
import { parseCommandLine } from './command-line.ts';
import { deletionNotice } from './deletions.ts';
import { withEffect } from './effect.ts';
import { Failure } from './failure.ts';
import { readInvocation, type Invocation } from './invocation.ts';
import { predictedError } from './predicted-error.ts';
import { quoteCommands } from './quote-commands.ts';
import { containerShell } from './rules/container-shell.ts';
import { RULES } from './rules/index.ts';
import { stillRunning } from './rules/still-running.ts';
import { keepingStepNames } from './step-names.ts';
import type { Surroundings } from './surroundings.ts';

/** Ctrl+C */
const INTERRUPTED = 130;
/** A program in a container failed. Its messages are about the container's files and programs, not the learner's. */
const CONTAINER_FAILED = /^command terminated with exit code/m;

const RUNNING_RULES = [...containerShell, ...stillRunning];
/** A flag without its value: such a command would fail as offered. */
const INCOMPLETE = /\s--[\w-]+=(\s|$)/;

/** More than this in one line would make the explanation too long to read. */
const MAX_FURTHER_MISTAKES = 2;

/**
 * Advice whose correction is not known to fail. A correction that has a further mistake is explained and corrected
 * in turn, or else left out. `surroundings` is called only if a rule fits the output.
 */
export async function explainFailure(
  command: FinishedCommand,
  surroundings: () => Promise<Surroundings>,
): Promise<CommandHelp | undefined> {
  let loaded: Promise<Surroundings> | undefined;
  const around = (): Promise<Surroundings> => (loaded ??= surroundings());
  const help = await checkedAdvice(command, around);
  if (!help) return undefined;
  const fix = INCOMPLETE.test(help.fix ?? '') ? undefined : help.fix;
  return withEffect(
    { ...help, explanation: quoteCommands(help.explanation), fix },
    command.commandLine,
    await around(),
  );
}

async function checkedAdvice(
  command: FinishedCommand,
  around: () => Promise<Surroundings>,
): Promise<CommandHelp | undefined> {
  let help = await firstAdvice(command, around);
  for (let further = 0; help?.fix; further++) {
    const output = errorOf(help.fix, await around());
    if (!output) break;
    const attempt = { ...command, commandLine: help.fix, output, exitCode: 1, isRunning: false };
    const next = further < MAX_FURTHER_MISTAKES ? await firstAdvice(attempt, around) : undefined;
    if (!next || help.explanation.includes(next.explanation)) return { ...help, fix: undefined };
    help = { ...help, explanation: `${help.explanation} ${next.explanation}`, fix: next.fix };
  }
  return help;
}

/** Only the first command of a line is judged, because it may change what the later ones find. */
function errorOf(line: string, around: Surroundings): string | undefined {
  const [first] = parseCommandLine(line);
  if (!first || first.others.some(({ raw }) => raw.startsWith('KUBECONFIG='))) return undefined;
  // The shell may expand a word into anything, a namespace flag included.
  if (/[$`]/.test(line)) return undefined;
  return predictedError(new Failure(line, '', readInvocation(first), around));
}

/** The advice of the first rule that is sure. */
async function firstAdvice(
  command: FinishedCommand,
  surroundings: () => Promise<Surroundings>,
): Promise<CommandHelp | undefined> {
  const line = command.commandLine.trim();
  const output = stripVTControlCharacters(command.output).replaceAll('\r\n', '\n');
  if (command.exitCode === INTERRUPTED) return undefined;
  const parsed = parseCommandLine(line);
  // A line of operators alone has no words, but the shell still complains about it.
  const commands = parsed.length > 0 ? parsed : [{ words: [{ text: '', raw: '', start: 0, end: 0 }], others: [] }];
  const calls = suspects(commands.map(readInvocation), output);
  for (const rule of command.isRunning ? RUNNING_RULES : RULES) {
    if (command.exitCode === 0 && !rule.explainsSuccess) continue;
    if (rule.program !== 'kubectl' && CONTAINER_FAILED.test(output)) continue;
    const match = rule.when.exec(output);
    if (!match || rule.typed?.test(line) === false) continue;
    for (const call of calls.filter(({ tool = 'shell' }) => (rule.program ?? tool) === tool)) {
      const around = await surroundings();
      const groups = match.slice(1).map((group) => group ?? '');
      const failure = new Failure(line, output, call, around);
      const advice = await rule.explain(failure, ...groups);
      if (!advice) continue;
      const help = keepingStepNames(failure, advice);
      return {
        topic: rule.topic,
        mayBeIntended: rule.mayBeIntended,
        ...help,
        explanation: (command.isRunning ? '' : deletionNotice(failure)) + help.explanation,
        fix: help.fix === line ? undefined : help.fix,
      };
    }
  }
  return undefined;
}

/** The commands of a line, those first whose words the error repeats. */
function suspects(calls: readonly Invocation[], output: string): Invocation[] {
  const errors = output.match(/^.*\b(error|not found|invalid)\b.*$/gim)?.join('\n') ?? '';
  const mentions = ({ words }: Invocation): number =>
    words.filter(({ text }) => text.length > 1 && errors.includes(text)).length;
  return calls.toSorted((a, b) => mentions(b) - mentions(a));
}
