// When a step's set-up, view, subject and visitors replace those of the step before. No pane moves for it.
import type { LateRequest } from './late-request.ts';

/** Where the reader stands towards one step. */
export interface Arrival {
  /** `away`: it is not the current step. `near`: it is, but the map still belongs to the step before. */
  readonly place: 'away' | 'near' | 'there';
  /** How it became the current step. */
  readonly after: 'opening' | 'result' | 'skip';
  /** What its set-up waits for, if it has one to run. A hidden fault waits for the Start button. */
  readonly setUpAwaits: 'reader' | 'start' | undefined;
  /** The request that the step before asked for, although it was done without it. */
  readonly request: LateRequest | undefined;
  readonly wasShown: boolean;
}

export type ArrivalEvent =
  | ({ readonly type: 'current' } & Pick<Arrival, 'after' | 'setUpAwaits'>)
  | ({ readonly type: 'request' } & Pick<Arrival, 'request'>)
  | { readonly type: 'left'; readonly isDone: boolean }
  | { readonly type: 'cue' };

export type ArrivalAction = 'set-up' | 'forget-result' | 'show-picture';

/** What shows that the reader has come. `arrival.ts` watches for each. */
export type Cue = 'click' | 'click-or-typing' | 'scrolled-to' | 'in-view' | 'in-view-later' | 'result-seen';

type Outcome = readonly [Arrival, ...ArrivalAction[]];

export const AWAY: Arrival = {
  place: 'away',
  after: 'opening',
  setUpAwaits: undefined,
  request: undefined,
  wasShown: false,
};

const READING_CUES = { opening: 'in-view', result: 'result-seen', skip: 'in-view-later' } as const;

/** The new state, followed by what to do. */
export function nextArrival(arrival: Arrival, event: ArrivalEvent): Outcome {
  switch (event.type) {
    case 'current': {
      const next = { ...arrival, after: event.after, setUpAwaits: event.setUpAwaits };
      if (arrival.place === 'away' || next.setUpAwaits) return [{ ...next, place: 'near' }];
      // The set-up has changed the cluster, so the last result may no longer hold.
      return arrival.setUpAwaits ? [arrived(next), 'forget-result', 'show-picture'] : [next];
    }
    case 'request': {
      const next = { ...arrival, request: event.request };
      return next.request || next.setUpAwaits ? [next] : nextArrival(next, { type: 'cue' });
    }
    case 'cue':
      if (arrival.place !== 'near') return [arrival];
      return arrival.setUpAwaits ? [arrival, 'set-up'] : [arrived(arrival), 'show-picture'];
    case 'left':
      // A learner who does the step before arriving at it still gets its picture.
      if (event.isDone && !arrival.wasShown) return [{ ...AWAY, wasShown: true }, 'show-picture'];
      return [{ ...AWAY, wasShown: arrival.wasShown }];
  }
}

export function cuesOf({ place, after, setUpAwaits, request }: Arrival, isReplaying: boolean): Cue[] {
  if (place !== 'near' || setUpAwaits === 'start') return [];
  // What is typed now is taken to be the last step's request. A set-up waits for only one of them.
  if (setUpAwaits ? request === 'due' : request !== undefined) return ['click'];
  // A replay stays on the map, however far the reader scrolls.
  if (isReplaying) return ['click-or-typing'];
  return ['click-or-typing', setUpAwaits ? 'scrolled-to' : READING_CUES[after]];
}

/** The subject and the visitors are still those of the step before. */
export function isApproached({ place, after, setUpAwaits }: Arrival): boolean {
  return place === 'near' && (setUpAwaits !== undefined || after !== 'opening');
}

function arrived(arrival: Arrival): Arrival {
  return { ...arrival, place: 'there', wasShown: true };
}
