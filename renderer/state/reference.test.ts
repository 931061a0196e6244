import { expect, it } from 'vitest';
import { reference } from './reference.svelte.ts';

function back(): string | undefined {
  reference.back();
  return reference.entry;
}

it('goes back along the links that were followed, and then to the list', () => {
  reference.open('troubleshooting');
  reference.follow('wrong-answer');
  reference.follow('old-settings');
  expect([back(), back(), back()]).toEqual(['wrong-answer', 'troubleshooting', undefined]);
});

it('forgets them after a search, and when the pane was closed', () => {
  reference.open('troubleshooting');
  reference.follow('pending');
  reference.choose('oomkilled');
  expect(back()).toBeUndefined();

  reference.open('troubleshooting');
  reference.isOpen = false;
  reference.follow('pending');
  expect(back()).toBeUndefined();
});
