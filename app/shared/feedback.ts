import type { Feedback } from '../contracts/lab/index.ts';

/** HTML. A failed check as one text, for the ear, a report or a terminal. */
export const feedbackHtml = ({ finding, tip }: Feedback): string =>
  [finding, tip && `Tip: ${tip}`].filter(Boolean).join(' ');
