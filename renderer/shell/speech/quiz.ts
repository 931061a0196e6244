// Words the answered questions of a chapter's quiz for the ear.
import type { QuizView } from '../../../app/contracts/lab/index.ts';
import { joined, sentenceOf, sentences } from './sentences.ts';

/** The number and the answer make each result differ from the others, so that each is said. */
export function resultsOfQuiz(quiz: readonly QuizView[]): string[] {
  return quiz.flatMap(({ given, verdict, explanations, hints }, index) => {
    if (given === undefined || verdict === undefined) return [];
    return joined([
      `Question ${index + 1}: ${sentenceOf(given)}`,
      verdict === 'right' ? 'Correct.' : 'Not quite.',
      sentences(explanations[given]),
      ...(verdict === 'wrong' ? hints.map(sentenceOf) : []),
    ]);
  });
}
