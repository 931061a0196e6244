import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { Course } from '../course.ts';
import { parsedChapters } from '../loader/testing.ts';

const course = new Course(path.resolve('labs'), parsedChapters());
course.dispose();

const FIRST_HITS = 3;

function questionsOf(file: string): [question: string, answers: string[]][] {
  const text = readFileSync(path.join(import.meta.dirname, 'samples', file), 'utf8');
  return Object.entries(parse(text) as Record<string, string[]>);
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

it.each(questionsOf('questions.yaml'))('answers "%s" in its first hits', (question, answers) => {
  expect(isAnswered([question, answers]), firstHits(question).join(', ')).toBe(true);
});

it.each([
  ['common-questions.yaml', 9 / 10],
  ['unseen-common-questions.yaml', 3 / 4],
  ['unseen-questions.yaml', 2 / 3],
])('answers most of %s', (file, share) => {
  const questions = questionsOf(file);
  const missed = questions.filter((question) => !isAnswered(question)).map(([question]) => question);
  expect((questions.length - missed.length) / questions.length, missed.join('\n')).toBeGreaterThanOrEqual(share);
});
