import type { Attempt } from '../../contracts/practice/index.ts';
import type { Goal, GoalItem } from '../../shared/goals/goal.ts';
import type { Records } from '../../shared/goals/plan.ts';
import { plannedRound } from '../../shared/goals/what-if-rounds.ts';

/** The records of a learner who has now finished the item, without a mistake. Placement finds nothing to skip. */
export function afterFinishing({ kind, id }: GoalItem, { exam }: Goal, records: Records): Records {
  const changed = <T extends { readonly id: string }>(all: readonly T[], change: (one: T) => Partial<T>): T[] =>
    all.map((one) => (one.id === id ? { ...one, ...change(one) } : one));
  switch (kind) {
    case 'chapter':
      return { ...records, chapters: changed(records.chapters, ({ stepsTotal }) => ({ stepsDone: stepsTotal })) };
    case 'challenge':
      return {
        ...records,
        challenges: changed(records.challenges, ({ stagesTotal }) => ({ stagesDone: stagesTotal })),
      };
    case 'task': {
      const last: Attempt = { task: id, seed: 0, at: records.now, score: 1, source: 'practice', help: 'none' };
      return { ...records, tasks: changed(records.tasks, () => ({ status: 'mastered' as const, last })) };
    }
    case 'placement':
      return { ...records, placement: 'finished' };
    case 'what-if':
      return { ...records, predicted: { ...records.predicted, [id]: plannedRound(id)?.pairs.length ?? 0 } };
    case 'exam': {
      const score = { percent: 100, hasPassed: true, domains: [] };
      return { ...records, exams: exam ? [{ exam, score, tasks: [] }, ...records.exams] : records.exams };
    }
  }
}
