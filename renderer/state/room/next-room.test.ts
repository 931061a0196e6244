import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isMapFolded, nextRoom, OPENING_ROOM, type RoomEvent } from './next-room.ts';

const NAMED: Record<string, RoomEvent> = {
  map: { type: 'pane-chosen', pane: 'map' },
  terminal: { type: 'pane-chosen', pane: 'terminal' },
  enter: { type: 'command-sent' },
  exit: { type: 'command-ended' },
  vi: { type: 'full-screen-started' },
  quit: { type: 'full-screen-ended' },
  start: { type: 'search-started', isScored: false },
  incident: { type: 'search-started', isScored: true },
  found: { type: 'search-ended' },
  typing: { type: 'surroundings', isTyping: true },
  typed: { type: 'surroundings', isTyping: false },
  tall: { type: 'surroundings', fitsMapAbove: ['terminal', 'editor'] },
  exam: { type: 'surroundings', hasMap: false },
  'pin-map': { type: 'surroundings', pinned: 'map' },
  'pin-terminal': { type: 'surroundings', pinned: 'terminal' },
  unpin: { type: 'surroundings', pinned: undefined },
};
const eventOf = (word: string) => NAMED[word] ?? ({ type: word } as RoomEvent);

/** `event>pane` moves the panes, and a bare event must not. */
const CASES = {
  'reads leave the map': 'enter read exit enter read exit',
  'the editor stays through reads and a failed apply': 'file-opened>editor enter read exit enter read exit',
  'an apply brings the map': 'file-opened>editor enter read change>map exit',
  'a request brings the map': 'terminal>terminal enter request>map',
  'a replay brings the map': 'file-opened>editor map-asked>map',
  'Show all lasts until a change': 'enter read exit show-all>terminal enter read exit enter change>map',
  'the last file closes': 'terminal>terminal file-opened>editor file-opened editor-closed>terminal',
  'a file closes behind the map': 'terminal>terminal file-opened>editor map>map editor-closed',
  'get -w, while the step completes': 'enter change exit terminal>terminal enter read step-completed exit',
  'a throwaway Pod moves the panes once': 'terminal>terminal enter change>map show-all>terminal change exit',
  'kubectl edit, saved': 'terminal>terminal enter read file-opened>editor edit-saved read change>map exit',
  'kubectl edit, cancelled': 'terminal>terminal enter read file-opened>editor editor-closed>terminal exit',
  'kubectl edit, unchanged': 'terminal>terminal enter file-opened>editor edit-saved exit>terminal',
  'kubectl edit, rejected': 'enter file-opened>editor edit-saved read file-opened editor-closed>map',
  'kubectl edit, reported late': 'terminal>terminal enter file-opened>editor edit-saved exit>terminal change>map',
  'vi on a node, then a restart': 'enter on-machine vi>terminal quit enter on-machine step-completed>map',
  'vi on a node saves a static Pod': 'enter on-machine vi>terminal step-completed quit>map',
  'kubectl get on a node': 'terminal>terminal enter on-machine read step-completed',
  'cat, while the step completes': 'enter change exit terminal>terminal enter exit step-completed',
  'Esc returns the room': 'enter read exit show-all>terminal show-all-closed>map',
  'Esc returns it to the editor': 'file-opened>editor show-all>terminal show-all-closed>editor editor-closed>map',
  'Esc leaves a chosen terminal': 'show-all>terminal terminal show-all-closed',
  'Esc after typing on': 'show-all>terminal enter read exit show-all-closed show-all show-all-closed',
  'Esc in a search': 'start>terminal show-all show-all-closed',
  'a change hides no map that was asked for': 'pin-terminal>terminal map-asked>map enter change',
  'nothing moves between two keystrokes': 'terminal>terminal enter typing change typed>map',
  'a choice outranks a map that is due': 'terminal>terminal enter typing change terminal typed',
  'a step moves nothing by itself': 'terminal>terminal step-completed change',
  'a search lasts through wrong fixes': 'start>terminal enter change enter request step-completed found>map',
  'a file in a search': 'file-opened>editor start>terminal file-opened>editor enter change editor-closed>terminal',
  'a look ends the search': 'start>terminal map>map terminal>terminal found enter change>map',
  'an incident opens the map only for a hint': 'incident>terminal map map-asked hint-taken>map',
  'a pinned terminal': 'pin-terminal>terminal enter change start found unpin enter change>map',
  'a pinned map': 'pin-map enter show-all vi quit start>terminal found>map',
  'a file only borrows a pinned room': 'pin-terminal>terminal file-opened>editor enter change>terminal',
  'a tall window shows both': 'tall file-opened>editor enter change map-asked vi>terminal',
  'a tall window after kubectl edit': 'tall enter file-opened>editor edit-saved change>map',
  'without a map, the editor stays': 'exam file-opened>editor enter change map-asked',
};

test.each(Object.entries(CASES))('%s', (_name, script) => {
  let room = OPENING_ROOM;
  const played = script.split(' ').map((entry) => {
    const [word = ''] = entry.split('>');
    const before = room.leader;
    room = nextRoom(room, eventOf(word));
    return room.leader === before ? word : `${word}>${room.leader}`;
  });
  expect(played.join(' ')).toBe(script);
});

test('a search folds the map in a window of any size', () => {
  const folds = (script: string) => isMapFolded(script.split(' ').map(eventOf).reduce(nextRoom, OPENING_ROOM));
  expect(['terminal', 'tall terminal', 'tall start', 'tall start found'].map(folds)).toEqual([
    true,
    false,
    true,
    false,
  ]);
});

test('the band never stands in an empty pane', async () => {
  const words = Object.values(CASES).flatMap((script) => script.replaceAll(/>\w+/g, '').split(' '));
  const property = fc.property(fc.array(fc.constantFrom(...new Set(words))), (script) => {
    const room = script.map(eventOf).reduce(nextRoom, OPENING_ROOM);
    expect(room.leader === 'map' && isMapFolded(room)).toBe(false);
  });
  await fc.assert(property, { seed: 1, numRuns: 2_000 });
});
