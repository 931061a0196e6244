import type { FileSystem } from '../linux/filesystem/filesystem.ts';
import { parseSshArguments } from '../../base/ssh/ssh-arguments.ts';
import { NotSimulatedError } from '../linux/processes/not-simulated.ts';
import { CommandNotFound, type Process, type Program } from '../linux/processes/process.ts';
import { tool } from '../userland/tools/options.ts';

const SSH_FAILED = 255;
const ONLY_ROOT = 'On a simulated node you are always root.';

export interface SshTarget {
  /** Why a connection from that machine fails, in ssh's words. */
  connectionError(from: string): string | undefined;
  readonly machine: { readonly files: FileSystem; login(from: Process, command: string | undefined): Promise<number> };
}

/** ssh from one simulated node to another. It opens no real connection. */
export function ssh(findNode: (nameOrAddress: string) => SshTarget | undefined): Program {
  return (process) => {
    const { host, command, unsupported } = parseSshArguments(process.argv.slice(1));
    if (unsupported) throw new NotSimulatedError('flag', `ssh ${unsupported}`, 'Use: ssh NODE [COMMAND]');
    const target = findNode(host === 'localhost' ? process.world.hostname : host);
    const error = target?.connectionError(process.world.network.node);
    if (target && !error) return target.machine.login(process, command);
    if (host === '') process.error('usage: ssh destination [command]\n');
    else if (target) process.error(`ssh: connect to host ${host} port 22: ${error}\n`);
    else
      process.error(
        `ssh: Could not resolve hostname ${host}: Name or service not known\nA simulated node reaches only the nodes of its cluster.\n`,
      );
    return SSH_FAILED;
  };
}

async function execute(process: Process, argv: readonly string[]): Promise<number> {
  const { name, env, cwd, stdin, stdout, stderr } = process;
  try {
    return await process.become(argv, { env, cwd, stdin, stdout, stderr });
  } catch (error) {
    if (!(error instanceof CommandNotFound)) throw error;
    process.error(`${name}: ${argv[0]}: command not found\n`);
    return 1;
  }
}

function expectRoot(user = 'root'): void {
  if (user !== 'root') throw new NotSimulatedError('tool', `switching to the user ${user}`, ONLY_ROOT);
}

export const sudo: Program = (process) => {
  const words = process.argv.slice(1);
  let wantsShell = false;
  while (words[0]?.startsWith('-')) {
    const option = words.shift()!;
    if (option === '--') break;
    if (option === '-v') return 0;
    if (!/^(-[EHSnis]*u?|--(login|shell|user|preserve-env.*))$/.test(option))
      throw new NotSimulatedError('flag', `sudo ${option}`, ONLY_ROOT);
    if (/^(-\w*u|--user)$/.test(option)) expectRoot(words.shift());
    if (/^(-\w*i|--login)/.test(option)) process.cwd = '/root';
    wantsShell ||= /^(-\w*[is]|--login|--shell)/.test(option);
  }
  if (words.length > 0) return execute(process, /^\w+=/.test(words[0]!) ? ['env', ...words] : words);
  if (wantsShell) return execute(process, ['/bin/bash']);
  process.error('usage: sudo [-E] [-i | -s] [VAR=value] [command]\n');
  return 1;
};

export const su = tool(
  'lc:',
  (process, { flags, value, rest }) => {
    const command = value('c');
    expectRoot(rest.find((word) => word !== '-'));
    if (rest.includes('-') || flags.has('l')) process.cwd = '/root';
    return execute(process, ['/bin/bash', ...(command === undefined ? [] : ['-c', command])]);
  },
  { login: 'l', command: 'c' },
);
