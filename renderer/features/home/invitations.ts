// What Home suggests doing next.
import type { AttemptView } from '../../../app/contracts/ipc/exams.ts';
import { DEFAULT_PLAYGROUND, type WorkspaceSummary } from '../../../app/contracts/ipc/workspaces.ts';
import { isLeft, minutesLeftIn, plannedItem, type PlanItem } from '../../../app/shared/goals/plan.ts';
import { goal } from '../../state/goal.svelte.ts';
import type { PlanState } from '../../state/plan.svelte.ts';
import { count, formatMinutes } from '../../ui/format.ts';
import type { ExamsState } from '../exam/exams.svelte.ts';
import { examTitle, formatDate } from '../exam/words.ts';
import { reasonFor } from '../plan/reasons.ts';
import { practice } from '../practice/practice.svelte.ts';
import type { TodayState } from '../today/today.svelte.ts';

export interface Invitation {
  readonly open: () => unknown;
  readonly eyebrow?: string;
  readonly title: string;
  readonly text: string;
  readonly action: string;
  readonly note?: string;
  /** Its wording as a link, where another invitation leads. */
  readonly link?: string;
}

interface Situation {
  readonly plan: PlanState;
  readonly exams: ExamsState;
  readonly today: TodayState;
  /** The workspace that was opened last. */
  readonly last: WorkspaceSummary | undefined;
  readonly onopen: (id: string) => void;
}

function examInvitation(
  { id, exam, state, score, startedAt, current, tasks }: AttemptView,
  exams: ExamsState,
): Invitation {
  const eyebrow = `${examTitle(exam)} · ${formatDate(startedAt)}`;
  if (state === 'running') {
    const text = `You are at task ${current} of ${tasks.length}.`;
    return { open: () => exams.resume(), eyebrow, title: 'Your exam is in progress', text, action: 'Continue' };
  }
  const outcome = score?.hasPassed ? 'You passed with' : 'You scored';
  return {
    open: () => exams.show({ attempt: id }),
    eyebrow,
    title: score ? `${outcome} ${score.percent}%` : 'Your exam is being graded',
    text: 'Compare your work with the solutions, and try any task again.',
    action: 'Review the result',
    link: 'Review your mock exam',
  };
}

function itemInvitation(item: PlanItem, plan: PlanState, eyebrow: string): Invitation {
  const place = plan.placeOf(item.id);
  return {
    open: () => plan.open(item),
    eyebrow: place ? `${eyebrow} · ${place}` : eyebrow,
    title: item.title,
    text: reasonFor(item, plan.current, plan.records),
    action: item.kind === 'task' ? 'Open the task' : 'Continue',
    note: `${formatMinutes(minutesLeftIn([item]))}${item.progress > 0 ? ' left' : ''}`,
    link: `Go on with “${item.title}”`,
  };
}

function endInvitation({ plan, onopen }: Situation): Invitation {
  const { exam, title: eyebrow } = plan.current.goal;
  const title = 'You finished your plan';
  const [suggestion] = (exam && practice.overview?.exams[exam].suggestions) ?? [];
  if (suggestion) {
    const text = `Keep in practice with “${suggestion.task.title}”. ${suggestion.reason}`;
    return { open: () => onopen(suggestion.task.id), eyebrow, title, text, action: 'Open the task' };
  }
  const text = 'Try your own manifests in a playground, or choose another goal.';
  return { open: () => onopen(DEFAULT_PLAYGROUND), eyebrow, title, text, action: 'Open the playground' };
}

/** Incidents that are played again. The plan counts their chapter as done, so it would not offer them. */
function playAgainInvitation({ plan, last, onopen }: Situation): Invitation | undefined {
  const chapter = plan.records.chapters.find(({ id }) => last?.kind === 'chapter' && id === last.id);
  if (!chapter?.incidentsLeft) return undefined;
  return {
    open: () => onopen(chapter.id),
    eyebrow: 'Where you left off',
    title: chapter.title,
    text: `You have finished this chapter before. This time, you have ${count(chapter.incidentsLeft, 'incident')} to go.`,
    action: 'Continue',
    link: `Go on with “${chapter.title}”`,
  };
}

