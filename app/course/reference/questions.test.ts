import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { Course } from '../course.ts';
import { parsedChapters } from '../loader/testing.ts';

const course = new Course(path.resolve('labs'), parsedChapters());
course.dispose();

const FIRST_HITS = 3;

const sample = (file: string): string => readFileSync(path.join(import.meta.dirname, 'samples', file), 'utf8');

function questionsOf(file: string): [question: string, answers: string[]][] {
  return Object.entries(parse(sample(file)) as Record<string, string[]>);
}

/** A hit's id, and what the samples may call it: a term without its chapter, a section by its chapter. */
const namesOf = (id: string): string[] => [id, id.replace(/^term\/[^/]+\//, ''), id.replace(/\/\d+$/, '')];

const firstHits = (question: string): string[] =>
  course.reference
    .search(question)
    .slice(0, FIRST_HITS)
    .map(({ id }) => id);

const isAnswered = ([question, answers]: [string, string[]]): boolean =>
  firstHits(question)
    .flatMap(namesOf)
    .some((name) => answers.includes(name));

const KNOWN_MISSES = parse(sample('known-misses.yaml')) as string[];
const SETS = ['questions.yaml', 'beginner-questions.yaml', 'common-questions.yaml', 'more-common-questions.yaml'];

function adviceFor(lost: readonly [string, string[]][]): string {
  return [
    ...lost.map(
      ([question, answers]) =>
        `"${question}" wants ${answers.join(' or ')}, and finds ${firstHits(question).join(', ')}`,
    ),
    'If a hit answers its question, add it to the sample. Otherwise restore the words that the wanted entry has lost.',
    'Take a question that is now answered out of known-misses.yaml.',
  ].join('\n');
}

it('answers every sample question in its first hits, except exactly the known misses', () => {
  const missed = SETS.flatMap(questionsOf).filter((question) => !isAnswered(question));
  const lost = missed.filter(([question]) => !KNOWN_MISSES.includes(question));
  expect(missed.map(([question]) => question).sort(), adviceFor(lost)).toEqual(KNOWN_MISSES.toSorted());
}, 60_000);
