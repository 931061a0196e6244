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

const KNOWN_MISSES = new Set(parse(sample('known-misses.yaml')) as string[]);

function adviceFor(lost: readonly [string, string[]][]): string {
  return [
    'The search no longer answers these questions:',
    ...lost.map(
      ([question, answers]) =>
        `  "${question}" wants ${answers.join(' or ')}, and finds ${firstHits(question).join(', ')}`,
    ),
    'If a hit answers its question, add it to the sample. Otherwise restore the words that the wanted entry has lost.',
  ].join('\n');
}

it.each(questionsOf('questions.yaml'))('answers "%s" in its first hits', (question, answers) => {
  expect(isAnswered([question, answers]), firstHits(question).join(', ')).toBe(true);
});

it.each([
  ['common-questions.yaml', 9 / 10],
  ['unseen-common-questions.yaml', 3 / 4],
  ['unseen-questions.yaml', 4 / 5],
])('answers most of %s', (file, share) => {
  const questions = questionsOf(file);
  const missed = questions.filter((question) => !isAnswered(question));
  const lost = missed.filter(([question]) => !KNOWN_MISSES.has(question));
  expect((questions.length - missed.length) / questions.length, adviceFor(lost)).toBeGreaterThanOrEqual(share);
});
