import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { chartBars, chartMarks } from './request-chart.ts';

const MINUTE = { from: 0, to: 60_000, requests: [], marks: [] };

test('a bar is shared by versions, and one failure among many is visible', () => {
  const requests = Array.from({ length: 100 }, (_, at) => ({ at, version: at < 25 ? 'a' : 'b', failed: at === 99 }));
  const answered = [
    { version: 'a', start: 0, share: 0.25 },
    { version: 'b', start: 0.25, share: 0.74 },
  ];
  expect(chartBars({ ...MINUTE, requests }, 600)).toMatchObject([{ answered, failed: 0.3 }]);
});

test('a request stands for skipped time, and time without visitors stays empty', () => {
  const requests = [
    { at: 0, coversMs: 1_500, failed: true },
    { at: 9_000, failed: false },
  ];
  expect(chartBars({ ...MINUTE, requests }, 600).map(({ at }) => at)).toEqual([0, 500, 1_000, 9_000]);
});

test('labels stay inside the chart and apart, and the latest command has one', async () => {
  const mark = fc.record({
    at: fc.nat(60_000),
    kind: fc.constantFrom('command', 'event'),
    label: fc.string({ minLength: 1, maxLength: 15 }),
  });
  const property = fc.property(fc.array(mark), fc.integer({ min: 200, max: 1_200 }), (marks, width) => {
    const placed = chartMarks({ ...MINUTE, marks }, width, (label) => label.length * 6);
    const texts = placed.flatMap(({ text }) => text ?? []).sort((a, b) => a.left - b.left);
    const edges = [0, ...texts.flatMap(({ left, right }) => [left, right]), width];
    expect(edges).toEqual(edges.toSorted((a, b) => a - b));
    const latest = placed.findLast(({ kind }) => kind === 'command');
    expect(Boolean(latest?.text)).toBe(Boolean(latest));
  });
  await fc.assert(property, { seed: 1 });
});
