import { posix } from 'node:path';
import { toErrorData } from '../../base/errors/index.ts';
import type { ReadBuildContext } from '../../cluster/own-images.ts';
import type { FileSystem } from '../linux/filesystem/filesystem.ts';
import { NotSimulatedError } from '../linux/processes/not-simulated.ts';
import type { Program } from '../linux/processes/process.ts';
import { outsideLogin } from './real-programs/refusal.ts';
import { readBuildContext } from './podman/build-context.ts';

function nodeReader(disk: FileSystem, cwd: string): ReadBuildContext {
  return (folder, file) =>
    Promise.resolve(readBuildContext(disk, posix.resolve(cwd, folder), file && posix.resolve(cwd, file)));
}

/** The two `lab` commands that tasks need. They stand in for docker and for a Helm repository. */
export const lab: Program = async (process) => {
  const { login, cwd, world } = process;
  const [name = '', ...args] = process.argv.slice(1);
  if (name === 'run')
    throw new NotSimulatedError(
      'tool',
      'lab run on a node',
      'Your programs run on your computer: use the main terminal.',
    );
  if (name !== 'image' && name !== 'charts')
    throw new NotSimulatedError(
      'tool',
      `${`lab ${name}`.trim()} on a node`,
      'A node has lab image and lab charts. The other commands need the main terminal, and a mock exam offers no help.',
    );
  if (!login) throw outsideLogin('lab');
  try {
    const output =
      name === 'charts'
        ? (await login.chartRepository()).url
        : await login.imageCommand(args, nodeReader(world.files, cwd));
    process.print(`${output}\n`);
    return 0;
  } catch (error) {
    const { message, remedy } = toErrorData(error);
    process.error(`lab: ${message}${remedy ? `\n${remedy}` : ''}\n`);
    return 1;
  }
};
