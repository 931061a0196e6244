// How a view shows the tone that the host has decided. No view judges an object itself.
import type { Flag } from '../contracts/explain/diagnosis.ts';
import type { Health } from '../contracts/explain/health.ts';
import { objectKey } from './diagram/object-key.ts';

const HEALTH = { bad: 'failed', warning: 'warning', waiting: 'waiting', past: 'idle' } as const;

export const flagsByKey = (flags: readonly Flag[] = []): Map<string, Flag> =>
  new Map(flags.map((flag) => [objectKey(flag.object), flag]));

/** A flag replaces what the object's status suggests. */
export const shownHealth = <Own>(own: Own, flag: Flag | undefined): Own | Health => (flag ? HEALTH[flag.tone] : own);

/** The flag's words, unless the status admits the trouble in its own, as `ImagePullBackOff` does. */
export function briefOf(own: string | undefined, flag: Flag | undefined): string | undefined {
  const admitsTrouble = own === 'failed' || own === 'waiting' || own === 'terminating';
  return admitsTrouble && flag?.tone !== 'warning' ? undefined : flag?.brief;
}
