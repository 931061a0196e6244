// What the window and the book show of What if. The files' schemas are in `../lab/situation.ts`.

/** Two situations that differ in one thing. */
export interface Pair {
  readonly id: string;
  /** What both test. It would give a situation away. */
  readonly name: string;
  /** These two name the passage to reread. */
  readonly chapter: string;
  readonly section: string;
  readonly situations: readonly [string, string];
}

/** An option for each question. `null`: "I don't know". */
export type Prediction = readonly (string | null)[];

export interface OutcomeQuestion {
  readonly label: string;
  readonly ask: string;
  readonly options: readonly string[];
}

/** An outcome, and what it was read from. */
export interface Observed {
  readonly value: string;
  readonly command?: string | undefined;
  readonly output: string;
}

/** A command, with its output once it has ended, or a wait. */
export type ShownLine = { readonly command: string; readonly output?: string } | { readonly waitSeconds: number };

/** All that is known before it plays. */
export interface SituationText {
  readonly id: string;
  readonly title: string;
  /** HTML. */
  readonly statement: string;
  readonly needs: readonly string[];
  readonly questions: readonly OutcomeQuestion[];
}

export interface SituationAnswer {
  readonly observed: readonly Observed[];
  /** HTML. */
  readonly explanation: string;
  readonly pair: Pair;
  /** A sentence on whether a real cluster does the same. */
  readonly comparison: string;
}

/** `repeated`: it was played before. `tried`: the learner changed its cluster first. `diverged`: the run went another way. */
export type UncountedReason = 'repeated' | 'tried' | 'diverged';

export interface SituationResult extends SituationAnswer {
  readonly shows: { readonly subject?: readonly string[] | undefined; readonly inside?: string | undefined };
  /** What the map says under a Pod, by the Pod's name. */
  readonly podNotes: Readonly<Record<string, string>>;
  readonly hasRepair: boolean;
}

export type SituationPhase = 'asking' | 'playing' | 'played' | 'repairing' | 'repaired' | 'not-repaired';

export interface SituationView extends SituationText {
  readonly key: string;
  readonly number: number;
  readonly phase: SituationPhase;
  /** The cluster is no longer as the text says, so it is set up again before a play. */
  readonly isChanged: boolean;
  readonly uncounted: UncountedReason | undefined;
  /** Where visitors go after a repair, if their old address is gone. */
  readonly newAddress?: string | undefined;
  readonly hasVisitors: boolean;
  readonly prediction: Prediction | undefined;
  readonly lines: readonly ShownLine[];
  readonly repairLines: readonly ShownLine[];
  readonly result: SituationResult | undefined;
}

export interface Score {
  readonly right: number;
  readonly asked: number;
}

/** A situation in the list of all. */
export interface ListedSituation {
  readonly id: string;
  readonly title: string;
  readonly pair: Pair;
  /** The chapters that it needs, and that the learner has neither begun nor been told to skip. */
  readonly unread: readonly string[];
  /** Of its first play. `met`: it did not count. */
  readonly result: 'pass' | 'miss' | 'met' | undefined;
  /** Earlier releases did not save it. */
  readonly score: Score | undefined;
}

export interface PredictionResult extends ListedSituation {
  /** Of this round's play. */
  readonly result: 'pass' | 'miss' | 'met';
  readonly isTwinDue: boolean;
}

/** A situation in the book. */
export type RecordedSituation = SituationText & SituationAnswer & { readonly lines: readonly ShownLine[] };

export interface RecordedRound {
  readonly title: string;
  readonly anchor: string;
  readonly situations: readonly RecordedSituation[];
}
