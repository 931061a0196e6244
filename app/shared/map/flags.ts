// An object whose status looks fine, and for which Why has a warning or a fault.
import type { FaultMark } from '../../contracts/explain/diagnosis.ts';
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
