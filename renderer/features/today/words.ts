import type { RepOutcome, RepSort, RepView, SkillState, SkillView } from '../../../app/contracts/practice/index.ts';
import { count } from '../../ui/format.ts';

export const NEXT_SHORTCUT = 'Mod+Enter';
export const GIVE_UP_SHORTCUT = 'Mod+Shift+Y';
export const HELP_SHORTCUT = 'F4';

export const SORT_TITLES: Readonly<Record<RepSort, string>> = {
  do: 'Do it in the terminal',
  repair: 'Repair one fault',
  read: 'Read it off the cluster',
  predict: 'Predict',
};

export const STATE_WORDS: Readonly<Record<SkillState, { readonly title: string; readonly meaning: string }>> = {
  new: { title: 'New', meaning: 'You have not learned it here yet.' },
  assumed: { title: 'Assumed', meaning: 'You probably know it, and a round will test it.' },
  learning: { title: 'Learning', meaning: 'You have met it, and are still practicing it.' },
  solid: { title: 'Solid', meaning: 'You recalled it without help, on a later day than you learned it.' },
  fading: { title: 'Fading', meaning: 'You have not used it for a while.' },
};

const BASIS_WORDS: Readonly<Record<NonNullable<SkillView['basis']>, string>> = {
  'missed-in-placement': 'Placement asked for it, and you did not know it yet.',
  'missed-in-exam': 'A mock exam asked for it, and you did not solve that task yet.',
  skipped: 'Placement did not ask for it, but assumes that you know its chapter. A round will test it.',
  implied: 'You passed a skill that builds on it. Rounds test it once you have begun or skipped its chapter.',
};

export const meaningOf = ({ state, basis }: SkillView): string =>
  basis ? BASIS_WORDS[basis] : STATE_WORDS[state].meaning;

/** Under the solution of a rep that changes the cluster. */
export function replayText({ replay }: RepView): string {
  if (!replay) return 'The replay and a new try both start the cluster afresh, without your changes.';
  return replay.state === 'playing'
    ? 'The cluster has started afresh, without your changes. The solution plays on the map, not in your terminal.'
    : 'The solution ran on a fresh cluster, without your changes. If it changed an object, the map shows that.';
}

export const RESULT_WORDS: Readonly<Record<RepOutcome['result'], string>> = {
  pass: 'Passed',
  helped: 'Passed with help',
  miss: 'Missed',
  met: 'Not counted',
};

export const NOT_UNDERSTOOD = 'Orrery did not understand your answer, so the skill stays as it was.';

export function verdictOf({ result, reason }: RepOutcome, isQuestion: boolean): string {
  if (result === 'helped') return 'Done, with help';
  if (result === 'met') return RESULT_WORDS.met;
  if (result === 'pass') return isQuestion ? 'Correct' : 'Done';
  return { wrong: 'Not quite', 'gave-up': 'Here is how' }[reason ?? 'wrong'];
}

export const timeText = (seconds: number): string =>
  seconds < 120 ? `${Math.max(1, seconds)} s` : `${Math.round(seconds / 60)} min`;

/** A skill that is due waits for its turn, so no day is promised for it. */
export function returnText({ dueInDays }: SkillView): string {
  if (dueInDays === undefined) return '';
  if (dueInDays === 0) return 'Due in a round soon';
  return dueInDays === 1 ? 'Due tomorrow' : `Due in ${count(dueInDays, 'day')}`;
}
