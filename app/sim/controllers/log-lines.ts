// What the controller manager says about its controllers. Real ones each have words of their own.
import type { ControlLoop } from '../client/control-loop.ts';
import { topicOf } from '../client/log-lines.ts';
import type { Fields } from '../machinery/logging/formats.ts';
import type { Log } from '../machinery/logging/log.ts';
import { isConflict } from '../machinery/status.ts';
import type { Controller } from './context.ts';
import type { ControllerSettings } from './settings.ts';

interface Lines {
  readonly file: string;
  readonly start?: readonly [line: number, message: string, fields?: Fields];
  /** With a message of its own, the key and the error are fields. Otherwise one text has both. */
  readonly failure?: readonly [line: number, words: string | ((key: string, error: string) => string)];
}

const syncFailed = (key: string, error: string): string => `sync ${JSON.stringify(key)} failed with ${error}`;

/** The controllers that an administrator looks for most. */
const LINES: Readonly<Record<string, Lines>> = {
  deployment: { file: 'deployment_controller.go', start: [172, 'Starting controller', { controller: 'deployment' }] },
  replicaset: {
    file: 'replica_set.go',
    start: [241, 'Starting controller', { name: 'replicaset' }],
    failure: [592, syncFailed],
  },
  replicationcontroller: { file: 'replica_set.go', failure: [592, syncFailed] },
  daemonset: {
    file: 'daemon_controller.go',
    start: [309, 'Starting daemon sets controller'],
    failure: [346, (key, error) => `${key} failed with : ${error}`],
  },
  statefulset: {
    file: 'stateful_set.go',
    start: [180, 'Starting stateful set controller'],
    failure: [509, 'Error syncing StatefulSet, requeuing'],
  },
  job: {
    file: 'job_controller.go',
    start: [254, 'Starting job controller'],
    failure: [659, (_, error) => `syncing job: ${error}`],
  },
  cronjob: {
    file: 'cronjob_controllerv2.go',
    start: [143, 'Starting cronjob controller v2'],
    failure: [174, (key, error) => `error syncing CronJobController ${key}, requeuing: ${error}`],
  },
  endpointslice: { file: 'endpointslice_controller.go', start: [283, 'Starting endpoint slice controller'] },
  nodelifecycle: { file: 'node_lifecycle_controller.go', start: [453, 'Starting node controller'] },
  namespace: {
    file: 'namespace_controller.go',
    start: [202, 'Starting namespace controller'],
    failure: [164, (key, error) => `deletion of namespace ${key} failed: ${error}`],
  },
  garbagecollector: {
    file: 'garbagecollector.go',
    start: [141, 'Starting controller', { controller: 'garbagecollector' }],
  },
};

const realNameOf = ({ name, flagNames }: Controller): string => flagNames?.[0] ?? name;

export function logLeftOut(log: Log, controller: Controller, { featureGates }: ControllerSettings): void {
  const { featureGate } = controller;
  const fields = { controller: realNameOf(controller) };
  if (featureGate && !featureGates.includes(featureGate))
    log.info('controller_descriptor.go:99', 'Controller is disabled by a feature gate', {
      ...fields,
      requiredFeatureGates: [featureGate],
    });
  else log.info('controllermanager.go:579', 'Warning: controller is disabled', fields);
}

/** Its start, and from now on the work that fails. */
export function logLoop(log: Log, controller: Controller, loop: ControlLoop): void {
  const { file, start, failure } = LINES[controller.name] ?? {};
  log.v(1)?.info('controllermanager.go:689', 'Controller starting...', { controller: realNameOf(controller) });
  if (start) log.info(`${file}:${start[0]}`, start[1], start[2]);
  loop.onFailure = (key, error) => {
    // The next try reads the newer object.
    if (isConflict(error)) return;
    const place = failure ? `${file}:${failure[0]}` : 'runtime.go:221';
    const words = failure?.[1];
    const logger = failure ? 'UnhandledError' : realNameOf(controller);
    const fields =
      typeof words === 'function' ? { err: words(key, error.message), logger } : { err: error, logger, key };
    const message = typeof words === 'string' ? words : 'Unhandled Error';
    log.write({ level: 'error', place, message, fields }, topicOf(error));
  };
}
