import { INSIDE_COMPONENTS } from '../../../app/contracts/lab/view.ts';
import { placeOfItem, type NodePlace } from '../../../app/shared/inside-node/place.ts';
import type { Selection } from '../../state/inspector.svelte.ts';

/** One etcd member or one controller opens the component that it belongs to. */
export function insideComponentOf(id: string): (typeof INSIDE_COMPONENTS)[number] | undefined {
  return INSIDE_COMPONENTS.find((name) => name === id.split('/')[0]);
}

export function nodePlaceOf(target: Selection): NodePlace | undefined {
  return placeOfItem(target.type === 'object' ? target.ref : target.id);
}

export function canLookInside(target: Selection): boolean {
  if (nodePlaceOf(target)) return true;
  return target.type === 'object' ? target.ref.kind === 'Pod' : insideComponentOf(target.id) !== undefined;
}
