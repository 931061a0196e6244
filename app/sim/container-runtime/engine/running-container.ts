import type { ContainerInputs } from '../../../cluster/diagnostics.ts';
import type { RunningContainer } from '../../../contracts/explain/inside.ts';
import { ROOT, type FileSystem } from '../../linux/filesystem/filesystem.ts';
import type { PidNamespace } from '../../linux/processes/pid-namespace.ts';
import type { Container } from './container.ts';

/** A container as root on its node sees it. */
export function runningContainer(container: Container, nodePids: PidNamespace): RunningContainer {
  const { config, cgroup, liveProcesses } = container;
  const files = container.files.as(ROOT);
  return {
    name: config.name,
    memoryBytes: cgroup.memoryUsed,
    cpus: Math.round(cgroup.cpuMillis()) / 1_000,
    processes: liveProcesses.map((one) => ({
      pid: one.pid,
      nodePid: nodePids.pidOf(one),
      command: one.argv.join(' '),
    })),
    files: Object.fromEntries(config.mounts.map(({ containerPath }) => [containerPath, namesAt(files, containerPath)])),
  };
}

export function containerInputs(container: Container): ContainerInputs {
  const { config, sandbox, user, state } = container;
  const files = container.files.as(ROOT);
  const readFile = (path: string): string | undefined =>
    files.isFile(path) ? Buffer.from(files.read(path)).toString() : undefined;
  return {
    image: container.imageDefaults,
    command: config.command,
    args: config.args,
    uid: user.uid,
    isRootReadOnly: config.securityContext.readonlyRootfs,
    mountPaths: config.mounts.map(({ containerPath }) => containerPath),
    mountHiding: (program) => container.mountHiding(program),
    searchDomains: sandbox.dns.searches,
    readVariable: (name) => config.env.find((variable) => variable.name === name)?.value,
    readFile: state === 'running' ? readFile : undefined,
  };
}

/** Without `..data` and its like, by which the kubelet swaps a volume's files at once. */
function namesAt(files: FileSystem, path: string): string[] {
  if (!files.isDirectory(path)) return path.split('/').slice(-1);
  return files.list(path).filter((name) => !name.startsWith('..'));
}
