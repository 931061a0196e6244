import { CLEAR_INPUT_KEY, type ShellStatus } from '../../../app/contracts/ipc/terminals.ts';
import { LOCAL, type Machine } from '../../../app/contracts/lab/machine.ts';

export interface PendingInput {
  /** A function is called at the prompt, when the shell and its folder are known, with the line that it replaces. */
  readonly text: string | ((beforeCursor: string) => string);
  /** The node at whose prompt it is typed. By default, the learner's own shell. */
  readonly machine?: Machine;
  /** Press Enter too. */
  readonly run: boolean;
  /** For the rest of a block: true until the learner has entered the previous line. */
  readonly waitsForEnter?: boolean;
}

export interface PromptState extends Pick<ShellStatus, 'phase' | 'login' | 'isConstrained' | 'hasPlainInput'> {
  /** The cursor's line, with all the rows that it wraps over. */
  readonly line: string;
  /** Its part before the cursor, which leaves out what the shell only suggests. */
  readonly beforeCursor?: string;
  readonly isFullScreen: boolean;
  readonly hasBracketedPaste: boolean;
}

/** Ctrl+E, Ctrl+U: for shells without our integration. */
const CLEAR_LINE = '\x05\x15';
const END = '\x1b[F';
const BACKSPACE = '\x7f';
/** Of a local shell that sends no marks. A root shell's prompt ends with `#`, and busybox's begins with its folder. */
const PLAIN_PROMPT = /^(?![/~])[^#]{0,120}[$>%]( |$)/;
const EMPTY_PROMPT = /^[^#$]*[#$>%] ?$/;

/** A shell asks so for the next line of a here-document or a loop. */
const CONTINUATION_PROMPT = /^> ?$/;

function isAtPromptOf({ machine = LOCAL, waitsForEnter }: PendingInput, prompt: PromptState): boolean {
  const { phase, login, line, isFullScreen } = prompt;
  const isContinued = waitsForEnter === false && CONTINUATION_PROMPT.test(line);
  if (machine !== LOCAL) return login?.node === machine && (login.isAtPrompt || isContinued);
  if (login) return false;
  // While a command runs, a prompt is that of a container or of another computer.
  return phase === 'prompt' || (phase === 'starting' && !isFullScreen && PLAIN_PROMPT.test(line));
}

function keysThatClear({ phase, login, line, hasPlainInput }: PromptState): string {
  if (phase !== 'prompt') return CLEAR_LINE;
  // The prompt is counted too: a Backspace too many does nothing.
  return hasPlainInput && !login ? END + BACKSPACE.repeat(line.length) : CLEAR_INPUT_KEY;
}

/** The keys that type `input`, and what is left for later. Undefined while its machine shows no prompt. */
export function keysFor(input: PendingInput, prompt: PromptState): { keys: string; rest?: PendingInput } | undefined {
  const { waitsForEnter } = input;
  if (waitsForEnter || !isAtPromptOf(input, prompt)) return undefined;
  const isOurPrompt = prompt.phase === 'prompt';
  // Until the previous line has left the prompt, it may yet end the shell.
  if (waitsForEnter === false && !isOurPrompt && !EMPTY_PROMPT.test(prompt.line)) return undefined;
  // A constrained PowerShell has neither key for clearing its line, and would insert them.
  const canClear = !prompt.isConstrained || prompt.login !== undefined;
  if (!canClear && !EMPTY_PROMPT.test(prompt.line)) return undefined;
  const clear = canClear ? keysThatClear(prompt) : '';
  const text = typeof input.text === 'string' ? input.text : input.text(prompt.beforeCursor ?? '');
  const lines = text
    .trimEnd()
    .split(/\r?\n/)
    .map((line) => line.replaceAll(/\p{Cc}/gu, ' '));
  if (input.run) return { keys: `${clear}${lines.join('\r')}\r` };
  if (prompt.hasBracketedPaste) return { keys: `${clear}\x1b[200~${lines.join('\r')}\x1b[201~` };
  // Without bracketed paste a line break would run the line, so a block is typed one line at a time.
  const [first, ...later] = lines;
  const rest = later.length > 0 ? { ...input, text: later.join('\n'), waitsForEnter: true } : undefined;
  return { keys: `${clear}${first}`, rest };
}
