// What the stored results say about skills. They are judged when they are read, so no record is ever rewritten.
import type { TaskSummary } from '../../contracts/practice/index.ts';
import type { Evidence } from './evidence.ts';

/**
 * A result counts only for the skills that every right solution of its task needs. For the task's other skills it
 * counts for none, and only shows that the learner practiced on that day.
 */
export function judgedEvidence(
  stored: readonly Evidence[],
  tasks: readonly Pick<TaskSummary, 'id' | 'credits'>[],
): Evidence[] {
  const credits = new Map(tasks.map((task) => [task.id, task.credits]));
  const roundsWithPass = new Set(stored.filter(({ result }) => result === 'pass').map(({ round }) => round));
  return stored.map((one) => {
    if (one.source === 'placement' && one.result === 'miss' && !roundsWithPass.has(one.round))
      return { ...one, isNewcomersMiss: true };
    if (one.source !== 'task' && one.source !== 'exam') return one;
    const [, task = ''] = one.id.split('/');
    return credits.get(task)?.includes(one.skill) === false ? { ...one, skill: `task/${task}` } : one;
  });
}
