import { OrreryError } from '../base/errors/index.ts';
import type { Classifier } from '../contracts/ipc/assistance.ts';
import { classify, OPEN_GATE } from '../lab-server/assistance.ts';
import type { Handlers } from '../contracts/ipc/host.ts';
import type { RequestChannel, WorkspaceKindName } from '../contracts/ipc/index.ts';
import { REQUEST_CLASSES } from '../contracts/ipc/request-classes.ts';
import { Defect, logDefect } from '../shared/defect.ts';
import { nothingOpen, type Workspaces } from './workspaces.ts';

/** The kind of workspace whose activity answers the channels with this prefix. */
const KIND_BY_PREFIX: Readonly<Record<string, WorkspaceKindName>> = {
  lab: 'chapter',
  practice: 'task',
  challenge: 'challenge',
};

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
  if (!handler) throw missingHandler(channel, workspaces.session?.definition.kind);
  const assistance = classify(REQUEST_CLASSES[channel] as Classifier<unknown>, payload);
  const connection = handler === appHandlers[channel] ? undefined : workspaces.session?.connection;
  try {
    return await (workspaces.session?.gate ?? OPEN_GATE).run(assistance, () => handler(payload));
  } catch (cause) {
    if (!connection || connection === workspaces.session?.connection) throw cause;
    // Its cluster was stopped under it, so the failure says nothing to the learner.
    logDefect(cause);
    throw new OrreryError('workspace-not-open', 'The workspace was closed before it could answer.', { cause });
  }
}

/** A request for another kind of workspace came too late. Any other should have had a handler. */
function missingHandler(channel: RequestChannel, openKind: WorkspaceKindName | undefined): Error {
  const kind = KIND_BY_PREFIX[channel.split(':')[0]!];
  if (kind === undefined || kind === openKind) return new Defect(`Nothing answers ${channel} in a ${openKind}.`);
  return new OrreryError('workspace-not-open', 'This cannot be done in the open workspace.');
}
