// An incident's saved `hints` is 0 without help, 1 after help of any kind, and one more for each hint that was opened.
// Releases whose incidents had no hints wrote only 0 and 1, and take any higher number for help too.
import type { StepProgress } from './progress.ts';

type Help = Pick<StepProgress, 'hints'>;

export const hintsOpened = ({ hints }: Help): number => Math.max(0, hints - 1);

/** After help that opens no hint, such as the map, Why or the reason against a wrong answer. */
export const withOtherHelp = ({ hints }: Help): Help => ({ hints: Math.max(1, hints) });

export const wasHelped = (progress: StepProgress | undefined): boolean =>
  progress !== undefined && ((progress.solutionShown && !progress.wasUnaided) || progress.hints > 0);

export const earnedPoint = (progress: StepProgress | undefined): boolean =>
  progress?.state === 'done' && !wasHelped(progress);

/** What an incident that starts over keeps of its help. A skip counts, because it shows the cause. */
export function helpSoFar(progress: StepProgress): Help {
  const wasSkipped = progress.state === 'skipped' && !progress.isNew;
  return wasSkipped || wasHelped(progress) ? withOtherHelp(progress) : { hints: 0 };
}

export const withNextHint = (help: Help, total: number): Help => ({
  hints: 1 + Math.min(total, hintsOpened(help) + 1),
});
