import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { isPortablePath } from '../../base/real-programs/protocol.ts';
import { parseScpArguments } from '../../base/ssh/scp-arguments.ts';
import { scpCopy, type ScpMachine } from '../../base/ssh/scp-copy.ts';
import { shellQuote } from '../../shared/shell-quote.ts';
import { isNodeName } from './ssh.ts';

/** Ctrl+D */
const END_OF_INPUT = '\u0004';

const thisComputer: ScpMachine = {
  kindOf(path) {
    const stat = statSync(path, { throwIfNoEntry: false });
    return stat && (stat.isDirectory() ? 'directory' : 'file');
  },
  list: (directory) => readdirSync(directory),
  read: (path) => readFileSync(path),
  write: (path, bytes) => writeFileSync(path, bytes),
  makeDirectory: (path) => mkdirSync(path),
};

/** Runs a command on a node. @returns its output */
async function runOn(address: string, node: string, command: string, input = ''): Promise<string> {
  const socket = connect(address);
  const send = (message: unknown): boolean => socket.write(`${JSON.stringify(message)}\n`);
  send(['shell', node, '-c', command]);
  for (const part of input.match(/[^]{1,65536}/g) ?? []) send({ data: btoa(part) });
  let output = '';
  try {
    for await (const line of createInterface(socket)) {
      const { data = '', exit, message } = JSON.parse(line) as { data?: string; exit?: number; message?: string };
      output += Buffer.from(data, 'base64').toString('latin1');
      if (exit === undefined) continue;
      const text = Buffer.from(output, 'latin1').toString().replaceAll('\r\n', '\n');
      if (exit === 0) return text;
      // The node's terminal echoes the input, which has no spaces.
      throw new Error(
        message ??
          text
            .split('\n')
            .filter((said) => said.includes(' '))
            .join('\n'),
      );
    }
    throw new Error(`the connection to ${node} was closed`);
  } finally {
    socket.destroy();
  }
}

/** The node's side is a terminal, so bytes travel as base64. */
function nodeMachine(address: string, node: string): ScpMachine {
  const run = (command: string, input?: string): Promise<string> => runOn(address, node, command, input);
  return {
    async kindOf(path) {
      const kind = (
        await run(`if [ -d ${shellQuote(path)} ]; then echo d; elif [ -f ${shellQuote(path)} ]; then echo f; fi`)
      ).trim();
      return ({ d: 'directory', f: 'file' } as const)[kind];
    },
    async list(directory) {
      const names = (await run(`ls -A -- ${shellQuote(directory)} | cat`)).split('\n').filter(Boolean);
      const unsafe = names.find((name) => name.includes('/') || !isPortablePath(`/${name}`));
      if (unsafe !== undefined) throw new Error(`${directory}/${unsafe}: this name cannot be copied`);
      return names;
    },
    read: async (path) => Buffer.from(await run(`base64 < ${shellQuote(path)}`), 'base64'),
    async write(path, bytes) {
      const lines = Buffer.from(bytes)
        .toString('base64')
        .replaceAll(/.{1,1024}/g, '$&\n');
      await run(`base64 -d > ${shellQuote(path)}`, lines + END_OF_INPUT);
    },
    makeDirectory: async (path) => void (await run(`mkdir -- ${shellQuote(path)}`)),
  };
}

/** Whether any place of an scp command line is on a node. Such a command never goes to the user's own scp. */
export async function scpNamesNode(args: readonly string[], address: string | undefined): Promise<boolean> {
  for (const { host } of parseScpArguments(args).places) if (host && (await isNodeName(host, address))) return true;
  return false;
}

/** scp between this computer and the cluster's nodes. @returns the exit code */
export async function scpCommand(args: readonly string[], address: string | undefined): Promise<number> {
  const parsed = parseScpArguments(args);
  try {
    if (!address) throw new Error('the cluster does not answer. Is Orrery running?');
    for (const { host } of parsed.places)
      if (host && !(await isNodeName(host, address)))
        throw new Error(`copying between a node and ${host} is not simulated. Copy the file to this computer first.`);
    await scpCopy(parsed, (host) => (host ? nodeMachine(address, host) : thisComputer));
    return 0;
  } catch (error) {
    process.stderr.write(`scp: ${(error as Error).message}\n`);
    return 1;
  }
}
