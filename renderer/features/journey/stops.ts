// Which frames a learner is shown, and in which words, depends on the components that have been taught.
import { kindOf } from '../../diagram/parts.ts';
import type { StoryFrame } from '../../diagram/story.ts';

/** The kinds of component that have been taught. Undefined: all. Empty: the overview. */
export type Taught = ReadonlySet<string> | undefined;

/** The positions of the frames that can be drawn with these components. */
export function stopsOf(frames: readonly StoryFrame[], taught: Taught): number[] {
  const isDrawn = (id: string): boolean => id === 'you' || kindOf(id) === 'pod' || taught!.has(kindOf(id));
  const isStop = (frame: StoryFrame): boolean => {
    if (!taught) return true;
    return taught.size === 0 ? overviewSentence(frame) !== undefined : isDrawn(frame.from) && isDrawn(frame.to);
  };
  return frames.flatMap((frame, index) => (isStop(frame) ? [index] : []));
}

export function sentenceOf(frame: StoryFrame, taught: Taught): string {
  return (taught?.size === 0 && overviewSentence(frame)) || frame.summary;
}

/** Without the name of any component. Undefined for what cannot be told that way. */
function overviewSentence(frame: StoryFrame): string | undefined {
  const { act, badge, objects, count, nodes, from, isProblem, ghost } = frame;
  const first = objects[0];
  if (!first || ghost) return undefined;
  const arePods = objects.every(({ kind }) => kind === 'Pod');
  const what = count === 1 ? `${first.kind} ${first.name}` : `${count} ${arePods ? 'Pods' : 'objects'}`;
  const where = nodes.length > 1 ? `${nodes.length} nodes` : (nodes[0] ?? 'a node');
  const isFromNode = kindOf(from) === 'kubelet';
  if (act === 'request') return `${frame.component} asked the control plane to ${badge} ${what}.`;
  if (act === 'answer') return `The control plane answered: ${badge}.`;
  if (!arePods) return act === 'store' ? `The control plane stored ${what}.` : undefined;
  if (act === 'create') return `The control plane created ${what}.`;
  if (act === 'choose') return `The control plane ${isProblem ? 'found no node' : `chose ${where}`} for ${what}.`;
  if (act === 'deliver') return `${what} reached ${where}.`;
  if (act === 'run') return `${badge} for ${what}, on ${where}.`;
  if (act === 'delete') return isFromNode ? `${what} stopped and left ${where}.` : `The control plane deleted ${what}.`;
  return act === 'update' && isFromNode ? `${where} reported on ${what}: ${badge}.` : undefined;
}
