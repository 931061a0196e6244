import { FileError } from '../../linux/filesystem/filesystem.ts';
import { ExpansionError, type ExpansionContext } from './expansion.ts';
import { redirectionFailed } from './flavor.ts';
import type { Shell } from './interpreter.ts';
import { TEXT_OVERHEAD } from '../../linux/processes/process.ts';
import { ShellArray } from './bash/array.ts';
import { elementOf } from './bash/assignment.ts';
import { Captured } from './pipes.ts';
import type { Frame } from './position.ts';

const decoder = new TextDecoder();

/** What expansions see of a shell. */
export function contextOf(shell: Shell): ExpansionContext {
  const { position } = shell;
  const variable = (name: string): string | undefined => {
    const element = elementOf(shell, name);
    if (element) return arrayOf(shell, element.name).get(element.key);
    if (/^[1-9]\d*$/.test(name)) return shell.parameters[Number(name) - 1];
    return specialParameter(shell, name) ?? specialArray(shell, name)?.[0] ?? shell.variables.get(name);
  };
  return {
    variable,
    array: (name) => arrayOf(shell, name),
    names: () => shell.variables.entries().map(([name]) => name),
    nullGlob: shell.shopt.has('nullglob'),
    isBash: shell.flavor === 'bash',
    required: (name) => {
      const value = variable(name);
      if (value === undefined && shell.options.unset && !/^[@*#]$/.test(name))
        throw new ExpansionError(`${name}: parameter not set`);
      return value;
    },
    setVariable: (name, value) => shell.assign(name, value),
    substitute: async (script) =>
      position.recall() ?? position.note(await position.within((frame) => substitute(shell, script, frame))),
    calculate: (calculation) => position.recall() ?? position.note(calculation()),
    reserve: (length) => shell.process.reserve(length),
    parameters: shell.parameters,
    files: shell.process.world.files,
    cwd: shell.cwd,
    noGlob: shell.options.noGlob,
    extended: shell.flavor !== 'dash',
  };
}

/** A plain variable reads as an array of one element. */
function arrayOf(shell: Shell, name: string): ShellArray {
  const value = shell.variables.get(name);
  return (
    shell.variables.array(name) ?? ShellArray.of(specialArray(shell, name) ?? (value === undefined ? [] : [value]))
  );
}

function specialArray({ flavor, frames, pipeStatus }: Shell, name: string): string[] | undefined {
  if (flavor !== 'bash') return undefined;
  if (name === 'PIPESTATUS') return pipeStatus.map(String);
  if (name === 'FUNCNAME') return frames.map((frame) => frame.name).reverse();
  if (name === 'BASH_SOURCE') return frames.map((frame) => frame.source).reverse();
  return name === 'BASH_VERSINFO' ? ['5', '2', '15'] : undefined;
}

function specialParameter(shell: Shell, name: string): string | undefined {
  switch (name) {
    case '?':
      return String(shell.status);
    case '$':
      return String(shell.process.pid);
    case '!':
      return shell.lastBackground === 0 ? '' : String(shell.lastBackground);
    case '#':
      return String(shell.parameters.length);
    case '@':
    case '*':
      return shell.parameters.join((shell.variables.get('IFS') ?? ' ').slice(0, 1));
    case '-':
      return `${shell.flavor === 'ash' && !shell.interactive ? 'c' : ''}${shell.options.exitOnError ? 'e' : ''}${shell.interactive ? 'i' : ''}${shell.options.unset ? 'u' : ''}${shell.options.trace ? 'x' : ''}`;
    case '_':
      return shell.lastArgument;
    case '0':
      return shell.name;
    case 'PWD':
      return shell.cwd;
    case 'PPID':
      return String(shell.process.parentPid);
    case 'LINENO':
      return String(shell.line);
    case 'RANDOM':
      return shell.flavor === 'dash' ? undefined : String(shell.process.world.random.int(32_768));
    case 'BASH_VERSION':
      return shell.flavor === 'bash' ? '5.2.15(1)-release' : undefined;
    case 'SECONDS':
      return shell.flavor === 'bash'
        ? String(Math.floor((shell.process.world.clock.now() - shell.secondsFrom) / 1000))
        : undefined;
    case 'BASH':
      return shell.flavor === 'bash' ? '/bin/bash' : undefined;
    case 'UID':
    case 'EUID':
      return shell.flavor === 'bash' ? String(shell.process.world.user.uid) : undefined;
    case 'HOSTNAME':
      return shell.flavor === 'bash' ? shell.process.world.hostname : undefined;
    default:
      return undefined;
  }
}

/** `$(script)`: what it printed, without the newlines at the end. */
async function substitute(shell: Shell, script: string, frame: Frame): Promise<string> {
  const stdout = (frame.captured ??= new Captured());
  let retained = 0;
  stdout.willKeep = (chunk) => {
    const bytes = 256 + chunk.length * TEXT_OVERHEAD;
    shell.process.retain(bytes);
    retained += bytes;
  };
  const file = /^<\s*([\w./-]+)\s*$/.exec(script)?.[1];
  if (file === undefined) {
    shell.substituted = await shell.subshell((inner) => inner.runScript(script), [[1, { output: stdout }]]);
  } else {
    try {
      stdout.write(shell.process.world.files.read(shell.resolve(file)));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      shell.complain(redirectionFailed(shell.flavor, shell.place, 'open', file, error));
    }
  }
  stdout.end();
  shell.process.retain(-retained);
  return decoder
    .decode(Buffer.concat(stdout.chunks))
    .replace(/\0/g, '')
    .replace(/(?<!\n)\n+$/, '');
}
