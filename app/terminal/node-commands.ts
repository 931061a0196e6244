/** A command in a node's shell. That shell sends no marks, so it is read from the screen, and has no exit status. */
export interface NodeCommand {
  readonly node: string;
  readonly commandLine: string;
  readonly output: string;
  readonly isRunning: boolean;
}

export const OPENS_NODE_SHELL = /^(?:lab shell|ssh) /;
/** `root@worker-1:~# ` and what is typed after it. */
const PROMPT = /^\w+@([\w.-]+):\S*[#$](?: (.*))?$/;

/** The command that runs or has just ended. None while the next one is being typed. */
export function latestNodeCommand(screenText: string): NodeCommand | undefined {
  const lines = screenText.split('\n');
  const lastPrompt = PROMPT.exec(lines.at(-1)!);
  if (lastPrompt?.[2]) return undefined;
  if (lastPrompt) lines.pop();
  const at = lines.findLastIndex((line) => PROMPT.test(line));
  const [, node, typed] = PROMPT.exec(lines[at] ?? '') ?? [];
  if (!node || !typed?.trim()) return undefined;
  return { node, commandLine: typed.trim(), output: lines.slice(at + 1).join('\n'), isRunning: !lastPrompt };
}
