// What a task does on a real cluster before its set-up.
import type { Cluster } from '../../cluster/cluster.ts';
import type { Operation } from '../../cluster/ownership/capability.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import type { DrawnTask } from '../tasks/draw.ts';

/** A real cluster takes a while to set up. The second notice replaces the first. */
export const BEING_SET_UP: Notice = {
  id: 'task-setup',
  severity: 'info',
  title: 'The task is being set up',
  message: 'Wait until it is ready before you change anything.',
};
export const READY: Notice = { ...BEING_SET_UP, title: 'The task is ready', message: 'You can begin.' };

const IMAGE = /image[=:] *\\?["']?([\w./:@-]+)/g;
/** Objects that are created again get new values for these fields. */
const IDENTITY = /\.(uid|volumeName)\b/;

/**
 * Sets other workspaces aside. Each seed is a workspace of its own there, so an attempt never meets an earlier one's objects.
 * @returns the names of the captured values that are outdated, because the attempt's objects were created again
 */
export async function enterCluster(cluster: Cluster, drawn: DrawnTask, operation: Operation): Promise<string[]> {
  const { id, title } = drawn.summary;
  const isRestored = await cluster.capability('ownership')?.enter({ id: `${id}/${drawn.seed}`, title }, operation);
  const captures = isRestored ? Object.entries(drawn.task.capture) : [];
  return captures.filter(([, expression]) => IDENTITY.test(expression)).map(([name]) => name);
}

/** Copies the task's images to the nodes. One that cannot be had, such as a misspelled one, is left to them. */
export async function loadImages(cluster: Cluster, { task, setup }: DrawnTask, signal: AbortSignal): Promise<void> {
  const images = cluster.capability('images');
  if (!images) return;
  const text = JSON.stringify([setup.manifests, task.files, task.solve]);
  const named = [...text.matchAll(IMAGE)].map(([, image]) => image!);
  for (const image of new Set([...task.cluster.images, ...named]))
    await images.load([image], { report() {} }, signal).catch(() => signal.throwIfAborted());
}
