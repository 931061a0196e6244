// @vitest-environment happy-dom
import { afterEach, expect, test, vi } from 'vitest';
import { DEFECT_CODE, DEFECT_MESSAGE } from '../../app/shared/defect.ts';
import { RequestError } from '../bridge/bridge.ts';
import { unlessCancelled } from './cancellation.ts';
import { notices } from './notices.svelte.ts';

const refusal = (code: string): Error => new RequestError({ code, message: 'The reason.' });

async function shownAfter(failure: Error, title?: string) {
  await notices.attempt(() => Promise.reject(failure), title);
  return notices.shown;
}

afterEach(() => {
  for (const { id } of notices.shown) notices.dismiss(id);
  vi.restoreAllMocks();
});

test('a refusal is shown with its reason', async () => {
  const expected = { severity: 'warning', title: 'That did not work', message: 'The reason.' };
  expect(await shownAfter(refusal('disk-full'))).toMatchObject([expected]);
});

test('having nothing to recall is no failure', async () => {
  expect(await shownAfter(refusal('no-round'))).toMatchObject([{ severity: 'info', title: 'Nothing to practise' }]);
});

test.each(['workspace-not-open', 'chapter-not-open', 'task-not-open', 'rep-not-open', 'nothing-open'])(
  'a request that came too late (%s) ends silently',
  async (code) => expect(await shownAfter(refusal(code))).toEqual([]),
);

test('the failure of cancelled work ends silently', async () => {
  await notices.attempt(() => unlessCancelled(AbortSignal.abort(), Promise.reject(refusal('disk-full'))));
  expect(notices.shown).toEqual([]);
});

const DEFECTS = [new TypeError('The reason.'), new ReferenceError('The reason.'), refusal(DEFECT_CODE)];

test.each(DEFECTS)('a defect is shown in plain words, and its stack is logged: %s', async (defect) => {
  const log = vi.spyOn(console, 'error').mockReturnValue();
  expect(await shownAfter(defect)).toMatchObject([{ title: 'That did not work', message: DEFECT_MESSAGE }]);
  expect(log.mock.calls).toEqual([[defect.stack]]);
  expect(await shownAfter(defect, 'Not saved')).toMatchObject([{ title: 'Not saved', message: DEFECT_MESSAGE }]);
});

test.each(DEFECTS)('a defect of cancelled work is only logged: %s', async (defect) => {
  const log = vi.spyOn(console, 'error').mockReturnValue();
  await notices.attempt(() => unlessCancelled(AbortSignal.abort(), Promise.reject(defect)));
  expect(notices.shown).toEqual([]);
  expect(log.mock.calls).toEqual([[defect.stack]]);
});
