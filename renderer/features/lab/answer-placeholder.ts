import type { QuestionView } from '../../../app/contracts/lab/index.ts';

const PLACEHOLDERS = {
  number: 'A number',
  duration: 'A duration, such as 90s',
  // This type also compares addresses, labels and versions.
  name: 'Your answer',
  path: 'A path',
  text: 'Your answer',
};

export const placeholderOf = ({ type = 'text' }: QuestionView): string => PLACEHOLDERS[type];
