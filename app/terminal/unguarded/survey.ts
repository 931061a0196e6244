import type { UnguardedPrompt } from '../../contracts/ipc/index.ts';
import type { RunningServer } from '../multiplexers.ts';
import { withDescendants, type Process } from './processes.ts';
import { promptProgram, type PromptProgram } from './prompt-programs.ts';
import type { GuardReport } from './reports.ts';

export interface SurveyInput {
  /** The terminal's first process. */
  readonly pid: number;
  readonly processes: readonly Process[];
  /** The workspace's tmux and screen. */
  readonly servers: readonly RunningServer[];
  readonly reportOf: (process: Process) => GuardReport | undefined;
  /** Text stands before the cursor, as behind a prompt. */
  readonly isCursorBehindText: boolean;
}

/** A process that leads to a prompt, and from which the guard has not reported. */
export interface Suspect extends UnguardedPrompt {
  readonly pid: number;
  /** False while it reads its start-up files or runs a command. */
  readonly isWaiting: boolean;
}

export interface Survey {
  readonly suspects: readonly Suspect[];
  /** The reports of the shells in tmux and screen, if the terminal shows those. */
  readonly panes: readonly GuardReport[];
}

/** Looks at all that can show a prompt in one terminal. */
export function survey(input: SurveyInput): Survey {
  const { processes, servers, reportOf } = input;
  const own = withDescendants([input.pid], processes);
  const client = own.find((process) => hasKeyboard(process) && kindOf(process) === 'multiplexer');
  const within = client && promptProgram(client.words)?.name;
  const serverPids = servers.filter(({ name }) => name === within).map(({ pid }) => pid);
  const inPanes = withDescendants(serverPids, processes);
  const suspects = [...new Set([...own, ...inPanes])].flatMap((process): Suspect[] => {
    const program = promptProgram(process.words);
    if (!program || !isSuspect(process, program, input)) return [];
    const place = inPanes.includes(process) ? { within } : {};
    return [{ pid: process.pid, program: program.name, ...place, isWaiting: isWaiting(process, input) }];
  });
  return { suspects, panes: inPanes.flatMap((process) => reportOf(process) ?? []) };
}

const kindOf = ({ words }: Process): PromptProgram['kind'] | undefined => promptProgram(words)?.kind;

/** Only the first command of a pipeline counts, so neither does `cat script | sh`, nor the ssh that git starts. */
const hasKeyboard = ({ pid, group, state }: Process): boolean => pid === group && state.includes('+');

function isSuspect(process: Process, { name, kind }: PromptProgram, input: SurveyInput): boolean {
  const { processes, servers, reportOf } = input;
  if (process.state.startsWith('T')) return false;
  if (kind === 'elsewhere') return hasKeyboard(process);
  if (kind === 'multiplexer') {
    const hasOwnServer = servers.some((server) => server.name === name) && !namesSocket(name, process.words);
    return hasKeyboard(process) && !hasOwnServer;
  }
  // A prompt's background worker, such as zsh-async's, is a copy of a guarded shell on a terminal of its own.
  if (process.state.includes('s') && processes.some((one) => one.pid === process.parent && reportOf(one))) return false;
  // A guarded shell that was started from this one has the prompt now.
  return !withDescendants([process.pid], processes).some(reportOf);
}

function namesSocket(name: string, [, ...args]: readonly string[]): boolean {
  const commandAt = args.findIndex((word) => /^[a-z][a-z-]*$/.test(word));
  const flags = commandAt < 0 ? args : args.slice(0, commandAt);
  return name === 'tmux' && flags.some((word) => /^-[a-zA-Z2]*S/.test(word));
}

/** A start-up file's commands run in the shell's own group, and so does one that it left in the background. */
function isWaiting(process: Process, { processes, isCursorBehindText }: SurveyInput): boolean {
  if (!hasKeyboard(process) || !/^[SI]/.test(process.state)) return false;
  return isCursorBehindText || !processes.some(({ parent, group }) => parent === process.pid && group === parent);
}
