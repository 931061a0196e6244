import { expect, test } from 'vitest';
import { ignoredBy } from './source-ignore.ts';

const FILES = ['top.yaml', 'deploy/prod/a.yaml', 'deploy/prod/a.md', 'deploy/test/b.yaml'];

test.each([
  ['/* !/deploy/prod/', 'deploy/prod/a.yaml deploy/prod/a.md'],
  ['/* !/deploy/** *.md', 'deploy/prod/a.yaml deploy/test/b.yaml'],
  ['* !*.yaml', 'top.yaml deploy/prod/a.yaml deploy/test/b.yaml'],
  ['*.yaml !prod/', 'deploy/prod/a.yaml deploy/prod/a.md'],
  ['!/deploy/prod/ deploy/ top.yaml/', 'top.yaml'],
])('the patterns %s keep %s', (patterns, kept) => {
  const isIgnored = ignoredBy(patterns.split(' '));
  expect(FILES.filter((file) => !isIgnored(file)).join(' ')).toBe(kept);
});
