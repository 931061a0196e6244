import { OrreryError } from '../base/errors/index.ts';
import type { Classifier } from '../contracts/ipc/assistance.ts';
import { classify, OPEN_GATE } from '../lab-server/assistance.ts';
import type { Handlers } from '../contracts/ipc/host.ts';
import type { RequestChannel } from '../contracts/ipc/index.ts';
import { REQUEST_CLASSES } from '../contracts/ipc/request-classes.ts';
import { nothingOpen, type Workspaces } from './workspaces.ts';

/**
 * Answers a request of the window, through the gate of the open workspace. The workspace's activity is asked first, then
 * `appHandlers`, which need no workspace, then the features of the cluster, once it is connected.
 */
export async function answerRequest(
  workspaces: Workspaces,
  appHandlers: Handlers,
  channel: RequestChannel,
  payload: unknown,
): Promise<unknown> {
  const clusterHandlers = (): Handlers | undefined => workspaces.session?.connection?.handlers;
  const find = (): Handlers[RequestChannel] =>
    workspaces.session?.activity?.handlers?.[channel] ?? appHandlers[channel] ?? clusterHandlers()?.[channel];
  if (!find() && !clusterHandlers()) await workspaces.idle;
  const handler = find() as ((payload: unknown) => unknown) | undefined;
  if (!handler && !clusterHandlers()) throw nothingOpen();
  if (!handler) throw new OrreryError('workspace-not-open', 'This cannot be done in the open workspace.');
  const assistance = classify(REQUEST_CLASSES[channel] as Classifier<unknown>, payload);
  const connection = handler === appHandlers[channel] ? undefined : workspaces.session?.connection;
  try {
    return await (workspaces.session?.gate ?? OPEN_GATE).run(assistance, () => handler(payload));
  } catch (cause) {
    if (!connection || connection === workspaces.session?.connection) throw cause;
    // Its cluster was stopped under it, so the failure says nothing.
    throw new OrreryError('workspace-not-open', 'The workspace was closed before it could answer.', { cause });
  }
}
