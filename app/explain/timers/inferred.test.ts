import { expect, test } from 'vitest';
import { PastObjects } from '../replay/past-objects.ts';
import { objectOf } from '../why/testing.ts';
import { inferCountdowns } from './inferred.ts';

const at = (time: string): number => Date.parse(`2026-03-02T${time}Z`);

test.each([
  [{ schedule: '0/5 * * * *' }, ['10:05:00']],
  [{ schedule: '0 0/2 * * *' }, ['12:00:00']],
  [{ schedule: '* * * * *' }, ['10:02:00']],
  [{ schedule: '@every 90s' }, ['10:01:30']],
  [{ schedule: '0 12 * * *', timeZone: 'Europe/Berlin' }, ['11:00:00']],
  [{ schedule: 'no schedule' }, []],
  [{ schedule: '0 12 * * *', timeZone: 'Mars/Olympus' }, []],
])('at 10:01:10, a CronJob with %o that ran at 10:00 is due at %o', (spec, times) => {
  const cronJob = objectOf('CronJob', 'tick', { spec, status: { lastScheduleTime: '2026-03-02T10:00:00Z' } });
  const countdowns = inferCountdowns(new PastObjects([cronJob as never]), [], at('10:01:10'));
  expect(countdowns.map(({ dueAt }) => dueAt)).toEqual(times.map(at));
});
