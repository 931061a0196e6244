// Fields and values that content may no longer use. Each is refused with what takes its place.
import * as z from 'zod';
import { HELD_TOPICS } from './view.ts';

export const removedField = (advice: string) => z.never({ error: `was removed. ${advice}` }).optional();

const REMOVED_TOPICS: ReadonlyMap<unknown, string> = new Map([
  ['answer', 'band'],
  ['counts', 'band'],
  ['paths', 'map'],
  ['inside', 'map'],
  ['leaders', 'map'],
]);

/** An entry of `holdsBack`. */
export const heldTopic = z.enum(HELD_TOPICS, {
  error({ input }) {
    const replacement = REMOVED_TOPICS.get(input);
    if (replacement) return `${String(input)} was removed. Use ${replacement}.`;
    return `${String(input)} is none of ${HELD_TOPICS.join(', ')}`;
  },
});
