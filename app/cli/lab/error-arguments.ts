import { buffer } from 'node:stream/consumers';
import { stripVTControlCharacters } from 'node:util';
import { decodeText } from '../../base/yaml/decode-text.ts';
import { shortenOutput } from '../../shared/shorten-output.ts';

/** Replaces `--command LINE` of `lab error` with all that only this process knows about the line. */
export async function errorArguments(argv: readonly string[]): Promise<string[]> {
  const at = argv.findIndex((word) => /^--command(=|$)/.test(word));
  const attached = argv[at]?.startsWith('--command=') ? argv[at].slice('--command='.length) : undefined;
  const line = attached ?? argv[at + 1];
  if (at < 0 || line === undefined) return [...argv];
  const output = process.stdin.isTTY ? '' : decodeText(await buffer(process.stdin));
  const finished = {
    commandLine: shortenOutput(line),
    output: shortenOutput(stripVTControlCharacters(output).replaceAll(/(?![\n\t])\p{Cc}/gu, '')),
    // Only cmd sets PROMPT. It quotes unlike the other shells, and has no messages of its own to be told by.
    shell: process.platform === 'win32' && process.env['PROMPT'] && !process.env['SHELL'] ? 'cmd' : undefined,
    cwd: process.cwd(),
    kubeconfig: process.env['KUBECONFIG'] || undefined,
  };
  return argv.toSpliced(at, attached === undefined ? 2 : 1, `--finished=${JSON.stringify(finished)}`);
}
