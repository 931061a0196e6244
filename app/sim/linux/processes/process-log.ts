import { klog, zapJson, type LogFormat } from '../../machinery/logging/formats.ts';
import { Log, type LogOutput } from '../../machinery/logging/log.ts';
import type { Process } from './process.ts';

const logs = new WeakMap<Process, Log>();

/** For a component's own log, while this process stands for it. */
export function stderrOf(process: Process): LogOutput {
  return {
    clock: process.world.clock,
    pid: () => (process.ended ? undefined : process.pid),
    write: (line) => process.error(`${line()}\n`),
  };
}

export function logOf(process: Process, format: LogFormat = klog): Log {
  if (!logs.has(process)) logs.set(process, new Log(format).connect(stderrOf(process)));
  return logs.get(process)!;
}

/** Of etcd and its tools. */
export const etcdLogOf = (process: Process): Log => logOf(process, zapJson);
