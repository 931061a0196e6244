import { confirm } from '../../ui/confirm.svelte.ts';
import type { TerminalModel } from './terminals.svelte.ts';

/** Asks before these terminals are ended, if one of them may hold an editor with unsaved text. */
export async function confirmEnding(terminals: readonly TerminalModel[]): Promise<boolean> {
  const busy = terminals.find(
    ({ status, exitCode }) => status.isFullScreen && status.phase !== 'prompt' && exitCode === undefined,
  );
  if (!busy) return true;
  return confirm({
    title: `End the program in ${busy.title}?`,
    message: 'A full-screen program, such as vim, is still open there. Text that it has not saved will be lost.',
    action: 'End the program',
    danger: true,
  });
}
