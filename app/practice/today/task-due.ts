import type { Attempt } from '../../contracts/practice/index.ts';
import { cardsOf, dueDay } from './cards.ts';
import { taskEvidence } from './other-evidence.ts';
import type { Learner } from './learner.ts';

/** The day on which the first of a task's skills is due. A task that credits none counts as a skill of its own. */
export function taskDueDay(task: string, attempts: readonly Attempt[], { skills, evidence, today }: Learner): number {
  const all = cardsOf(evidence, skills);
  const credited = skills.filter(({ tasks, relatedTasks }) => tasks.includes(task) && !relatedTasks?.includes(task));
  const ofSkills = credited.flatMap(({ id }) => all.get(id) ?? []);
  const cards =
    ofSkills.length > 0 ? ofSkills : [...cardsOf(taskEvidence(attempts, [{ id: task, tasks: [task] }]), []).values()];
  return Math.min(...cards.map((card) => dueDay(card, today)));
}
