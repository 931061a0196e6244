import type { ChapterView } from '../contracts/lab/index.ts';
import { shownChecks } from '../shared/map/held-back/open-questions.ts';
import type { OpenStep } from '../workspaces/step-brief.ts';

/** @param id by default, the current step's */
export function openStepOf({ title, steps, blocks, drills }: ChapterView, id?: string): OpenStep | undefined {
  const step = steps.find((one) => one.isActive && one.id === (id ?? one.id));
  if (!step) return undefined;
  const text = blocks.flatMap((block) => (block.type === 'task' && block.step === step.id ? block.html : []));
  const incident = drills.flatMap(({ calls }) => calls).find((call) => call.step === step.id);
  return {
    title: `${title}, step ${steps.indexOf(step) + 1}${step.title ? `: ${step.title}` : ''}`,
    html: incident?.report ?? text.join('\n'),
    question: step.question,
    checks: shownChecks(step),
  };
}
