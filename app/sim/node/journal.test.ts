import { expect, it } from 'vitest';
import type { Clock } from '../../base/clock/index.ts';
import { Journal } from './journal.ts';
import { SavedJournal } from './saved-journal.ts';

it('holds 5,000 lines, of which the last 1,000 are saved a page at a time', () => {
  const stored = new Map<string, object>();
  let [now, puts] = [0, 0];
  const records = {
    get: <T>(key: string) => stored.get(key) as T | undefined,
    put: (key: string, record: object) => void (puts++, stored.set(key, record)),
  };
  const open = (): Journal => new Journal({ now: () => now } as Clock, new SavedJournal(records));
  const texts = (journal: Journal): string[] => journal.of(undefined).map(({ text }) => text);
  const journal = open();
  for (; now < 12_000; now++) {
    journal.add('a.service', 'a[1]', `line ${now}`);
    journal.save();
    journal.save();
  }
  expect(puts).toBe(12_000);
  expect(texts(journal).length).toBeLessThanOrEqual(5_000);

  const reopened = open();
  reopened.add('a.service', 'a[1]', 'said again at the start');
  expect(texts(reopened)).toEqual(texts(journal).slice(-1_000));
  now++;
  reopened.add('a.service', 'a[1]', 'new');
  reopened.save();
  expect(texts(open()).slice(-2)).toEqual(['line 11999', 'new']);
});
