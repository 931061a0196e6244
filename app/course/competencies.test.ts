import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EXAMS } from '../contracts/practice/exams.ts';
import { builtInChapters } from './loader/testing.ts';

const sections = readFileSync('docs/reference/competencies.md', 'utf8').split('\n## ');
const steps = builtInChapters().flatMap(({ chapter }) => chapter.steps.map(({ id }) => `${chapter.id}/${id}`));

test.each([EXAMS.cka, EXAMS.ckad])('the manual names an existing step for every $name competency', (exam) => {
  const rows = sections.map((section) => section.split(/\r?\n/)).find(([heading]) => heading === exam.name) ?? [];
  for (const { title } of exam.domains.flatMap(({ competencies }) => competencies)) {
    const row = rows.find((line) => line.startsWith(`| ${title} |`)) ?? '';
    const named = [...row.matchAll(/`(.+?)`/g)].map(([, step]) => step);
    expect(named, title).not.toEqual([]);
    for (const step of named) expect(steps, title).toContain(step);
  }
});
