import { expect, test } from 'vitest';
import { AWAY, cuesOf, isApproached, nextArrival, type ArrivalEvent } from './next-arrival.ts';

const EVENTS: Record<string, ArrivalEvent> = {
  opening: { type: 'current', after: 'opening', setUpAwaits: undefined },
  current: { type: 'current', after: 'result', setUpAwaits: undefined },
  'after-skip': { type: 'current', after: 'skip', setUpAwaits: undefined },
  'with-set-up': { type: 'current', after: 'result', setUpAwaits: 'reader' },
  'with-fault': { type: 'current', after: 'opening', setUpAwaits: 'start' },
  due: { type: 'request', request: 'due' },
  sent: { type: 'request', request: 'sent' },
  'other-command': { type: 'request', request: undefined },
  cue: { type: 'cue' },
  done: { type: 'left', isDone: true },
  skipped: { type: 'left', isDone: false },
};

function play(script: string) {
  let arrival = AWAY;
  const played = script.split(' ').map((entry) => {
    const [word = ''] = entry.split('>');
    const [next, ...actions] = nextArrival(arrival, EVENTS[word]!);
    arrival = next;
    return [word, ...actions].join('>');
  });
  return { arrival, played: played.join(' ') };
}

/** `event>action` does something, and a bare event must not. */
test.each([
  ['the picture comes once', 'current cue>show-picture cue current done'],
  ['a later step ignores the reader', 'cue other-command'],
  ['a set-up comes before the picture', 'with-set-up cue>set-up current>forget-result>show-picture done'],
  ['Start sets a fault up', 'with-fault opening>forget-result>show-picture'],
  ['a step that is done early', 'current done>show-picture done'],
  ['a skipped step shows nothing', 'current skipped'],
  ['a skipped set-up forgets nothing', 'with-set-up skipped current'],
  ['a resumed step', 'current cue>show-picture skipped current cue>show-picture'],
  ['a reset step', 'current cue>show-picture with-set-up cue>set-up'],
  ['the last request keeps the map', 'current due sent sent other-command>show-picture'],
  ['a command that has ended starts no set-up', 'with-set-up due other-command'],
])('%s', (_name, script) => expect(play(script).played).toBe(script));

test.each([
  ['opening', 'click-or-typing in-view', false],
  ['current', 'click-or-typing result-seen', true],
  ['after-skip', 'click-or-typing in-view-later', true],
  ['current due sent', 'click', true],
  ['current cue', '', false],
  ['with-set-up due', 'click', true],
  ['with-set-up due sent', 'click-or-typing scrolled-to', true],
  ['with-fault', '', true],
])('after "%s", the cues are "%s"', (script, cues, approached) => {
  const { arrival } = play(script);
  expect([cuesOf(arrival, false).join(' '), isApproached(arrival)]).toEqual([cues, approached]);
});

test('scrolling does not end a replay', () => {
  expect(cuesOf(play('current').arrival, true)).toEqual(['click-or-typing']);
});
