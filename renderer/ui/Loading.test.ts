// @vitest-environment happy-dom
import { render, screen } from '@testing-library/svelte/pure';
import { expect, onTestFinished, test, vi } from 'vitest';
import Loading from './Loading.svelte';

test('says nothing during a short wait, and that it is loading during a longer one', async () => {
  vi.useFakeTimers();
  const { unmount } = render(Loading);
  onTestFinished(() => {
    unmount();
    vi.useRealTimers();
  });
  await vi.advanceTimersByTimeAsync(200);
  expect(screen.queryByRole('status')).toBeNull();
  await vi.advanceTimersByTimeAsync(200);
  expect(screen.getByRole('status').textContent).toBe('Loading…');
});
