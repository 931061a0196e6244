// @vitest-environment happy-dom
import { expect, onTestFinished, test, vi } from 'vitest';
import type { LookView, PastView } from '../../../app/contracts/ipc/index.ts';
import { FakeHosts, renderInApp } from '../../testing.ts';
import type { PictureState } from '../replay/picture.svelte.ts';
import Past from './Past.svelte';

const PAST: PastView = { first: { revision: 1, at: 0 }, last: { revision: 9, at: 0 }, marks: [] };
const LOOK = { at: 0, differences: [], faults: [] } as unknown as LookView;

test.each([
  ['is drawn while the panel is open', false],
  ['is dropped if it arrives after the panel has closed', true],
])('a moment of the past %s', async (_, isClosed) => {
  const hosts = new FakeHosts();
  const app = await hosts.startApp();
  const log = vi.spyOn(console, 'error');
  onTestFinished(() => log.mockRestore());
  const draw = vi.fn();
  const pictures = Object.defineProperty({}, 'moment', { set: draw }) as PictureState;
  const attempt = vi.spyOn(app, 'attempt');
  const look = vi.fn(() => {
    if (isClosed) unmount();
    return LOOK;
  });
  hosts.bridge.handle({ 'past:view': () => PAST, 'replay:moments': () => [], 'past:look': look });
  const { unmount } = renderInApp(Past, { app, pictures, onclose() {} }, app);
  await vi.waitFor(() => expect(look).toHaveBeenCalled(), 10_000);
  await attempt.mock.results.at(-1)!.value;
  expect(log).not.toHaveBeenCalled();
  // Closing returns the picture to the present, and nothing may follow that.
  expect(draw.mock.calls).toEqual([[isClosed ? undefined : { revision: 9, label: 'now' }]]);
});
