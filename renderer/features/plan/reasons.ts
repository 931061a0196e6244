import { FIRST_MOCK_EXAM } from '../../../app/shared/goals/goal.ts';
import { lostAndLeft, type Plan, type PlanItem, type Records } from '../../../app/shared/goals/plan.ts';
import { count } from '../../ui/format.ts';

function ownReason({ kind, id, state, inExam }: PlanItem, { chapters, tasks, challenges }: Records): string {
  switch (kind) {
    case 'chapter':
      return state === 'later'
        ? 'You skipped some of its steps.'
        : (chapters.find((one) => one.id === id)?.summary ?? '');
    case 'challenge':
      return challenges.find((one) => one.id === id)?.summary ?? '';
    case 'placement':
      return 'Short exercises show which chapters you can skip.';
    case 'what-if':
      return 'Predict what a cluster does in situations that no chapter has shown, and then watch it.';
    case 'exam':
      return id === FIRST_MOCK_EXAM.id
        ? 'It shows where you stand. The tasks that lose points come back into your plan.'
        : 'You have been through your plan. See what you can do under time pressure.';
    case 'task': {
      const task = tasks.find((one) => one.id === id);
      if (inExam && !inExam.isVisited) return 'You did not open this task in your mock exam.';
      if (inExam?.score) return 'You solved part of this task in your mock exam.';
      if (inExam) return 'You got no points for this task in your mock exam.';
      if (task?.last) return 'You did not solve this task last time.';
      return `Use what “${chapters.find((one) => one.id === task?.chapter)?.title}” taught, with no steps to follow.`;
    }
  }
}

function whatHappenedTo(lost: readonly PlanItem[]): string {
  return lost.some(({ inExam }) => inExam?.isVisited) ? 'did not solve' : 'did not open';
}

/** Why this item is the next one. */
export function reasonFor(item: PlanItem, plan: Plan, records: Records): string {
  if (item.returnedBy) {
    const { kind, title } = item.returnedBy;
    return `Placement let you skip this chapter, but you have since missed the ${kind} “${title}”, which it teaches.`;
  }
  const own = ownReason(item, records);
  const lost = lostAndLeft(plan.items);
  if (lost.length === 0 || item.wasLost) return own;
  const taught = records.tasks.find(({ id, chapter }) => chapter === item.id && lost.some((one) => one.id === id));
  if (item.kind === 'chapter' && taught)
    return `In your mock exam you ${taught.last ? 'lost points on' : 'did not open'} “${taught.title}”. This chapter teaches it.`;
  return `${own} Your plan now has ${count(lost.length, 'task')} that you ${whatHappenedTo(lost)} in a mock exam, each after its chapter.`;
}
