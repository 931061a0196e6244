// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import type { ChapterView, QuizView } from '../../../app/contracts/lab/index.ts';
import { lessonOfChapter } from './lesson.ts';
import { nextSpeech, NOTHING_HEARD } from './next-speech.ts';

type Answers = Partial<QuizView>[];

function momentOf(answers: Answers) {
  const quiz = answers.map((answer) => ({ question: 'Who?', options: [], explanations: {}, hints: [], ...answer }));
  const chapter = { id: 'one', title: 'One', steps: [], blocks: [], predictions: {}, quiz };
  return { ...NOTHING_HEARD, lesson: lessonOfChapter(chapter as unknown as ChapterView) };
}

const right = { given: 'etcd', verdict: 'right' } as const;
const wrong = { given: '`kubelet`', verdict: 'wrong' } as const;
const explanations = { etcd: 'It stores <code>Pods</code>.', '`kubelet`': 'It only runs them' };

test.each<[string, Answers, Answers, string]>([
  ['a right answer', [{}], [{ ...right, explanations }], 'Question 1: etcd. Correct. It stores Pods.'],
  [
    'a wrong answer',
    [{}],
    [{ ...wrong, explanations, hints: ['Think of `/registry`.'] }],
    'Question 1: kubelet. Not quite. It only runs them. Think of /registry.',
  ],
  ['a second wrong answer', [wrong], [{ ...wrong, given: 'DNS' }], 'Question 1: DNS. Not quite.'],
  ['the same answer to the next question', [right, {}], [right, right], 'Question 2: etcd. Correct.'],
  ['an answer of an earlier sitting', [right, {}], [right, {}], ''],
])('the quiz after %s', (_, before, after, said) => {
  const [heard] = nextSpeech(NOTHING_HEARD, momentOf(before));
  const [, ...sentences] = nextSpeech(heard, momentOf(after));
  expect(sentences.join(' ')).toBe(said);
});
