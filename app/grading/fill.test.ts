import { expect, it } from 'vitest';
import { fill } from './fill.ts';

it('fills keys and nested values, and leaves unknown names', () => {
  const wrong = { '${WORKER_1}': ['Not ${WORKER_1}, nor ${HOME}.', 1] };
  expect(fill(wrong, { WORKER_1: 'dev-worker' })).toEqual({ 'dev-worker': ['Not dev-worker, nor ${HOME}.', 1] });
});
