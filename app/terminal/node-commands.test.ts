import { expect, it } from 'vitest';
import type { NodeCommand } from './node-commands.ts';
import { Screen } from './screen.ts';

async function reportedFor(commandLine: string, ...chunks: string[]): Promise<NodeCommand[]> {
  const reported: NodeCommand[] = [];
  const listener = { onStatus() {}, onCommandStart() {}, onCommandEnd() {} };
  const screen = new Screen({ columns: 40, rows: 10 }, 'n', {
    ...listener,
    onNodeCommand: (one) => reported.push(one),
  });
  for (const chunk of [`\x1b]633;B;n\x07${commandLine}\r\n\x1b]633;C;n\x07`, ...chunks])
    await new Promise<void>((parsed) => screen.write(chunk, parsed));
  screen.dispose();
  return reported;
}

const PROMPT = 'root@worker-1:~# ';

it('reports a command as it was edited and wrapped, once', async () => {
  const typed = [PROMPT, 'crictk', '\b \bl ps --name a-name-that-wraps-the-line', '\r\n'];
  const command = { node: 'worker-1', commandLine: 'crictl ps --name a-name-that-wraps-the-line', output: 'no' };
  expect(await reportedFor('lab shell worker-1', ...typed, 'no\r\n', PROMPT, 'x', '\b \b', `\r\n${PROMPT}`)).toEqual([
    { ...command, isRunning: true },
    { ...command, isRunning: false },
  ]);
});

it('takes no other output for a session on a node', async () => {
  expect(await reportedFor('cat notes.txt', `${PROMPT}ls\r\nno\r\n${PROMPT}`)).toEqual([]);
});
