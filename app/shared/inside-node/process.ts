// What Linux makes a container of.
import type { ContainerProcess } from '../../contracts/inspection/node-facts.ts';
import { cpuText, memoryText } from '../diagram/amounts.ts';

export interface DrawnProcess {
  readonly container: string;
  readonly program: string;
  readonly pid: number;
  readonly namespaces: readonly { readonly type: string; readonly holds: string; readonly isNodes: boolean }[];
  /** From the outermost to the container's own. Empty while they are the next question. */
  readonly cgroups: readonly { readonly of: string; readonly name: string }[];
  readonly limits: readonly string[];
}

const NAMESPACES = {
  mnt: 'files',
  pid: 'processes',
  net: 'address',
  uts: 'host name',
  ipc: 'shared memory',
  user: 'user IDs',
};

export function drawnProcess(container: string, process: ContainerProcess, hasCgroups: boolean): DrawnProcess {
  const { pid, command, memoryBytes, memoryLimitBytes, cpuLimitMillis } = process;
  const path = process.cgroup.split('/').filter(Boolean);
  const used = memoryBytes === undefined ? 'memory' : `memory ${memoryText(memoryBytes)}`;
  return {
    container,
    pid,
    program: command[0] ?? container,
    namespaces: Object.entries(NAMESPACES).flatMap(([type, holds]) => {
      const found = process.namespaces.find((one) => one.type === type);
      return found ? { type, holds, isNodes: found.id === found.nodeId } : [];
    }),
    cgroups: [
      { of: 'Pod', name: path.at(-2) ?? '' },
      { of: 'container', name: path.at(-1) ?? '' },
    ].filter(() => hasCgroups),
    limits: [
      `${used}, ${memoryLimitBytes ? `limit ${memoryText(memoryLimitBytes)}` : 'no limit'}`,
      ...(cpuLimitMillis ? [`CPU limit ${cpuText(cpuLimitMillis / 1_000)}`] : []),
    ],
  };
}
