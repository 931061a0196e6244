// @vitest-environment happy-dom
import { afterEach, expect, test, vi } from 'vitest';
import { RequestError } from '../bridge/bridge.ts';
import { notices } from '../state/notices.svelte.ts';
import './report-uncaught.ts';

afterEach(() => {
  for (const { id } of notices.shown) notices.dismiss(id);
  vi.restoreAllMocks();
});

const FAULT = { title: 'Something went wrong', message: expect.stringContaining('a fault in Orrery') };

test.each([
  ['error', new TypeError('x is undefined'), [FAULT]],
  ['unhandledrejection', new Error('each_key_duplicate'), [FAULT]],
  ['unhandledrejection', new RequestError({ code: 'disk-full', message: 'Full.' }), [{ message: 'Full.' }]],
  ['unhandledrejection', new RequestError({ code: 'nothing-open', message: 'Too late.' }), []],
])('%s: %s', (type, error, shown) => {
  const log = vi.spyOn(console, 'error').mockReturnValue();
  window.dispatchEvent(Object.assign(new Event(type), { error, reason: error }));
  expect(notices.shown).toMatchObject(shown);
  expect(log).toHaveBeenCalledWith(`Uncaught ${error.stack}`);
});
