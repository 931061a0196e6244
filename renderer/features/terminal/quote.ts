import type { ShellName } from '../../../app/contracts/ipc/terminals.ts';
import { fishQuote, powerShellQuote, shellQuote } from '../../../app/shared/shell-quote.ts';

/** Makes any text one word of a command in that shell. */
export function quote(word: string, shell: ShellName | undefined): string {
  if (/^[\w./-]+$/.test(word)) return word;
  if (shell === 'pwsh' || shell === 'powershell') return powerShellQuote(word);
  if (shell === 'fish') return fishQuote(word);
  return shellQuote(word);
}