/** It leads if it is half done, or if there is no goal to lead instead. Undefined: it is finished. */
function lastWork(situation: Situation): { invitation: Invitation; leads: boolean } | undefined {
  const { plan, last, onopen } = situation;
  if (!last) return undefined;
  const playAgain = playAgainInvitation(situation);
  if (playAgain) return { invitation: playAgain, leads: true };
  const { kind, id, title } = last;
  if (kind === 'chapter' || kind === 'task' || kind === 'challenge') {
    const item =
      plan.current.items.find((one) => one.id === id && one.state !== 'optional') ??
      plannedItem({ kind, id }, plan.records);
    if (!item || !isLeft(item) || (kind === 'chapter' && item.state === 'later')) return undefined;
    const isBegun = item.progress > 0 || last.wasBegunBeforeSplit === true;
    const leads = !goal.chosen || isBegun || id === plan.next?.id;
    return { invitation: { ...itemInvitation(item, plan, 'Where you left off'), action: 'Continue' }, leads };
  }
  const text = 'Pick up where you left off.';
  const invitation = { open: () => onopen(id), eyebrow: `Your ${kind}`, title, text, action: 'Continue' };
  return { invitation: { ...invitation, link: `Back to “${title}”` }, leads: !goal.chosen };
}

function roundInvitation(today: TodayState): Invitation | undefined {
  const { overview } = today;
  if (!overview || overview.hasFinishedRound || overview.daily.left === 0) return undefined;
  const { done, left, minutes } = overview.daily;
  return {
    open: () => today.start({ mode: 'daily' }),
    eyebrow: `Today · about ${count(minutes, 'minute')}`,
    title: done > 0 ? `${count(left, 'rep')} to go` : `Recall ${count(left, 'skill')}`,
    text: 'One-minute exercises on what you have learned or missed, each on a fresh cluster with new values.',
    action: done > 0 ? 'Continue the round' : 'Start today’s round',
    link: `Today: ${count(left, 'skill')} · ${minutes} min`,
  };
}

/** A round that was left halfway, unless it is the plan's next item anyway. */
function whatIfInvitation({ today, plan }: Situation): Invitation | undefined {
  const open = today.overview?.openWhatIf;
  if (!open || (open.planned !== undefined && open.planned === plan.next?.id)) return undefined;
  return {
    open: () => today.start({ mode: 'what-if', planned: open.planned }),
    title: 'What if',
    text: '',
    action: 'Continue the round',
    link: `Finish your round of What if · ${open.left} left`,
  };
}

/** The first is the next action. The others are links. @param hasRounds there is something to recall */
export function invitationsFor(situation: Situation, hasRounds: boolean): [Invitation, ...Invitation[]] {
  const { plan, exams, today, last } = situation;
  if (exams.running) return [examInvitation(exams.running, exams)];
  const openedAt = last?.openedAt ?? 0;
  const placedAt = today.overview?.placedTodayAt ?? 0;
  const attempt = exams.attempts.find(({ endedAt = 0 }) => endedAt > Math.max(openedAt, placedAt));
  // What a placement or an exam has just found out comes before the work that was left for it.
  const work = attempt || placedAt > openedAt ? undefined : lastWork(situation);
  const round = hasRounds ? roundInvitation(today) : undefined;
  const next = plan.next ? itemInvitation(plan.next, plan, 'Up next') : endInvitation(situation);
  const isRoundBegun = (today.overview?.daily.done ?? 0) > 0;
  // Placement was that day's practice.
  const isRoundTooSoon = placedAt > 0 || today.overview?.isRoundTooSoon;
  const candidates = [
    { invitation: round, leads: !plan.next || isRoundBegun || (!goal.chosen && !plan.firstHour && !isRoundTooSoon) },
    {
      invitation: attempt && examInvitation(attempt, exams),
      leads: !attempt?.isResultSeen || !goal.chosen,
    },
    work,
    { invitation: next, leads: true },
    { invitation: whatIfInvitation(situation), leads: false },
  ].flatMap((one) => (one?.invitation ? { invitation: one.invitation, leads: one.leads } : []));
  const main = candidates.find(({ leads }) => leads)!.invitation;
  const links = new Map(candidates.map(({ invitation }) => [invitation.link, invitation]));
  links.delete(main.link);
  links.delete(undefined);
  return [main, ...links.values()];
}
