// The rounds of What if that end stages of a plan. `labs/what-if/pairs.yaml` has the pairs that they name.

export const SITUATION_MINUTES = 2;

export interface PlannedRound {
  /** Saved results hold it. */
  readonly id: string;
  readonly title: string;
  readonly pairs: readonly string[];
  /** By default, those of its situations. */
  readonly minutes?: number;
}

export const FIRST_HOUR_ROUND = 'what-if-first-hour';

export const PLANNED_ROUNDS: readonly PlannedRound[] = [
  {
    id: FIRST_HOUR_ROUND,
    title: 'What if something is switched off?',
    pairs: ['from-number-to-container', 'rule-and-pods', 'serve-or-repair'],
    // A beginner reads more slowly, and the round has an ending.
    minutes: 10,
  },
  {
    id: 'what-if-control-plane',
    title: 'What if a component stops?',
    pairs: ['restart-or-replace', 'stored-or-done', 'what-a-change-needs'],
  },
  {
    id: 'what-if-nodes',
    title: 'What if Pods come and go?',
    pairs: ['reported-or-running', 'connections', 'load-balancer'],
  },
  {
    id: 'what-if-names-and-data',
    title: 'What if names or data are at stake?',
    pairs: ['dns-is-a-service', 'data-and-nodes'],
  },
  {
    id: 'what-if-everything',
    title: 'What if two things go wrong?',
    pairs: ['who-notices', 'old-rules', 'long-outage', 'cut-off'],
  },
];

export const plannedRound = (id: string | undefined): PlannedRound | undefined =>
  PLANNED_ROUNDS.find((round) => round.id === id);
