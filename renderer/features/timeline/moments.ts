import type { StoppedComponent } from '../../../app/contracts/explain/frame.ts';
import type { CommandMoment, PastView } from '../../../app/contracts/ipc/past.ts';
import { deedOf } from './words.ts';

/** A moment that going back stops at. */
export interface Stop {
  readonly revision: number;
  /** `before kubectl apply -f web.yaml` */
  readonly label: string;
  readonly isBeforeCommand?: boolean;
  readonly stopped?: readonly StoppedComponent[];
}

/** Oldest first: the start of the history, the moment before each command, and its end. */
export function stopsIn({ first, last, marks, arrival }: PastView, commands: readonly CommandMoment[]): Stop[] {
  // Older writes have no journey to say which command they belong to.
  const singleWrites = marks
    .filter(({ revision, isFault }) => !isFault && revision <= (commands[0]?.revision ?? Infinity))
    .map(({ revision, what }) => ({
      revision: revision - 1,
      label: `before you ${deedOf(what)}`,
      isBeforeCommand: true,
    }));
  // A fault makes no revision. Of several within one, the stop is before the first.
  const faults = marks
    .filter(({ isFault }) => isFault)
    .map(({ revision, what }) => ({ revision: revision - 1, label: `before you ${what}`, isBeforeCommand: true }))
    .reverse();
  const stops = [
    { revision: first.revision, label: 'the start of the history' },
    { revision: last.revision, label: arrival ? 'where you began going back' : 'now' },
    ...faults,
    ...singleWrites,
    ...commands.map(({ command, ...moment }) => ({
      ...moment,
      label: `before ${command.split('\n')[0]}`,
      isBeforeCommand: true,
    })),
  ].filter(({ revision }) => revision >= first.revision && revision <= last.revision);
  return [...new Map(stops.map((stop) => [stop.revision, stop])).values()].sort((a, b) => a.revision - b.revision);
}

/** Most come to undo what they did last. Whoever has already gone back goes on from there. */
export function firstChoice({ arrival }: PastView, stops: readonly Stop[]): Stop {
  if (arrival) return stops.findLast(({ revision }) => revision <= arrival.revision) ?? stops[0]!;
  return stops.findLast((one) => one.isBeforeCommand) ?? stops.at(-1)!;
}
