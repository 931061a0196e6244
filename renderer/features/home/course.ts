import type { ChapterSummary } from '../../../app/contracts/lab/index.ts';
import { count } from '../../ui/format.ts';

type Steps = Pick<
  ChapterSummary,
  'stepsDone' | 'stepsSkipped' | 'stepsTotal' | 'stepsNew' | 'isFinished' | 'incidentsLeft'
>;

/** A skipped step is not done. */
export const isComplete = ({ stepsDone, stepsTotal, isFinished }: Steps): boolean =>
  isFinished ?? (stepsTotal > 0 && stepsDone === stepsTotal);

export const isStarted = ({ stepsDone, stepsSkipped }: Steps): boolean => stepsDone + stepsSkipped > 0;

export function progressText(steps: Steps): string {
  if (steps.incidentsLeft) return `Complete, ${count(steps.incidentsLeft, 'incident')} to go`;
  if (isComplete(steps)) return steps.stepsNew ? `Complete, ${count(steps.stepsNew, 'new step')}` : 'Complete';
  const done = `${steps.stepsDone} of ${count(steps.stepsTotal, 'step')} done`;
  return steps.stepsSkipped > 0 ? `${done}, ${steps.stepsSkipped} skipped` : done;
}
