import type { ResetPurpose } from '../workspace/reset-confirmation.ts';

/** The question before a task starts again under the other conditions. */
export function switchPurpose(examConditions: boolean): ResetPurpose {
  const where = examConditions
    ? 'on a host that you reach with ssh, and edit with vim'
    : 'in your own shell, with the editor';
  return {
    title: examConditions ? 'Practice under exam conditions?' : 'Practice in your own shell?',
    message: `You work ${where}. This applies to new attempts at other tasks too, and resets this task.`,
    action: 'Switch and reset',
  };
}
