import { expect, test } from 'vitest';
import { storedResult } from './stored-result.ts';

test.each([
  [
    { role: 'goal', message: 'Scale it.' },
    { role: 'goal', tip: 'Scale it.' },
  ],
  [
    { role: 'goal', message: 'Scale it.', hint: 'It is gone.', isHintNew: true },
    { role: 'goal', finding: 'It is gone.' },
  ],
  [
    { role: 'constraint', message: 'It was deleted.' },
    { role: 'constraint', finding: 'It was deleted.' },
  ],
  [
    { role: 'goal', finding: 'It is gone.', tip: 'Keep it.' },
    { role: 'goal', finding: 'It is gone.', tip: 'Keep it.' },
  ],
])('the stored check %j still says what it said', (stored, read) => {
  expect(storedResult({ checks: [stored] } as never).checks).toEqual([read]);
});
