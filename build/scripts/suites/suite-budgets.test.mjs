import { expect, it } from 'vitest';
import { budgetTable } from './suite-budgets.mjs';

it('marks a suite that is over its budget, and invents no figure', () => {
  const table = budgetTable([
    { name: 'unit', seconds: 70, processorSeconds: 130, budgetSeconds: 120 },
    { name: 'lint', seconds: 200, processorSeconds: 80, budgetSeconds: 100 },
    { name: 'wine', seconds: 5 },
  ]);
  expect(table).toEqual([
    'Seconds                 elapsed  processor     budget',
    'unit                         70        130        120  over budget',
    'lint                        200         80        100',
    'wine                          5          -          -',
  ]);
});
