import { EXAMS, type ExamId } from '../../../app/contracts/practice/index.ts';
import { GOALS } from '../../../app/shared/goals/goals.ts';
import { lostAndLeft, nextIn, planOf, type Records } from '../../../app/shared/goals/plan.ts';
import { count } from '../../ui/format.ts';

/** What mock exams have changed in an exam's plan. It is read off that plan, so Home shows the same numbers. */
export function planSummary(exam: ExamId, records: Records): string {
  const { items, stages } = planOf(GOALS[exam], records);
  if (!nextIn(items)) return 'You have finished your plan for this exam.';
  const lost = lostAndLeft(items).length;
  const later = stages.find(({ lostElsewhere }) => lostElsewhere !== undefined)?.lostElsewhere ?? lost;
  const split = later > 0 && later < lost ? `: ${lost - later} now and ${later} later` : '';
  const proved = items.filter(({ id, state }) => state === 'known' && !records.knownChapters.includes(id));
  const titles = new Intl.ListFormat('en-GB').format(proved.map(({ title }) => `“${title}”`));
  return [
    lost > 0 && `Your ${EXAMS[exam].name} plan brings back ${count(lost, 'task')} that lost points${split}.`,
    proved.length > 0 && `Your solutions show that you can skip ${titles}.`,
  ]
    .filter(Boolean)
    .join(' ');
}
