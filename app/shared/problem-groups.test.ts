import { expect, it } from 'vitest';
import { groupedByCause } from './problem-groups.ts';

const problem = (name: string, cause?: string) => ({
  object: { kind: 'Deployment', name },
  summary: name,
  ...(cause && { cause: { summary: cause } }),
});

it('leads with the cause that has the most symptoms, and ends with those that have none', () => {
  const groups = groupedByCause([problem('a'), problem('b', 'image'), problem('c', 'power'), problem('d', 'power')]);
  expect(groups.map(({ cause, problems }) => [cause, ...problems.map(({ summary }) => summary)])).toEqual([
    ['power', 'c', 'd'],
    ['image', 'b'],
    [undefined, 'a'],
  ]);
});
