// Tells from a command's words whether it leads to a prompt at which kubectl can be typed.

/** `multiplexer`: its shells run below a server, and not below the command. */
export type PromptKind = 'shell' | 'elsewhere' | 'multiplexer';

export interface PromptProgram {
  readonly name: string;
  readonly kind: PromptKind;
}

const SHELLS = /^(?:(?:ba|z|a|da|k|mk|c|tc|ya|xon|o|y)?sh|fish|nu|elvish|pwsh|powershell|cmd|wsl)$/;
const MULTIPLEXERS = /^(?:tmux|screen|zellij)$/;
/** The word after one of these is no script. */
const SHELL_FLAGS_WITH_VALUE =
  /^(?:--rcfile|--init-file|--init-command|--distribution|[-+][oO]|-C|-d|-ExecutionPolicy)$/;
const RUNS_A_COMMAND = /^(?:-[a-z]*c|--command|-Command|-File|\/c)$/;
/** `ssh -N` only forwards ports. */
const ONLY_FORWARDS = /^-[A-Za-z]*N/;
const ASKS_FOR_TERMINAL = /^(?:-i?ti?|--tty)$/;

/** A login shell's name starts with a dash. */
export const programName = (word = ''): string => word.replace(/^.*[\\/]/, '').replace(/^-|\.exe$/gi, '');

/** Undefined for anything else, such as an editor, a script or `kubectl exec`. */
export function promptProgram([first, ...args]: readonly string[]): PromptProgram | undefined {
  const name = programName(first);
  if (SHELLS.test(name)) return isInteractive(args) ? { name, kind: 'shell' } : undefined;
  if (MULTIPLEXERS.test(name)) return { name, kind: 'multiplexer' };
  return leadsElsewhere(name, args) ? { name, kind: 'elsewhere' } : undefined;
}

function isInteractive(args: readonly string[]): boolean {
  if (args.some((word) => RUNS_A_COMMAND.test(word))) return false;
  const isScript = (word: string, at: number): boolean =>
    !/^[-+]/.test(word) && !SHELL_FLAGS_WITH_VALUE.test(args[at - 1] ?? '');
  return args.includes('-i') || !args.some(isScript);
}

function leadsElsewhere(name: string, args: readonly string[]): boolean {
  if (name === 'ssh' || name === 'mosh-client') return !args.some((word) => ONLY_FORWARDS.test(word));
  return (name === 'docker' || name === 'podman') && args.some((word) => ASKS_FOR_TERMINAL.test(word));
}
