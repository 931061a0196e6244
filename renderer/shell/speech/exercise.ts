// Words a situation, rep, practice task or exam task for the ear, as a lesson of one step.
import type {
  RepView,
  RoundView,
  SituationView,
  TaskCheckView,
  TaskView,
} from '../../../app/contracts/practice/index.ts';
import { feedbackHtml } from '../../../app/shared/feedback.ts';
import { verdictText } from '../../features/practice/words.ts';
import { PHASE_WORDS, scoreText, UNCOUNTED_WORDS } from '../../features/today/situation-words.ts';
import { NEXT_SHORTCUT, NOT_UNDERSTOOD, verdictOf } from '../../features/today/words.ts';
import { count } from '../../ui/format.ts';
import type { Lesson } from './next-speech.ts';
import { joined, sentenceOf, sentences } from './sentences.ts';

type Round = Pick<RoundView, 'size' | 'hasNext'>;

const HOW_TO_ANSWER =
  'Left and Right move between the answers, and Space chooses. Tab leads to the next question, and then to “Play it”.';

function lessonOf(id: string, title: string, task: string, result?: string): Lesson {
  const steps = [{ id, state: 'open' as const, work: { task, checks: [] } }];
  return { id, title: sentenceOf(title), steps, results: result ? [result] : [] };
}

const numbered = (noun: string, number: number, { size }: Round, title: string): string =>
  size > 1 ? `${noun} ${number} of ${size}: ${title}` : title;

function wayOn({ hasNext }: Round): string {
  const key = NEXT_SHORTCUT.replace('Mod', navigator.platform.startsWith('Mac') ? 'Command' : 'Control');
  return `${key} ${hasNext ? 'goes to the next one' : 'finishes the round'}.`;
}

export function lessonOfSituation(situation: SituationView, round: Round): Lesson {
  const { key, number, title, statement, questions } = situation;
  const task = joined([sentences(statement), questions[0] && sentenceOf(questions[0].ask), HOW_TO_ANSWER]);
  return lessonOf(key, numbered('Situation', number, round, title), task, stateOf(situation, round));
}

function stateOf(situation: SituationView, round: Round): string | undefined {
  const { phase, questions, prediction, result, uncounted } = situation;
  if (phase === 'playing') return 'It is playing. The result follows in a moment.';
  if (phase === 'repairing') return 'It is being repaired.';
  if (!result) return undefined;
  if (phase !== 'played') return joined([sentenceOf(PHASE_WORDS[phase]), wayOn(round)]);
  const outcomes = questions.map(({ label }, index) => {
    const [said, observed] = [prediction?.[index], result.observed[index]?.value];
    if (said === observed) return `${label}: ${observed}, as you said.`;
    return joined([`${label}: ${observed}.`, typeof said === 'string' && `You said ${said}.`]);
  });
  return joined([
    sentenceOf(scoreText(situation)),
    ...outcomes,
    uncounted && UNCOUNTED_WORDS[uncounted],
    uncounted !== 'diverged' && sentences(result.explanation),
    wayOn(round),
  ]);
}

export function lessonOfRep({ key, number, title, statement, question, outcome }: RepView, round: Round): Lesson {
  const result =
    outcome &&
    joined([
      sentenceOf(verdictOf(outcome, question !== undefined)),
      outcome.result === 'met' && NOT_UNDERSTOOD,
      ...outcome.mistakes.map(feedbackHtml).map(sentences),
      outcome.rightAnswer && sentenceOf(`The answer is ${outcome.rightAnswer}`),
      sentences(outcome.solution.explanation),
      wayOn(round),
    ]);
  const task = joined([sentences(statement), sentences(question?.prompt)]);
  return lessonOf(key, numbered('Rep', number, round, title), task, result);
}

function spokenFailure({ name, role, finding, observed, tip, isUnclear }: TaskCheckView): string {
  const failure = role === 'constraint' ? 'Broken rule' : 'Not met';
  return joined([
    `${isUnclear ? 'No points' : failure}: ${sentences(name)}`,
    sentences(finding),
    observed && sentenceOf(`Found: ${observed}`),
    sentences(feedbackHtml({ tip })),
  ]);
}

export function lessonOfTask(task: TaskView): Lesson {
  const { id, seed, title, statement, result, checkCount } = task;
  const score =
    result && `Check ${checkCount}: ${result.points} of ${count(result.maxPoints, 'point')}. ${verdictText(task)}`;
  const failed = result?.checks.filter(({ state }) => state === 'failing').map(spokenFailure) ?? [];
  return lessonOf(`${id}/${seed}`, title, taskOf(statement), score && joined([score, ...failed]));
}

/** @param title with the task's number, which also tells it from the others */
export const lessonOfExamTask = (title: string, statement: TaskView['statement']): Lesson =>
  lessonOf(title, title, taskOf(statement));

const taskOf = ({ html, question }: TaskView['statement']): string =>
  joined([sentences(html), sentences(question?.prompt)]);
