import { expect, test } from 'vitest';
import { briefVerdicts } from './verdicts.ts';

test('a node with a lower total names the score in which it is furthest behind', () => {
  const verdicts = [
    { node: 'refused', refusedBy: 'TaintToleration', reasons: ['untolerated taint'] },
    { node: 'behind', total: 190, scores: { NodeResourcesFit: 80, PodTopologySpread: 100, ImageLocality: 10 } },
    { node: 'tied', total: 290, scores: { NodeResourcesFit: 80, PodTopologySpread: 200, ImageLocality: 10 } },
    { node: 'chosen', total: 290, scores: { NodeResourcesFit: 90, PodTopologySpread: 200, ImageLocality: 0 } },
  ];
  expect(briefVerdicts(verdicts, 'chosen')).toEqual([
    verdicts[0],
    { node: 'behind', total: 190, lostOn: 'PodTopologySpread' },
    { node: 'tied', total: 290 },
    { node: 'chosen', total: 290 },
  ]);
});

test('the only node that fits has no score', () => {
  expect(briefVerdicts([{ node: 'only' }], 'only')).toEqual([{ node: 'only' }]);
});
