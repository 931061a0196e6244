import { notSimulatedMessage } from '../../../shared/not-simulated-message.ts';
import type { Pod, Stored } from '../../../contracts/k8s/index.ts';
import type { Cause } from '../../../contracts/trace/index.ts';
import { runtimeClasses } from '../../client/resource-types.ts';
import { RuntimeError } from '../../container-runtime/cri.ts';
import { isNotFound } from '../../machinery/status.ts';
import { sandboxConfig } from './configs.ts';
import type { WorkerContext } from './context.ts';
import { unenforcedSettings } from './unenforced.ts';
import { logSandboxFailure } from './log-lines.ts';

export interface SandboxStart {
  readonly context: WorkerContext;
  readonly pod: Stored<Pod>;
  /** How many sandboxes the Pod had before. */
  readonly attempt: number;
  readonly cause: Cause;
  event(type: 'Normal' | 'Warning', reason: string, message: string): void;
}

/**
 * The Pod's own namespaces, in which its containers start. False: it could not be made, and an event says why.
 *
 * @throws when the runtime or the API server is away
 * models pkg/kubelet/kuberuntime: SyncPod, createPodSandbox
 */
export async function startSandbox({ context, pod, attempt, cause, event }: SandboxStart): Promise<boolean> {
  if (attempt > 0) event('Normal', 'SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.');
  const settings = context.settings();
  const resolvConf = context.volumes.readHostFile(settings.resolvConf);
  const fail = (problem: string): false => {
    logSandboxFailure(context.log, pod, problem);
    event('Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${problem}`);
    return false;
  };
  if (resolvConf === undefined) return fail(`open ${settings.resolvConf}: no such file or directory`);
  try {
    await context.runtime.runPodSandbox(
      sandboxConfig(pod, attempt, settings, resolvConf),
      await runtimeHandler(context, pod, cause),
      cause,
    );
    for (const notice of unenforcedSettings(pod)) event('Warning', 'NotSimulated', notSimulatedMessage(notice));
    return true;
  } catch (error) {
    if (!isNotFound(error) && !(error instanceof RuntimeError && error.code === 'Unknown')) throw error;
    return fail((error as Error).message);
  }
}

/** models pkg/kubelet/runtimeclass: LookupRuntimeHandler */
async function runtimeHandler({ client }: WorkerContext, { spec }: Stored<Pod>, cause: Cause): Promise<string> {
  return spec?.runtimeClassName
    ? (await client.get(runtimeClasses, undefined, spec.runtimeClassName, cause)).handler
    : '';
}
