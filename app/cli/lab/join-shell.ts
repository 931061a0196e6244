import type { Socket } from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { ShellMessage } from '../../lab-server/node-shell.ts';
import type { LentTerminal } from './real-programs/program-run.ts';
import { ProgramRunner } from './real-programs/program-runner.ts';
import { terminalDescriptors } from './windows-console.ts';

export interface JoinOptions {
  /** One command runs, not a prompt. */
  readonly isCommand: boolean;
  /** In `ssh NODE COMMAND > FILE`, lines must not end with a terminal's carriage returns. */
  readonly dropsCarriageReturns: boolean;
}

/** Joins this terminal to a shell on a node, until that ends. */
export function joinShell(socket: Socket, { isCommand, dropsCarriageReturns }: JoinOptions): void {
  const { stdin, stdout } = process;
  const send = (message: ShellMessage): boolean => socket.writable && socket.write(`${JSON.stringify(message)}\n`);
  const tellSize = (): void => void (stdout.isTTY && send({ columns: stdout.columns, rows: stdout.rows }));
  const nonce = process.env['ORRERY_NONCE'];
  /** Tells Orrery's terminal whose shell it shows, as the shell integration would. No machines: the login has ended. */
  const markLogin = (machines: readonly string[]): void => {
    if (nonce && !isCommand && stdin.isTTY && stdout.isTTY)
      stdout.write(`\x1b]633;P;Login=${machines.join(' ')};${nonce}\x07`);
  };
  const leave = (code: number): void => {
    markLogin([]);
    if (stdin.isTTY) stdin.setRawMode(false);
    socket.removeAllListeners('close');
    stdout.write('', () => process.exit(code));
  };
  const programs = new ProgramRunner(
    { tools: toolsFolder(), lendTerminal: stdin.isTTY && stdout.isTTY ? lendTerminal : undefined },
    (run, event) => send({ run, event }),
  );
  process.once('exit', () => programs.dispose());
  for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));
  const lines = createInterface(socket).on('error', () => socket.destroy());
  lines.on('line', (line) => {
    const message = JSON.parse(line) as ShellMessage;
    if ('data' in message && message.machines) markLogin(message.machines);
    if ('data' in message) stdout.write(outputOf(message.data, dropsCarriageReturns));
    if ('order' in message) programs.take(message.run, message.order);
    if (!('exit' in message)) return;
    if (message.message !== undefined) process.stderr.write(`${message.message}\n`);
    leave(message.exit);
  });
  socket.on('close', () => {
    process.stderr.write('\nlab: the connection to the node was closed\n');
    leave(1);
  });
  if (stdin.isTTY) stdin.setRawMode(true);
  stdin.on('data', (bytes: Buffer) => send({ data: bytes.toString('base64') }));
  // The node's side is a terminal, where one Ctrl+D ends an unfinished line and the next ends the input.
  // At a prompt, only Enter ends the line.
  const endInput = (): boolean => send({ data: btoa(isCommand ? '\x04\x04' : '\n\x04\x04') });
  if (stdin.readableEnded) endInput();
  else stdin.on('end', endInput);
  stdout.on('resize', tellSize);
  tellSize();
}

/** The app's terminals name it. Otherwise this is `out/hosts/lab.mjs` of a checkout. */
function toolsFolder(): string {
  return path.resolve(process.env['ORRERY_TOOLS'] ?? path.join(import.meta.dirname, '../../.cache/tools'));
}

function lendTerminal(): LentTerminal {
  process.stdin.pause();
  return {
    ...terminalDescriptors,
    // The program may have left other settings, and Node skips a change to the mode that it set last.
    takeBack: () => void process.stdin.setRawMode(false).setRawMode(true).resume(),
  };
}

function outputOf(base64: string, dropsCarriageReturns: boolean): Buffer {
  const bytes = Buffer.from(base64, 'base64');
  return dropsCarriageReturns ? Buffer.from(bytes.toString('latin1').replaceAll('\r\n', '\n'), 'latin1') : bytes;
}
