import { stripVTControlCharacters } from 'node:util';
import { trimBlanks } from '../../base/text/trim-blanks.ts';
import type { CommandHelp, FinishedCommand } from '../../contracts/explain/command-help.ts';
import { Command } from './command/command.ts';
import { PIPELINE_STEP, stoppedStep } from './command/pipeline.ts';
import { ANY_ERROR } from './command/shells.ts';
import { parseCommandLine, type SimpleCommand } from './command/words.ts';
import { deletionNotice } from './deletions.ts';
import { withEffect } from './effect.ts';
import { quoteCommands } from './quote-commands.ts';
import { failedApiRequest } from './record/api-request.ts';
import type { Run } from './record/evidence.ts';
import { failedPodRequest } from './record/pod-request.ts';
import { SESSION } from './rules/access.ts';
import { AFTER_INTERRUPT, OTHERWISE, REFUSALS, WHILE_RUNNING } from './rules/index.ts';
import { LEFT_PLACEHOLDER } from './rules/placeholder.ts';
import { apply, isAbout, type Rules } from './rules/rule.ts';
import { SYMPTOMS } from './rules/requests.ts';
import type { Problem } from './search/problem.ts';
import { correct } from './search/search.ts';
import { isAboutCluster, validate } from './search/validate.ts';
import { keepingStepNames } from './step-names.ts';
import type { Surroundings } from './surroundings.ts';

