import type { Reconcile } from '../../../app/contracts/explain/inside.ts';
import type { DrawingProps } from './drawing-props.ts';

export interface ControllerProps extends DrawingProps {
  readonly isCloud?: boolean;
}

/** One command wakes several controllers within this time. */
const SAME_COMMAND_MS = 15_000;

/** Of the controllers that acted last, the one that counted Pods tells most. */
export function actingController(reconciles: readonly Reconcile[]): Reconcile | undefined {
  const recent = reconciles.filter(({ at }) => at >= reconciles[0]!.at - SAME_COMMAND_MS);
  return recent.find(({ gap }) => gap) ?? recent.find(({ reason }) => reason) ?? recent[0];
}

export function reconcileSentence(
  { inside, cluster, isStopped, isCloud }: ControllerProps,
  reconcile: Reconcile | undefined,
): string {
  if (isCloud && isStopped)
    return 'It is not running, so nothing compares Services and Nodes with what the provider has.';
  if (isCloud && !reconcile && !inside.loops) return 'Orrery has seen no cloud controller at work in this cluster.';
  if (isCloud && !reconcile) return 'Create a Service of type LoadBalancer to see a controller run this loop.';
  if (isStopped) return 'The controller manager is not running, so nothing compares what is wanted with what is there.';
  if (!reconcile)
    return cluster.provider !== 'sim'
      ? 'Every controller runs this loop. Orrery has not seen one act on this cluster yet.'
      : 'Create or scale a Deployment to see a controller run this loop.';
  const { title, object } = reconcile;
  const loop = inside.loops?.find(({ name }) => name === reconcile.loop);
  if (loop?.running === false) return `The ${title} does not run now. This was its last work.`;
  if (loop?.retrying) return `The ${title} could not finish its work, and tries again after a backoff.`;
  const work = `The ${title} last acted on ${object.kind} ${object.name}.`;
  return inside.loops ? work : `${work} Its event is inferred.`;
}
