import { expect, it } from 'vitest';
import type { Notice } from '../contracts/ipc/index.ts';
import { Questions } from './questions.ts';

const SIGN_IN: Notice = { id: 'sign-in', severity: 'warning', title: 'Sign in', message: 'Enter the code.' };

it.each(['outdated', 'left'] as const)('withdraws a notice once, and for good, when it is %s', (cause) => {
  const pushes: unknown[] = [];
  const ends = { outdated: new AbortController(), left: new AbortController() };
  const prompter = new Questions((channel, value) => void pushes.push([channel, value])).until(ends.left.signal);
  prompter.notify(SIGN_IN, ends.outdated.signal);
  ends[cause].abort();
  prompter.notify(SIGN_IN, ends.outdated.signal);
  expect(pushes).toEqual([
    ['notice', SIGN_IN],
    ['notice:withdrawn', 'sign-in'],
  ]);
});
