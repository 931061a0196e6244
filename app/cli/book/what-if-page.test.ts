import { expect, test } from 'vitest';
import { SituationLibrary } from '../../practice/what-if/situation-library.ts';
import { whatIfPage } from './what-if-page.ts';

test('the book has every situation once, with the names of nodes that its text uses', () => {
  const { content } = whatIfPage('labs');
  const situations = content.type === 'what-if' ? content.rounds.flatMap((round) => round.situations) : [];
  expect(situations.map(({ id }) => id).sort()).toEqual(new SituationLibrary('labs').ids.sort());
  const [nodes, , visitors] = situations.find(({ id }) => id === 'no-scheduler-power-loss')!.observed;
  expect(nodes?.output).toMatch(/^control-plane +Ready.*\nworker-1 +NotReady/m);
  expect(visitors?.output).toContain('from worker-2 to');
  expect(situations.find(({ id }) => id === 'no-cloud-new-pods')?.comparison).toContain('not compared');
});
