import path from 'node:path';
import { expect, test } from 'vitest';
import { REP_SORTS } from '../../contracts/practice/index.ts';
import { RepLibrary } from './rep-library.ts';

const { skills, summaries, problems } = new RepLibrary(path.resolve(import.meta.dirname, '../../../labs'));

test('at least 90 skills ship, and all can be listed', () => {
  expect(problems).toEqual([]);
  expect(skills.length).toBeGreaterThanOrEqual(90);
});

test.each(REP_SORTS)('at least 15 reps are of the sort %s', (sort) => {
  expect(summaries.filter((rep) => rep.sort === sort).length).toBeGreaterThanOrEqual(15);
});

test('no two skills have the same name', () => {
  const names = skills.map(({ name }) => name);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

test('every chapter has one main skill', () => {
  const withMain = skills.filter(({ main }) => main).map(({ chapter }) => chapter);
  expect(withMain.toSorted()).toEqual([...new Set(skills.map(({ chapter }) => chapter))].toSorted());
});
