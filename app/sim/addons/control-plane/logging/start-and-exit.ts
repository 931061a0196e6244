// What a component's process says when it starts, and when it is asked to end.
import { INITIAL_RELEASE } from '../../../../contracts/kubernetes.ts';
import type { HealthPort } from '../../../images/health-ports.ts';
import type { Process } from '../../../linux/processes/process.ts';
import { etcdLogOf, logOf, stderrOf } from '../../../linux/processes/process-log.ts';
import type { Log } from '../../../machinery/logging/log.ts';
import type { CommandFlags } from '../../../settings/command-flags.ts';
import { RELEASE_FILE } from '../../../machinery/nodes/releases.ts';

/** From now on the component's lines go to this process's container. */
export function connectLog(log: Log, process: Process, flags: CommandFlags): void {
  log.verbosity = flags.number('v', 0);
  log.connect(stderrOf(process));
}

/** Of its image, which an upgrade changes. */
export function releaseOf({ world: { files } }: Process): string {
  return files.isFile(RELEASE_FILE) ? files.readText(RELEASE_FILE) : INITIAL_RELEASE;
}

export function logVersion(process: Process, program: string): void {
  const log = logOf(process);
  const version = releaseOf(process);
  if (program === 'kube-apiserver') log.plain('info', 'server.go:150', `Version: ${version}`);
  else if (program === 'kube-scheduler') log.info('server.go:175', 'Starting Kubernetes Scheduler', { version });
  else log.info('controllermanager.go:189', 'Starting', { version });
}

export function logServing(process: Process, ports: readonly HealthPort[]): void {
  for (const { address = '[::]', port } of ports)
    logOf(process).plain('info', 'secure_serving.go:211', `Serving securely on ${address}:${port}`);
}

/** kube-controller-manager says nothing. */
const LAST_LINES: Readonly<Record<string, (process: Process) => void>> = {
  etcd(process) {
    const log = etcdLogOf(process);
    log.info('osutil/interrupt_unix.go:65', 'received signal; shutting down', { signal: 'terminated' });
    log.info('embed/etcd.go:426', 'closing etcd server', { name: process.world.network.node });
  },
  'kube-apiserver'(process) {
    const log = logOf(process);
    log.plain('info', 'controller.go:128', 'Shutting down kubernetes service endpoint reconciler');
    log.plain('info', 'secure_serving.go:259', 'Stopped listening on [::]:6443');
  },
  'kube-scheduler': (process) => logOf(process).info('server.go:333', 'Requested to terminate, exiting'),
};

/** Only an exit makes sure that a former leader does no more work. models the OnStoppedLeading of both programs */
export function exitWithoutLease(process: Process, program: string): void {
  if (process.ended) return;
  if (program === 'kube-scheduler') logOf(process).error('server.go:328', 'Leaderelection lost');
  else logOf(process).error('controllermanager.go:413', 'leaderelection lost/stopped');
  process.end(1);
}

export function exitOnSigterm(process: Process, program: string): void {
  process.onSignal('SIGTERM', () => {
    LAST_LINES[program]?.(process);
    process.end(0);
  });
}