/** Ctrl+C */
const INTERRUPTED = 130;
/** The errors in such an output are about a container's or a node's files and programs, not the learner's. */
const FROM_ELSEWHERE = /^command terminated with exit code|^\w+@[\w.-]+:\S*[#$] /m;
/** kubectl and helm answer some mistakes like this, and succeed. */
const NON_ANSWER = /^No resources found|^Available Commands:/m;
const REFUSAL = /error|invalid|not found|resource type|already exists|^lab: /im;
/** A line of operators alone has no words, but the shell still complains about it. */
const NO_WORDS = { words: [{ text: '', raw: '', start: 0, end: 0 }], others: [] };

const FROM_RECORD = { 'recorded-api-request': failedApiRequest, 'recorded-pod-request': failedPodRequest };

/** Looks for a placeholder. Then asks the record, the named rules, then the validator, then the general rules. `surroundings` is called only when needed. */
export async function explainFailure(
  finished: FinishedCommand,
  surroundings: () => Promise<Surroundings>,
): Promise<CommandHelp | undefined> {
  const { exitCode, isRunning } = finished;
  const line = trimBlanks(finished.commandLine);
  const output = stripVTControlCharacters(finished.output).replaceAll('\r\n', '\n');
  // Without an exit status, the errors in a log must not be taken for the command's own.
  const isLog =
    /^(kubectl logs|journalctl|crictl logs|cat) /.test(line) && !ANY_ERROR.test(output.split('\n', 2).join('\n'));
  const hasSucceeded = exitCode === 0 || (exitCode === undefined && !!finished.node && isLog);
  // kubectl catches Ctrl+C in a wait, and exits with 1.
  const isInterrupted = exitCode === INTERRUPTED || (!hasSucceeded && /\^C\s*$/.test(output));
  let loaded: Promise<Command[]> | undefined;
  const commands = () => (loaded ??= surroundings().then((around) => suspects(line, output, around)));

  async function byRecord(): Promise<[Command, CommandHelp] | undefined> {
    // A pipe hides the exit status of a request.
    const isFine =
      hasSucceeded && !(line.includes(' -- ') && Object.values(SYMPTOMS).some((sign) => sign.test(output)));
    if (isFine || (!isRunning && SESSION.test(line) && /[#$] /.test(output))) return undefined;
    const run: Run = { isTimed: finished.startedAt !== undefined, isRunning: !!isRunning, hasSucceeded };
    for (const [id, find] of Object.entries(FROM_RECORD))
      for (const command of await commands()) {
        const advice = await find(command, run);
        if (!advice) continue;
        const help = typeof advice === 'string' ? { explanation: advice } : advice;
        // No step asks for a command that hangs on a refusal.
        const isStuck = (isRunning || isInterrupted) && help.topic === 'forbidden';
        return [
          command,
          { ...help, reasons: [id], mayBeIntended: !isStuck, fix: isRunning && !isStuck ? undefined : help.fix },
        ];
      }
    return undefined;
  }

  async function byRules(rules: Rules): Promise<[Command, CommandHelp] | undefined> {
    for (const [id, rule] of Object.entries(rules)) {
      const isLocalOnly = rule.program !== 'kubectl' && !rule.holdsAnywhere;
      if ((hasSucceeded && !rule.explainsSuccess) || (isLocalOnly && FROM_ELSEWHERE.test(output))) continue;
      if (!rule.when.test(output) || rule.typed?.test(line) === false) continue;
      for (const command of await commands()) {
        const help = isAbout(rule, command) && (await apply(rule, command));
        if (help) return [command, checked({ ...help, reasons: [id, ...(help.reasons ?? [])] }, command.around)];
      }
    }
    return undefined;
  }

  async function byValidator(): Promise<[Command, CommandHelp] | undefined> {
    const isRefused = NON_ANSWER.test(output) || (!hasSucceeded && REFUSAL.test(output));
    if (!isRefused || FROM_ELSEWHERE.test(output)) return undefined;
    for (const command of await commands()) {
      const problems = validate(command).filter((problem) => isConfirmed(problem, output));
      if (problems.length > 0) return [command, correct(command, problems)];
    }
    return undefined;
  }

  async function byText(): Promise<[Command, CommandHelp] | undefined> {
    if (isRunning) return byRules(WHILE_RUNNING);
    if (isInterrupted) return byRules(AFTER_INTERRUPT);
    return (await byRules(REFUSALS)) ?? (await byValidator()) ?? (await byRules(OTHERWISE));
  }

  const ofPipeline = !hasSucceeded && PIPELINE_STEP.test(output) && (await explainPipeline(finished, await commands()));
  if (ofPipeline) return ofPipeline;
  const found = (!isRunning && (await byRules(LEFT_PLACEHOLDER))) || ((await byRecord()) ?? (await byText()));
  if (!found) return undefined;
  const [command, advice] = found;
  const help = keepingStepNames(command, advice);
  const explanation = quoteCommands((isRunning ? '' : deletionNotice(command)) + help.explanation);
  const cause = command.around.mayDiagnose ? help.cause : undefined;
  const isUseless = help.fix === line || (!!command.around.node && help.fix?.startsWith('lab '));
  return withEffect({ ...help, explanation, cause, fix: isUseless ? undefined : help.fix }, command);
}

async function explainPipeline(
  finished: FinishedCommand,
  commands: readonly Command[],
): Promise<CommandHelp | undefined> {
  const step = commands.map(stoppedStep).findLast(Boolean);
  if (!step) return undefined;
  const { line, output, around } = step.command;
  const help = await explainFailure({ ...finished, commandLine: line, output }, () => Promise.resolve(around));
  if (!help) return undefined;
  return {
    ...help,
    explanation: `The pipeline stopped at "${step.typed}". ${help.explanation}`,
    // A change belongs in the pipeline's file.
    ...(help.effect !== 'read' && { fix: undefined, effect: undefined }),
    // A step that asks for a failed release does not ask for a missing permission.
    mayBeIntended: help.mayBeIntended && help.topic !== 'forbidden',
  };
}

/** The cluster may have changed since the command ran, not least through the command itself. */
function isConfirmed(problem: Problem, output: string): boolean {
  if (problem.type === 'name-taken') return /already exists|still in use/.test(output);
  return (
    !isAboutCluster(problem) ||
    /not found|does not exist|no deployed|name is invalid|not valid for pod|unable to find|^No resources found in/im.test(
      output,
    )
  );
}

/** A rule's fix may have a further mistake. Only its first command is judged, which may change what later ones find. */
function checked(help: CommandHelp, around: Surroundings): CommandHelp {
  const [first] = parseCommandLine(help.fix ?? '');
  const fix = first && new Command(help.fix!, first, around);
  const problems = fix ? validate(fix) : [];
  if (!fix || problems.length === 0) return help;
  const next = correct(fix, problems);
  return {
    ...help,
    explanation: `${help.explanation} ${next.explanation}`,
    fix: next.fix,
    reasons: [...help.reasons!, ...next.reasons!],
  };
}

/** `timeout 5 kubectl …` and `do kubectl …` fail as kubectl does. */
function withoutPrefix(simple: SimpleCommand): SimpleCommand {
  const { words } = simple;
  const start = words.findIndex(({ text }) => /^(kubectl|k|helm|lab)$/.test(text));
  return start > 0 && /^(timeout|time|do|then)$/.test(words[0]!.text)
    ? { ...simple, words: words.slice(start) }
    : simple;
}

/** The commands of a line, those first whose words the error repeats. */
function suspects(line: string, output: string, around: Surroundings): Command[] {
  const errors = output.match(/^.*\b(error|not found|invalid)\b.*$/gim)?.join('\n') ?? '';
  // A quoted name says more than a word such as "pod", which most errors have.
  const weightOf = (text: string): number =>
    errors.includes(`"${text}"`) ? 3 : Number(text.length > 1 && errors.includes(text));
  const mentions = ({ words }: Command): number => words.reduce((sum, { text }) => sum + weightOf(text), 0);
  const parsed = parseCommandLine(line);
  const commands = (parsed.length > 0 ? parsed : [NO_WORDS]).map(
    (simple) => new Command(line, withoutPrefix(simple), around, output),
  );
  return commands.toSorted((a, b) => mentions(b) - mentions(a));
}
