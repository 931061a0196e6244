import { posix } from 'node:path';
import { toErrorData } from '../../base/errors/index.ts';
import type { ReadBuildContext } from '../../cluster/own-images.ts';
import { BASE_HOST } from '../../contracts/practice/exam-conditions.ts';
import type { FileSystem } from '../linux/filesystem/filesystem.ts';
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
  if (name !== 'image' && name !== 'charts') {
    const node = world.hostname;
    const typed = `lab ${name}`.trim();
    // An exam's terminal starts on that host, so there is no shell to return to.
    const reason =
      node === BASE_HOST
        ? `${typed} is not available under exam conditions.`
        : `you are still on ${node}. Type exit first, because ${typed} runs on your own computer.`;
    process.error(`lab: ${reason}\n`);
    return 1;
  }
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
