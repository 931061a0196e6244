import { FileError } from '../filesystem/filesystem.ts';
import { DirectoryNode, FileNode } from '../filesystem/inode.ts';
import { CommandNotFound, Process, type ContainerWorld, type Program, type SpawnOptions } from './process.ts';
import type { ProgramControls } from './controls.ts';
import { reportNotSimulated } from './not-simulated.ts';

interface Place {
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly byRuntime?: boolean;
  readonly byExecv?: boolean;
}

const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/**
 * The program behind a command: searched along PATH in the container's own files. What is no program of ours is a script:
 * `#!` says whose, otherwise the shell's. Throws {@link CommandNotFound}.
 */
export function findProgram(
  world: ContainerWorld,
  argv: readonly string[],
  place: Place,
): { program: Program; argv: readonly string[] } {
  try {
    return findInFiles(world, argv, place);
  } catch (error) {
    const missingProgram = world.image.missingProgram ?? world.machine.skippedProgram?.();
    if (!(error instanceof CommandNotFound) || error.isDenied) throw error;
    // No real image has a program whose name ends in a Windows line end.
    if (missingProgram && !error.missing.endsWith('\r')) return { program: missingProgram, argv };
    if (place.byRuntime && error.reason !== 'not-found') return { program: failedExecve(world, error, place), argv };
    throw error;
  }
}

/** runc checks only that the file is executable. When execve then fails, the container has started already. */
function failedExecve(world: ContainerWorld, { command, reason }: CommandNotFound, { env, cwd }: Place): Program {
  const path = command.includes('/') ? command : locate(world, command, env['PATH'] ?? DEFAULT_PATH, cwd);
  return (process) => {
    process.error(`exec ${path}: ${reason === 'format' ? 'exec format error' : 'no such file or directory'}\n`);
    return 255;
  };
}

const realBinary: Program = (process) => {
  const what = `running the binary ${process.argv[0]}`;
  process.error(`${reportNotSimulated(process, { kind: 'tool', what })}\n`);
  return 126;
};

function findInFiles(
  world: ContainerWorld,
  argv: readonly string[],
  { env, cwd, byRuntime, byExecv }: Place,
  depth = 0,
): { program: Program; argv: readonly string[] } {
  const [command = '', ...args] = argv;
  const path = locate(world, command, env['PATH'] ?? DEFAULT_PATH, cwd);
  const { node } = world.files.stat(path);
  if (node instanceof DirectoryNode) throw new CommandNotFound(command, 'directory');
  if (!(node instanceof FileNode) || !world.files.may(path, 1) || world.files.mountOf(path).options?.includes('noexec'))
    throw new CommandNotFound(command, 'denied');
  // The runtime starts its program before the profile applies.
  if (depth === 0 && !byRuntime && world.machine.security?.mayExecute(world, path) === false)
    throw new CommandNotFound(command, 'denied');
  if (node.program && !byRuntime) return { program: node.program, argv };
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(node.content.chunks()[0]?.subarray(0, 256));
  // As in Linux, a carriage return is part of the line's last word.
  const interpreter = /^#![ \t]*([^ \t\n]+)(?:[ \t]+([^\n]*[^ \t\n]))?/.exec(text);
  if (interpreter && depth < 4 && !world.files.exists(interpreter[1]!))
    throw new CommandNotFound(command, 'interpreter', interpreter[1]);
  // An entrypoint that is a script in the real image needs its shell too, which a mount may hide.
  if (node.program) return { program: node.program, argv };
  if (text.startsWith('\x7fELF')) return { program: world.image.missingProgram ?? realBinary, argv };
  if (interpreter && depth < 4)
    return findInFiles(
      world,
      [interpreter[1]!, ...(interpreter[2] ? [interpreter[2]] : []), command.includes('/') ? command : path, ...args],
      { env, cwd },
      depth + 1,
    );
  if (depth > 0 || byRuntime || byExecv || text.includes('\0')) throw new CommandNotFound(command, 'format');
  return findInFiles(world, ['/bin/sh', command.includes('/') ? command : path, ...args], { env, cwd }, depth + 1);
}

function locate(world: ContainerWorld, command: string, path: string, cwd: string): string {
  if (command === '') throw new CommandNotFound(command);
  if (command.includes('/')) {
    const full = command.startsWith('/') ? command : `${cwd}/${command}`;
    try {
      world.files.stat(full);
    } catch (error) {
      throw new CommandNotFound(
        command,
        error instanceof FileError && error.code === 'EACCES' ? 'denied' : 'not-found',
      );
    }
    return full;
  }
  const candidates = path
    .split(':')
    .map((directory) => `${directory}/${command}`)
    .filter((candidate) => world.files.isFile(candidate));
  const found = candidates.find((candidate) => world.files.may(candidate, 1));
  if (found === undefined) throw new CommandNotFound(command, candidates.length > 0 ? 'denied' : 'not-found');
  return found;
}

/** runc joins the container before it becomes the program, and each of its threads has a number there: `ps` by `kubectl exec` is 7 as a rule. */
const RUNC_THREADS = 5;

/** Starts a program as a process of the container. */
export function spawn(
  world: ContainerWorld,
  argv: readonly string[],
  options: SpawnOptions,
  heldBy?: ProgramControls,
): Process {
  const { program, argv: actual } = findProgram(world, argv, options);
  const waiting = options.parent?.progress.takeWaitingChild(actual, world);
  if (waiting) return waiting;
  const process = new Process(world, actual, options);
  process.progress.begin(actual);
  if (!options.parent) world.pids.skip(RUNC_THREADS);
  world.machine.security?.executed(process);
  void process.run(heldBy?.held(program) ?? program);
  return process;
}
