import { noteRead, openToWrite } from '../../linux/processes/authorship.ts';
import { isFifo, readFifo, writeFifo } from '../../linux/filesystem/fifo.ts';
import type { SocketNode } from '../../linux/filesystem/inode.ts';
import { FileError } from '../../linux/filesystem/filesystem.ts';
import { fifoPaths, FileOutput, openInput, type Descriptor } from './descriptors.ts';
import { expandQuoted, expandText } from './expansion.ts';
import { complaintPrefix, redirectionFailed } from './flavor.ts';
import type { Shell } from './interpreter.ts';
import type { Redirection } from './parser.ts';
import { openSocket, socketOf } from './sockets.ts';
import { ShellPipe } from './pipes.ts';
import { startSideScript } from './side-scripts.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';

const encoder = new TextEncoder();

/** Changes the shell's descriptors; returns a status other than 0, with a complaint, when one cannot be opened. */
export async function redirect(shell: Shell, redirections: readonly Redirection[]): Promise<number> {
  const frame = shell.position.current;
  for (frame.redirected ??= 0; frame.redirected < redirections.length; frame.redirected++) {
    const status = await one(shell, redirections[frame.redirected]!);
    shell.position.endExpansion();
    if (status !== 0) return status;
  }
  return 0;
}

async function one(shell: Shell, { descriptor, operator, target, hereDocument }: Redirection): Promise<number> {
  const context = shell.context();
  if (operator === '<<') {
    const body = hereDocument!.literal ? hereDocument!.body : await expandQuoted(hereDocument!.body, context, true);
    shell.descriptors.set(descriptor, { input: ShellPipe.filled(encoder.encode(body)) });
    return 0;
  }
  if (operator === '<' && target.startsWith('<(')) return startSideScript(shell, descriptor, target);
  if (/^>>?$/.test(operator) && target.startsWith('>(')) return startSideScript(shell, descriptor, target);
  if (/^[<>]\(/.test(target)) throw new NotSimulatedError('syntax', `${operator} with a process substitution`);
  const text = await expandText(target, context);
  if (operator === '<<<') {
    shell.descriptors.set(descriptor, { input: ShellPipe.filled(encoder.encode(`${text}\n`)) });
    return 0;
  }
  if (operator === '>&' || operator === '<&') {
    if (/^\d+$/.test(text) || text === '-') return duplicate(shell, descriptor, text);
    if (operator === '>&') return openBoth(shell, text, 'truncate');
  }
  if (operator === '&>' || operator === '&>>') return openBoth(shell, text, operator === '&>' ? 'truncate' : 'append');
  const socket = socketOf(shell, text);
  if (socket) return openSocket(shell, descriptor, text, socket);
  const pipe = operator === '<' ? undefined : shell.process.world.files.find(shell.resolve(text));
  if (isFifo(pipe)) return openFifo(shell, descriptor, operator, pipe, shell.resolve(text));
  return openOne(shell, descriptor, operator, text);
}

/** To open a pipe takes until somebody opens its other end; for both at once nobody is waited for. */
async function openFifo(
  shell: Shell,
  descriptor: number,
  operator: Redirection['operator'],
  node: SocketNode,
  path: string,
): Promise<number> {
  const input = operator === '<>' ? readFifo(node) : undefined;
  const { output, opened } = writeFifo(node);
  const close = (): void => output.end();
  void shell.process.exited.then(close);
  if (opened) await shell.traps.interruptible(opened);
  for (const end of input ? [input, output] : [output]) fifoPaths.set(end, path);
  shell.descriptors.set(descriptor, { ...(input ? { input } : {}), output, close });
  return 0;
}

function duplicate(shell: Shell, descriptor: number, text: string): number {
  if (text === '-') {
    shell.descriptors.get(descriptor)?.close?.();
    shell.descriptors.delete(descriptor);
    return 0;
  }
  const source = shell.descriptors.get(Number(text));
  if (!source) {
    shell.complain(`${complaintPrefix(shell.flavor, shell.place)}${text}: Bad file descriptor`);
    return shell.flavor === 'dash' ? 2 : 1;
  }
  shell.descriptors.set(descriptor, source);
  return 0;
}

function openBoth(shell: Shell, path: string, how: 'truncate' | 'append'): number {
  const status = attempt(shell, 'create', path, (): void => {
    const output: Descriptor = {
      output: new FileOutput(openToWrite(shell.process, shell.resolve(path), how), shell.resolve(path)),
    };
    shell.descriptors.set(1, output);
    shell.descriptors.set(2, output);
  });
  return status;
}

function openOne(shell: Shell, descriptor: number, operator: Redirection['operator'], path: string): number {
  const { files } = shell.process.world;
  const full = shell.resolve(path);
  if (operator === '<')
    return attempt(shell, 'open', path, () => {
      shell.descriptors.set(descriptor, { input: openStream(shell, full) ?? openInput(files, full) });
      noteRead(shell.process, full);
    });
  if (operator === '>' && shell.options.noClobber && files.isFile(full)) {
    shell.complain(
      `${complaintPrefix(shell.flavor, shell.place)}${shell.flavor === 'bash' ? `${path}: cannot overwrite existing file` : `${shell.flavor === 'dash' ? 'cannot' : "can't"} create ${path}: File exists`}`,
    );
    return 1;
  }
  return attempt(shell, 'create', path, () => {
    const stream = streamOf(shell, full);
    if (stream) return void shell.descriptors.set(descriptor, stream);
    const output = new FileOutput(
      openToWrite(shell.process, full, operator === '>>' ? 'append' : operator === '<>' ? 'keep' : 'truncate'),
      full,
    );
    shell.descriptors.set(descriptor, operator === '<>' ? { input: openInput(files, full), output } : { output });
  });
}

/** /dev/stdout and its like are the shell's own descriptors. */
function streamOf(shell: Shell, path: string): Descriptor | undefined {
  const number = {
    '/dev/stdin': 0,
    '/dev/stdout': 1,
    '/dev/stderr': 2,
    '/dev/fd/0': 0,
    '/dev/fd/1': 1,
    '/dev/fd/2': 2,
    '/proc/self/fd/0': 0,
    '/proc/self/fd/1': 1,
    '/proc/self/fd/2': 2,
  }[path];
  return number === undefined
    ? path === '/dev/tty'
      ? [...shell.descriptors.values()].find(({ tty }) => tty)
      : undefined
    : shell.descriptors.get(number);
}

function openStream(shell: Shell, path: string): Descriptor['input'] {
  return streamOf(shell, path)?.input;
}

function attempt(shell: Shell, operation: 'open' | 'create', path: string, action: () => void): number {
  try {
    action();
    return 0;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    shell.complain(redirectionFailed(shell.flavor, shell.place, operation, path, error));
    return shell.flavor === 'dash' ? 2 : 1;
  }
}
