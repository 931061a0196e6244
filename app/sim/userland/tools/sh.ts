import { ProcessExit, type Process, type Program } from '../../linux/processes/process.ts';
import { FileError } from '../../linux/filesystem/filesystem.ts';
import { parse, ShellSyntaxError, UnfinishedError, type Command } from '../shell/parser.ts';
import type { Typed } from '../../linux/processes/terminal.ts';
import { beforeScript, isLearnersFile } from '../../linux/processes/authorship.ts';
import { ControlFlow, SET_LETTERS, SET_NAMES } from '../shell/builtins.ts';
import { completions } from '../shell/completion.ts';
import { prompt, syntaxError, type Flavor } from '../shell/flavor.ts';
import { jobLine, refusesExit } from '../shell/foreground.ts';
import { Shell, type Script } from '../shell/interpreter.ts';
import { userName } from './accounts.ts';
import { isBusybox, readInputs, readLine } from './input.ts';
import { NotSimulatedError, reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import { LineHistory } from '../../linux/processes/line-history.ts';
import { expandHistory, HistoryError } from '../shell/bash/history.ts';
import { notSimulatedOption } from './real-flags.ts';

function flavorOf(process: Process, name: string): Flavor {
  if (name === 'bash') return 'bash';
  return isBusybox(process) ? 'ash' : 'dash';
}

/** `sh -c SCRIPT [NAME ARGS…]`, `sh FILE`, or lines from standard input. */
const sh: Program = async (process) => {
  const args = [...process.argv.slice(1)];
  const called = process.argv[0]!.split('/').pop()!.replace(/^-/, '');
  const shell = new Shell(process, flavorOf(process, called), process.argv[0]!);
  if (shell.flavor !== 'dash') {
    shell.variables.set('SHLVL', String(Number(process.env['SHLVL'] ?? 0) + 1));
    shell.variables.mark('SHLVL', { exported: true });
  }
  const letters = readOptions(shell, args);
  if (letters.has('n') && letters.has('c')) throw notSimulatedOption(process, '-n with -c');
  if (letters.has('n')) return checkSyntax(shell, args);
  if (letters.has('c')) return command(process, shell, args);
  if (args[0] !== undefined && !letters.has('s')) return file(shell, args);
  shell.parameters = args;
  // In `… | sh` at a prompt, only the output is the terminal.
  const isPiped = process.parent?.terminal !== undefined && process.stdin !== process.parent.stdin;
  return runShell(shell, { type: (process.tty && !isPiped) || letters.has('i') ? 'prompt' : 'input' });
};

/** The life of a process's shell, from its beginning or from its restored position. */
export function runShell(shell: Shell, script: Script): Promise<number> {
  shell.script = script;
  shell.process.progress.shell = shell;
  switch (script.type) {
    case 'argument':
      return fromArgument(shell, script.text);
    case 'file':
      return shell.runToEnd(() => shell.runScript(script.text));
    case 'input':
      return shell.runToEnd(() => fromInput(shell));
    case 'prompt':
      return interactive(shell.process, shell);
    case 'job':
      return shell.runJob(script.command);
  }
}

/** Takes the options off `args`, and applies those of `set`. @returns the other letters */
function readOptions(shell: Shell, args: string[]): Set<string> {
  const letters = new Set<string>();
  while (/^[-+]/.test(args[0] ?? '')) {
    const word = args.shift()!;
    if (word === '--' || word === '-') break;
    if (/^--(login|norc|noprofile|posix)$/.test(word)) continue;
    if (word.startsWith('--')) throw notSimulatedOption(shell.process, word);
    for (const letter of word.slice(1)) {
      const name = letter === 'o' ? (args.shift() ?? '') : undefined;
      const option = name === undefined ? SET_LETTERS[letter] : SET_NAMES[name];
      if (option) shell.options[option] = word.startsWith('-');
      // Profiles are empty, and -E passes on only a trap that says it is not simulated.
      else if ('cinslE'.includes(letter)) letters.add(letter);
      else throw notSimulatedOption(shell.process, `-${letter} ${name ?? ''}`.trim());
    }
  }
  return letters;
}

/** `sh -n FILE` runs nothing. */
async function checkSyntax(shell: Shell, args: readonly string[]): Promise<number> {
  const { texts, failed } = await readInputs(shell.process, args.slice(0, 1));
  const problem = texts.map(({ text }) => syntaxProblem(text, shell.flavor)).find(Boolean);
  if (!(problem instanceof ShellSyntaxError)) return failed ? 127 : 0;
  shell.complain(syntaxError(shell.flavor, shell.place, problem.message, problem.line));
  return 2;
}

async function command(process: Process, shell: Shell, args: readonly string[]): Promise<number> {
  const [script, zero, ...parameters] = args;
  if (script === undefined) {
    process.error(
      shell.flavor === 'dash'
        ? `${shell.name}: 0: -c requires an argument\n`
        : `${shell.name}: -c requires an argument\n`,
    );
    return 2;
  }
  if (zero !== undefined) shell.name = zero;
  shell.parameters = parameters;
  return runShell(shell, { type: 'argument', text: script });
}

function fromArgument(shell: Shell, script: string): Promise<number> {
  let parsed: Command | undefined;
  try {
    parsed = parse(script, shell.flavor);
  } catch {
    // Words for a script that cannot be read come from the shell itself.
  }
  return shell.runToEnd(() => (parsed ? shell.runLast(parsed) : shell.runScript(script)));
}

async function file(shell: Shell, args: readonly string[]): Promise<number> {
  const [name = '', ...parameters] = args;
  shell.parameters = parameters;
  try {
    const text = shell.process.world.files.readText(shell.resolve(name));
    beforeScript(shell.process, shell.resolve(name), text);
    shell.name = name;
    shell.frames.push({ name: 'main', source: name });
    return await runShell(shell, { type: 'file', text: text.replace(/^#![^\n]*/, '') });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    shell.complain(
      shell.flavor === 'dash'
        ? `${shell.name}: 0: cannot open ${name}: ${error.message.replace(' or directory', '')}`
        : shell.flavor === 'bash'
          ? `${shell.name}: ${name}: ${error.message}`
          : `${shell.name}: can't open '${name}': ${error.message}`,
    );
    return shell.flavor === 'bash' ? 127 : 2;
  }
}

/** Reads as much as makes a whole command, runs it, and reads on. */
async function fromInput(shell: Shell): Promise<number> {
  const frame = shell.position.current;
  for (;;) {
    if (!frame.isInBody) {
      const line = await readLine(shell.input);
      if (line === undefined && !frame.text) return shell.status;
      if (line !== undefined) {
        frame.text = `${frame.text ?? ''}${line}\n`;
        shell.process.world.noteProgress?.();
      }
      frame.isInBody = line === undefined || isWhole(frame.text!, shell.flavor);
      await shell.process.compute(0.02);
      if (!frame.isInBody) continue;
    }
    await shell.runScript(frame.text!);
    shell.line += frame.text!.split('\n').length - 1;
    frame.text = undefined;
    frame.isInBody = false;
  }
}

function isWhole(text: string, flavor: Flavor): boolean {
  if (/\\\n$/.test(text)) return false;
  const problem = syntaxProblem(text, flavor);
  if (problem) return !(problem instanceof UnfinishedError);
  // Only an open here-document takes a stray parenthesis without complaint.
  return !text.includes('<<') || syntaxProblem(`${text}\n)\n`, flavor) !== undefined;
}

function syntaxProblem(text: string, flavor: Flavor): unknown {
  try {
    parse(text, flavor);
    return undefined;
  } catch (error) {
    return error;
  }
}

/** A prompt, a line, its output. `exit` and ^D end it, ^C does not. */
async function interactive(process: Process, shell: Shell): Promise<number> {
  shell.interactive = true;
  const { world } = process;
  const write = (text: string): void => void shell.errors.write(new TextEncoder().encode(text));
  const first = (): string =>
    prompt(shell.flavor, {
      user: userName(world.files, world.user.uid) ?? 'I have no name!',
      host: world.hostname,
      cwd: shell.cwd,
      home: shell.variables.get('HOME') ?? '/',
      isRoot: world.user.uid === 0,
    });
  process.onSignal('SIGINT', () => (shell.interrupt.isPending = true));
  for (const signal of ['SIGTERM', 'SIGTSTP'] as const) process.ignoreSignal(signal);
  const history = (shell.history = historyOf(process));
  let pending = '';
  const ask = async (): Promise<Typed> => {
    const text = pending === '' ? first() : '> ';
    if (process.terminal) return process.terminal.readLine(text, (before) => completions(shell, before), history);
    write(text);
    const line = await readLine(shell.input);
    return line === undefined ? undefined : { line };
  };
  return shell.runToEnd(async () => {
    const startupFile = `${shell.variables.get('HOME') ?? ''}/.bashrc`;
    const frame = shell.position.current;
    const runLines = async (text: string): Promise<void> => {
      await guarded(shell, (frame.text = text));
      frame.text = undefined;
    };
    if (frame.text !== undefined) await runLines(frame.text);
    else if (shell.flavor === 'bash' && isLearnersFile(process, startupFile))
      await runLines(world.files.readText(startupFile));
    for (;;) {
      for (const job of shell.jobs.filter((item) => item.process.ended)) {
        write(jobLine(shell, job));
        shell.jobs.splice(shell.jobs.indexOf(job), 1);
      }
      const typed = await ask();
      if (typed === undefined) {
        if (shell.flavor === 'bash') write('exit\n');
        if (process.terminal && refusesExit(shell)) continue;
        return shell.status;
      }
      if (typed === 'interrupt') {
        pending = '';
        shell.status = 130;
        continue;
      }
      const line = pending === '' ? withHistory(shell, history, typed.line) : typed.line;
      if (line === undefined) continue;
      pending += `${line}\n`;
      if (!isWhole(pending, shell.flavor)) continue;
      const script = pending;
      pending = '';
      if (process.terminal) history.add(script.slice(0, -1));
      shell.interrupt.isPending = false;
      const hadWarned = shell.hasWarnedOfJobs;
      const reportEnd = script.trim() ? process.login?.reportCommand?.(world.hostname, script) : undefined;
      try {
        await runLines(script);
      } finally {
        reportEnd?.();
      }
      if (hadWarned) shell.hasWarnedOfJobs = false;
      shell.line++;
    }
  });
}

/** The learner's logins to one host share their commands. */
function historyOf({ login, world }: Process): LineHistory {
  const entries = login?.histories?.get(world.hostname) ?? [];
  login?.histories?.set(world.hostname, entries);
  return new LineHistory(entries);
}

/** The line with `!!` and its like replaced, which bash then shows. Undefined: that failed, and it is dropped. */
function withHistory(shell: Shell, history: LineHistory, line: string): string | undefined {
  if (shell.flavor !== 'bash' || !shell.options.expandsHistory) return line;
  try {
    const expanded = expandHistory(line, history);
    if (expanded !== line) shell.complain(expanded);
    return expanded;
  } catch (error) {
    if (!(error instanceof HistoryError || error instanceof NotSimulatedError)) throw error;
    shell.complain(`${shell.prefix}${error.message}`);
    return undefined;
  }
}

/** Runs a line; what goes wrong ends the line, not the shell. */
async function guarded(shell: Shell, script: string): Promise<void> {
  try {
    await shell.runScript(script);
  } catch (error) {
    if (error instanceof ProcessExit || !(error instanceof Error)) throw error;
    if (error instanceof NotSimulatedError) reportNotSimulated(shell.process, error.notice);
    shell.status = 1;
    if (!(error instanceof ControlFlow)) shell.complain(`${shell.prefix}${error.message}`);
    else if (error.kind === 'return') shell.status = error.levels;
  }
}

export const shells: Readonly<Record<string, Program>> = { sh, ash: sh };
export const bash: Readonly<Record<string, Program>> = { bash: sh, dash: sh, rbash: sh };
