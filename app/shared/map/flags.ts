// An object for which Why has a warning or a fault, whatever its status says.
import type { FaultMark } from '../../contracts/explain/diagnosis.ts';
import type { Item } from './item.ts';
import type { Caption } from './typesetter.ts';

export interface DrawnFlag {
  readonly state: 'waiting' | 'failed';
  readonly caption: Caption;
  /** For a screen reader. */
  readonly spoken: string;
}

export function flagOf({ tone, wordings, summary }: FaultMark): DrawnFlag {
  const isFault = tone === 'bad';
  return {
    state: isFault ? 'failed' : 'waiting',
    caption: { wordings: [...wordings, isFault ? 'fault' : 'warning'], tone: isFault ? 'bad' : 'warn', isBrief: true },
    spoken: summary,
  };
}

/** The words of an object that waits in vain. */
export const asFault = (caption: Caption): Caption => (caption.tone === 'warn' ? { ...caption, tone: 'bad' } : caption);

/** What has a fault must not look as if it were on its way. */
export const waitsInVain = (state: Item['state'], flag: DrawnFlag | undefined): boolean =>
  state === 'waiting' && flag?.state === 'failed';
