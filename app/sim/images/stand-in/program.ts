import { notSimulatedMessage } from '../../../shared/not-simulated-message.ts';
import { CONTROL_PARAMETER } from '../../../shared/stand-in.ts';
import type { Cgroup } from '../../linux/processes/cgroup.ts';
import { markLimitMet, reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process, Program } from '../../linux/processes/process.ts';

/** Containers, by their cgroup. */
const announced = new WeakSet<Cgroup>();
const withoutRealProgram = new WeakSet<Cgroup>();

/** Whether the container has asked for a program that only the real image has. */
export const lacksRealProgram = (container: Cgroup): boolean => withoutRealProgram.has(container);

export function standInNotice({ world: { image, container } }: Process): {
  kind: 'image';
  what: string;
  remedy: string;
} {
  const version = image.standIn?.modelVersion;
  return {
    kind: 'image',
    what: `the image ${container?.image.split('@')[0] ?? image.repository}`,
    remedy: version
      ? `The model of version ${version} runs as a stand-in.`
      : `A stand-in answers on its ports, but does none of the real program's work. Its page in Preview, or /?${CONTROL_PARAMETER}=help, has controls to make it misbehave.`,
  };
}

/** Labels the container once: in its log, in an event and in the window. */
export function announceStandIn(process: Process, { isInLog = false } = {}): void {
  const { cgroup, machine, pod, hosted } = process.world;
  if (announced.has(cgroup) || machine.isBuilder) return;
  announced.add(cgroup);
  const notice = { ...standInNotice(process), standIn: process.world.container?.image };
  const message = reportNotSimulated(process, notice);
  if (!isInLog) process.error(`[stand-in] ${message}\n`);
  const label = pod && machine.controls?.standIns.add(pod);
  void process.exited.then(() => label?.dispose());
  void hosted?.('stand-in-event')?.(process);
}

/** Takes the place of a program that the real image would have. */
export const standInProgram: Program = (process) => {
  const { cgroup, hosted, machine } = process.world;
  if (machine.isBuilder || process.world.image.missingProgram || isOfMainProcess(process))
    withoutRealProgram.add(cgroup);
  const what = `the command ${process.argv[0]}`;
  if (machine.isBuilder) {
    process.error(
      `${reportNotSimulated(process, { kind: 'tool', what, remedy: 'It was skipped and made no files.' })}\n`,
    );
    return 0;
  }
  const serve = isOfMainProcess(process) ? hosted?.('stand-in') : undefined;
  if (!serve) {
    markLimitMet(process);
    process.error(`[stand-in] ${notSimulatedMessage({ kind: 'tool', what })}\n`);
    return 127;
  }
  announceStandIn(process);
  return serve(process);
};

/** False for kubectl exec, probes, hooks and whatever is typed into a shell. */
export function isOfMainProcess(process: Process): boolean {
  if (process.tty && process.parent) return false;
  let root = process;
  while (root.parent) root = root.parent;
  const [main] = process.world.processes.values();
  return root === main;
}
