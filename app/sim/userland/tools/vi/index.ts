import { isUtf8 } from 'node:buffer';
import { FileError } from '../../../linux/filesystem/filesystem.ts';
import { openToWrite } from '../../../linux/processes/authorship.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';
import { TEXT_OVERHEAD, type Process, type Program } from '../../../linux/processes/process.ts';
import { isBusybox, linesOf, readAll, resolvePath, toolName } from '../input.ts';
import { WideCharacters } from './characters.ts';
import { Editor } from './editor.ts';
import { notSimulated, VimError } from './errors.ts';
import { editFile } from './file-commands.ts';
import { ESCAPE, splitKeys } from './keys.ts';
import { draw } from './screen.ts';
import { YAML_SETTINGS } from './settings.ts';
import type { EditorFiles } from './state.ts';
import type { ShellRequest } from './shell-commands.ts';
import { BytePipe } from '../../../machinery/streams.ts';
import { ShellPipe } from '../../shell/pipes.ts';

/** The alternate screen, and bracketed paste. */
const ENTER_SCREEN = `${ESCAPE}[?1049h${ESCAPE}[?2004h`;
const LEAVE_SCREEN = `${ESCAPE}[?2004l${ESCAPE}[?1049l`;
const DEFAULT_SIZE = { rows: 24, columns: 80 };

