import { Terminal } from '@xterm/headless';
import { expect, test } from 'vitest';
import { LastOutput, NO_OUTPUT } from './last-output.ts';

async function shell() {
  const terminal = new Terminal({ cols: 20, rows: 6, scrollback: 50, allowProposedApi: true });
  const output = new LastOutput(terminal as never);
  const write = (text: string) => new Promise<void>((done) => terminal.write(text, done));
  await write('$ ');
  async function run(command: string, ...lines: string[]) {
    await write(command);
    output.noteCommand();
    await write(['', ...lines, '$ '].join('\r\n'));
  }
  return { terminal, output, run, write };
}
const numbers = (count: number) => Array.from({ length: count }, (_, index) => `${index + 1}`);

test('long output is read from its first line, without what is being typed', async () => {
  const { output, run, write } = await shell();
  await run('echo a', 'a');
  expect(output.fit).toEqual({ rows: 3, rowsAbove: 0, isWrappedTable: false });
  await run('seq 9', ...numbers(9));
  expect(output.fit.rowsAbove).toBe(4);
  await write('a command that takes two rows');
  expect(output.read()).toEqual({ command: '$ seq 9', text: numbers(9).join('\n'), isTable: false });
});

test('a wide table gets its lines back, also after a resize', async () => {
  const { terminal, output, run } = await shell();
  const table = ['NAME   STATUS         NODE', 'web    Running        worker-1'];
  await run('kubectl get pods -o wide', ...table);
  const whole = { command: '$ kubectl get pods -o wide', text: table.join('\n'), isTable: true };
  expect([output.fit.isWrappedTable, output.read()]).toEqual([true, whole]);
  terminal.resize(60, 6);
  expect([output.fit.isWrappedTable, output.read()]).toEqual([false, whole]);
});

test('Enter on an empty prompt keeps the output, and clear drops it', async () => {
  const { output, run, write } = await shell();
  await run('seq 9', ...numbers(9));
  await run('');
  expect(output.read()?.command).toBe('$ seq 9');
  output.noteCommand();
  await write('\x1b[H\x1b[2J\x1b[3J$ ');
  expect([output.fit, output.read()]).toEqual([NO_OUTPUT, undefined]);
});

test('of output longer than the scrollback, the rest is read', async () => {
  const { output, run } = await shell();
  await run('seq 200', ...numbers(200));
  expect(output.read()?.text).toMatch(/^147\n[^]*\n200$/);
});

test('Ctrl+L leaves no hidden lines to offer', async () => {
  const { output, run, write } = await shell();
  await run('seq 6', ...numbers(6));
  await write('\x1b[H\x1b[2J$ ');
  expect(output.fit).toEqual(NO_OUTPUT);
});

test('a table further down is unwrapped only if its columns do not fit', async () => {
  const { output, run } = await shell();
  await run('describe', 'Events:', '  ----  -------', '  Info  a message that takes two rows');
  expect(output.read()?.isTable).toBe(false);
  await run('describe', 'Conditions:', '  ----    ------    ------    -------');
  expect(output.read()?.isTable).toBe(true);
});
