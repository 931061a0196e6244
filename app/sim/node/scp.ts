import { parseScpArguments } from '../../base/ssh/scp-arguments.ts';
import { scpCopy, type ScpMachine } from '../../base/ssh/scp-copy.ts';
import { FileError, type FileSystem } from '../linux/filesystem/filesystem.ts';
import type { Process, Program } from '../linux/processes/process.ts';
import type { SshTarget } from './login-tools.ts';
import { onlyOptions } from '../userland/tools/options.ts';

function machineOf(process: Process, files: FileSystem, cwd: string): ScpMachine {
  const at = <T>(path: string, act: (absolute: string) => T): T => {
    try {
      return act(path.startsWith('/') ? path : `${cwd}/${path}`);
    } catch (error) {
      throw error instanceof FileError ? new Error(`${path}: ${error.message}`) : error;
    }
  };
  return {
    kindOf: (path) =>
      at(path, (file) => (files.isDirectory(file) ? 'directory' : files.isFile(file) ? 'file' : undefined)),
    list: (path) => at(path, (file) => files.list(file)),
    async read(path) {
      await process.compute(1);
      process.reserve(at(path, (file) => files.stat(file).size));
      return at(path, (file) => files.read(file));
    },
    write: (path, bytes) => at(path, (file) => files.write(file, bytes)),
    makeDirectory: (path) => at(path, (file) => files.makeDirectory(file)),
  };
}

/** All but -r make no difference between nodes. */
const OPTIONS = /^-([46BCOpqrv]+|[ioP].*)$/;

/** scp between simulated nodes. It opens no real connection. */
export function scp(findNode: (nameOrAddress: string) => SshTarget | undefined): Program {
  return onlyOptions(OPTIONS, async (process) => {
    await scpCopy(parseScpArguments(process.argv.slice(1)), (host) => {
      if (host === undefined) return machineOf(process, process.world.files, process.cwd);
      const target = findNode(host);
      const error = target?.connectionError(process.world.network.node);
      if (target && !error) return machineOf(process, target.machine.files, '/root');
      throw new Error(
        target
          ? `connect to host ${host} port 22: ${error}`
          : `Could not resolve hostname ${host}: Name or service not known`,
      );
    });
    return 0;
  });
}