function filesOf(process: Process, characters: WideCharacters): EditorFiles {
  const pathOf = (name: string): string =>
    resolvePath(process, characters.widen(name).replace(/^~\//, `${process.env['HOME'] ?? ''}/`));
  return {
    read(name) {
      try {
        process.reserve(process.world.files.stat(pathOf(name)).size);
        const bytes = process.world.files.read(pathOf(name));
        if (!isUtf8(bytes)) throw notSimulated(`Editing "${name}", which is not UTF-8 text,`);
        return characters.narrow(Buffer.from(bytes).toString());
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        if (error.code === 'ENOENT') return undefined;
        throw new VimError(`"${name}" ${error.message}`);
      }
    },
    write(name, text) {
      try {
        openToWrite(process, pathOf(name), 'truncate').write(Buffer.from(characters.widen(text)));
      } catch (error) {
        throw error instanceof FileError
          ? new VimError(`"${name}" E212: Can't open file for writing: ${error.message}`)
          : error;
      }
    },
  };
}

function readArguments(process: Process): { names: string[]; commands: string[] } {
  const args = process.argv.slice(1);
  const names: string[] = [];
  const commands = toolName(process) === 'view' ? ['set readonly'] : [];
  for (let arg = args.shift(); arg !== undefined; arg = args.shift()) {
    if (arg === '-c') commands.push(args.shift() ?? '');
    else if (arg === '-R') commands.push('set readonly');
    else if (arg.startsWith('+')) commands.push(arg.slice(1) || '$');
    else if (arg.startsWith('-') && !/^-[nN-]$/.test(arg))
      throw new NotSimulatedError('flag', `${toolName(process)} ${arg}`, 'Give it a file name.');
    else if (!arg.startsWith('-')) names.push(arg);
  }
  if (names.length > 1) throw new NotSimulatedError('flag', 'editing several files at once', 'Open one at a time.');
  return { names, commands };
}

function open(
  process: Process,
  characters: WideCharacters,
  { names: [name], commands }: ReturnType<typeof readArguments>,
): Editor {
  const editor = new Editor(filesOf(process, characters));
  const { state } = editor;
  const vimrc = editor.attempt(() => state.files.read('~/.vimrc'));
  if (/\.ya?ml$/.test(name ?? '') && !isBusybox(process)) Object.assign(state.settings, YAML_SETTINGS);
  // The file may have come with a chapter, so it can only set options.
  const problems = (vimrc?.split(/\r?\n/) ?? []).flatMap((line) => {
    if (/^\s*("|$)/.test(line)) return [];
    if (!/^[\s:]*set? [^|]*$/.test(line)) return `.vimrc: "${line.trim()}" is not simulated.`;
    editor.execute(line.replace(/\s".*/, ''));
    return state.message || [];
  });
  if (name !== undefined) editor.attempt(() => editFile(state, { argument: characters.narrow(name), isForced: false }));
  state.message = problems[0] ?? state.message;
  for (const command of commands) editor.execute(command);
  return editor;
}

async function suspend(process: Process): Promise<void> {
  process.terminal?.suspend();
  // A wait ends only when the process goes on. After `bg` it has no screen, and stops again.
  for (await process.sleep(1); process.background; await process.sleep(1)) process.kill('SIGSTOP');
}

/** The command is a child of the editor, so it may run only what the editor's own caller may. */
async function runCommand(
  process: Process,
  editor: Editor,
  characters: WideCharacters,
  { command, input, receive }: ShellRequest,
): Promise<void> {
  const { world, env, cwd } = process;
  const captured = receive && new BytePipe();
  const output = captured ?? process.stdout;
  const stdin = input === undefined ? process.stdin : ShellPipe.filled(Buffer.from(characters.widen(input)));
  const shell = world.files.exists('/bin/bash') ? '/bin/bash' : '/bin/sh';
  const options = { env, cwd, stdin, stdout: output, stderr: output, tty: !captured, parent: process };
  const exited = world.spawn([shell, '-c', characters.widen(command)], options).exited;
  void exited.then(() => captured?.end());
  const text = captured ? await readAll(process, captured) : '';
  const code = await exited;
  const failure = code === 0 ? '' : `shell returned ${code}`;
  editor.state.message = captured ? failure : '';
  if (receive) return editor.change(() => receive(linesOf(characters.narrow(text))));
  process.print(`${failure && `\n${failure}\n`}\nPress ENTER or type command to continue`);
  const release = process.terminal?.takeOver(process, '\r\n');
  const keys = Buffer.from((await process.stdin.read()) ?? []).toString();
  release?.();
  const next = keys.replace(/^[\r\n ]/, '');
  if (next !== '') process.stdin.unread?.(Buffer.from(next));
}

const vi: Program = async (process) => {
  const { terminal } = process;
  const given = readArguments(process);
  if (!process.tty) {
    process.error(
      isBusybox(process) ? 'vi: stdin is not a terminal\n' : 'Vim: Warning: Input is not from a terminal\n',
    );
    return 1;
  }
  const characters = new WideCharacters();
  const editor = open(process, characters, given);
  const { state } = editor;
  let release: (() => void) | undefined;
  const redraw = (): void => release && process.print(characters.widen(draw(state, terminal?.size ?? DEFAULT_SIZE)));
  const enter = (): void => {
    release = terminal?.takeOver(process, LEAVE_SCREEN) ?? ((): void => {});
    process.print(ENTER_SCREEN);
  };
  const serveRequest = async (): Promise<void> => {
    const { request } = state;
    state.request = undefined;
    if (!request) return;
    release?.();
    release = undefined;
    await (request === 'suspend' ? suspend(process) : runCommand(process, editor, characters, request));
    enter();
  };
  process.onSignal('SIGWINCH', redraw);
  // Ctrl+C ends a command that the editor runs, not the editor.
  process.ignoreSignal('SIGINT');
  enter();
  await serveRequest();
  const decoder = new TextDecoder();
  let unfinished = '';
  while (state.exitCode === undefined) {
    redraw();
    const chunk = await process.stdin.read();
    if (!chunk) break;
    process.retain(chunk.length * TEXT_OVERHEAD);
    const input = splitKeys(unfinished + characters.narrow(decoder.decode(chunk, { stream: true })));
    ({ unfinished } = input);
    for (const [index, key] of input.keys.entries()) {
      editor.press(key);
      await process.pace(0.001);
      if (state.exitCode === undefined && !state.request) continue;
      const ahead = input.keys.slice(index + 1).join('');
      if (ahead !== '') process.stdin.unread?.(Buffer.from(characters.widen(ahead)));
      break;
    }
    await serveRequest();
  }
  release?.();
  return state.exitCode ?? 1;
};

export const editors: Readonly<Record<string, Program>> = { vi, view: vi };
