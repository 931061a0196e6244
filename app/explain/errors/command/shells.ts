import type { ShellDialect } from '../../../contracts/explain/command-help.ts';
import { shellWord } from '../../../shared/kubectl.ts';
import { fishQuote, powerShellQuote } from '../../../shared/shell-quote.ts';

/** An error of kubectl, helm, lab or a shell, whatever it says. */
export const ANY_ERROR =
  /^(?:error\b|Error\b|The .* is invalid|Unable to connect|(?:\S*\/|-)?(?:bash|zsh|fish|sh|lab): |\S+ ?: .*(?:not found|not recognized|No such file))|ParserError|is not recognized as an internal/m;

/** Of bash, zsh, fish, dash, Ubuntu's handler, PowerShell and cmd. The group is the program. */
export const NO_SUCH_PROGRAM =
  /command not found: (\S+)|(\S+): (?:command )?not found$|Unknown command: '?([^\s']+)|Command '(\S+)' not found|'(.+?)' is not recognized/m;

const SIGNATURES: readonly (readonly [ShellDialect, RegExp])[] = [
  ['zsh', /^zsh: /m],
  ['fish', /^fish: /m],
  ['powershell', /ParserError|The term '.+' is not recognized/],
  ['cmd', /is not recognized as an internal/],
];

/** For a command that was reported without its shell. */
export const shellOf = (output: string): ShellDialect =>
  SIGNATURES.find(([, sign]) => sign.test(output))?.[0] ?? 'bash';

export function quoted(text: string, shell: ShellDialect): string {
  const plain = text.replaceAll(/\p{Cc}/gu, '?');
  if (shellWord(text) === text) return text;
  if (shell === 'powershell') return powerShellQuote(plain);
  if (shell === 'fish') return fishQuote(plain);
  // For cmd, \" ends the quotes, and % expands even within them. So these characters cannot be offered safely.
  if (shell === 'cmd')
    return `"${plain.replaceAll(plain.includes('"') ? /[%&|<>^]/g : /%/g, '?').replaceAll('"', '\\"')}"`;
  return shellWord(text);
}

export function assignment(name: string, value: string, isExported: boolean, shell: ShellDialect): string {
  if (shell === 'fish') return `set ${isExported ? '-x ' : ''}${name} ${value}`;
  if (shell === 'cmd') return `set ${name}=${value}`;
  if (shell === 'powershell')
    return `$${isExported ? 'env:' : ''}${name} = ${/^['"]/.test(value) ? value : `"${value}"`}`;
  return `${isExported ? 'export ' : ''}${name}=${value}`;
}

const pairs = (text: string): Map<string, string> =>
  new Map(text.split(/,\s*/).map((pair) => pair.split('=') as [string, string]));

/** Commands of cmd and PowerShell, in lowercase, and their counterparts on Linux and macOS. */
const FROM_WINDOWS = pairs(`dir=ls, get-childitem=ls, del=rm, copy=cp, move=mv, ren=mv, md=mkdir, cls=clear, type=cat,
  get-content=cat, findstr=grep, select-string=grep, where=which, tasklist=ps, ipconfig=ip addr, cmd=sh, powershell=sh`);
const TO_POWERSHELL = pairs(`grep=Select-String, head=Select-Object -First 10, tail=Select-Object -Last 10,
  wc=Measure-Object -Line, which=Get-Command, touch=New-Item, less=more`);
const TO_CMD = pairs('grep=findstr, ls=dir, cat=type, clear=cls, which=where, cp=copy, mv=move, less=more');

/** What this shell has in the place of another system's program. */
export function counterpart(program: string, shell: ShellDialect): string | undefined {
  const table = shell === 'powershell' ? TO_POWERSHELL : shell === 'cmd' ? TO_CMD : FROM_WINDOWS;
  return table.get(program.toLowerCase().replace(/\.exe$/, ''));
}
