// Proves that the course's questions cannot be answered by the look of their options.
import type { Chapter, Check, Drill } from '../../contracts/lab/index.ts';

interface Choice {
  readonly right: string;
  readonly options: readonly string[];
}
type Questioned = Pick<Chapter, 'id' | 'track' | 'quiz' | 'steps' | 'drills'>;

/** How far a blind strategy may score from chance, in percentage points. */
const TOLERANCE = 10;
const NOTHING_CHANGES = /^nothing($|,| until)|^(it|they) (keeps?|leaves?) |nothing else/i;

const quizOf = ({ quiz }: Questioned): Choice[] =>
  quiz.map(({ answer, distractors }) => ({
    right: answer,
    options: [answer, ...distractors.map((one) => (typeof one === 'string' ? one : one.text))],
  }));

const choicesOf = (checks: readonly Check[]): Choice[] =>
  checks.flatMap(({ answer }) =>
    answer?.options ? { right: answer.correct?.[0] ?? '', options: answer.options } : [],
  );

const stepChoicesOf = ({ steps }: Questioned): Choice[] => choicesOf(steps.flatMap(({ checks }) => checks));

/** A list that keeps its order, such as that of the components, is not the author's to word. */
const incidentChoicesOf = (incidents: Drill['pool']): Choice[] =>
  choicesOf(incidents.flatMap(({ checks }) => checks).filter(({ answer }) => !answer?.keepsOrder));

/** The percentage scored by always picking the option that ranks highest, and guessing among ties. */
function scoreOf(choices: readonly Choice[], rank: (option: string) => number): number {
  let points = 0;
  for (const { right, options } of choices) {
    const best = Math.max(...options.map(rank));
    if (rank(right) === best) points += 1 / options.filter((option) => rank(option) === best).length;
  }
  return (100 * points) / choices.length;
}

function* lengthProblems(choices: readonly Choice[], tolerance: number): Iterable<string> {
  const chance = scoreOf(choices, () => 0);
  const longest = scoreOf(choices, ({ length }) => length);
  const shortest = scoreOf(choices, ({ length }) => -length);
  for (const [strategy, score] of Object.entries({ longest, shortest })) {
    if (Math.abs(score - chance) > tolerance)
      yield `the ${strategy} option scores ${Math.round(score)}%, and chance ${Math.round(chance)}%`;
  }
}

/** Each drill has a score of its own, and every play has one of its `oneOf`, so those are also judged alone. */
function* incidentProblems(chapter: string, { pool, oneOf = [] }: Drill): Iterable<string> {
  const groups = { incidents: pool, 'required incidents': pool.filter(({ id }) => oneOf.includes(id)) };
  for (const [group, incidents] of Object.entries(groups)) {
    const choices = incidentChoicesOf(incidents);
    // A few questions cannot come closer to chance than one of them is worth.
    const tolerance = Math.max(TOLERANCE, 100 / choices.length);
    for (const problem of lengthProblems(choices, tolerance)) yield `in the ${group} of ${chapter}, ${problem}`;
  }
}

export function* quizProblems(chapters: readonly Questioned[]): Iterable<string> {
  const quiz = chapters.flatMap(quizOf);
  yield* lengthProblems(quiz, TOLERANCE);
  for (const { id, drills } of chapters) for (const drill of drills) yield* incidentProblems(id, drill);

  const choices = [...quiz, ...chapters.flatMap(stepChoicesOf)];
  const offered = choices.filter(({ options }) => options.some((option) => NOTHING_CHANGES.test(option)));
  const wins = offered.filter(({ right }) => NOTHING_CHANGES.test(right)).length;
  if (wins > offered.length / 2) yield `"nothing changes" is right ${wins} times of ${offered.length}`;

  for (const chapter of chapters.filter(({ track }) => track === 'architecture')) {
    if (!chapter.quiz.some(({ question }) => /\bwhy\b/i.test(question)))
      yield `no quiz question of ${chapter.id} asks why`;
  }
}
