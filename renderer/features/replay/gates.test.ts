import { expect, test } from 'vitest';
import type { Beat } from '../../../app/contracts/explain/beat.ts';
import type { Refusal } from '../../../app/contracts/explain/refusal.ts';
import type { StoryFrame } from '../../../app/shared/diagram/story.ts';
import { gateScene, type GateScene } from './gates.ts';

const FORBIDDEN: Refusal = {
  gate: 'authorization',
  sender: 'kubectl',
  user: 'user jane',
  reason: 'no rule',
  code: 403,
};
const QUOTA: Refusal = { ...FORBIDDEN, gate: 'admission', plugin: 'ResourceQuota', reason: 'exceeded quota' };
const refused = (refusal: Refusal): Beat => ({ cause: 'kube-apiserver', failed: true, refusal }) as Beat;
const SUCCESS = { failed: false } as Beat;

function live(beats: Beat[], newest = 1): GateScene | undefined {
  const commands = [{ id: 9, effect: 'unprompted' } as const, { id: newest, effect: 'none' } as const];
  return gateScene({ picture: { mode: 'live' }, journey: { id: 1, beats }, commands });
}
const drawn = (scene: GateScene | undefined): string[] | undefined =>
  scene?.gates.map(({ state, title, caption }) => `${state} ${title} (${caption})`);

test('the gates before the stop are passed, and those behind it not reached', () => {
  expect(live([refused(FORBIDDEN)])).toMatchObject({ sender: 'kubectl', answer: '403 Forbidden' });
  expect(drawn(live([refused(FORBIDDEN)]))).toEqual([
    'passed Authentication (user jane)',
    'stopped Authorization (no rule)',
    'unreached Admission (not reached)',
  ]);
  expect(drawn(live([refused(QUOTA)]))?.slice(1)).toEqual([
    'passed Authorization (allowed)',
    'stopped Admission: ResourceQuota (exceeded quota)',
  ]);
});

test('the next command ends it, even a read', () => {
  expect(live([refused(FORBIDDEN)], 2)).toBeUndefined();
});

test('a success is drawn after a refusal or for another user, with what allowed it', () => {
  const permission = { source: 'RoleBinding billing' };
  const allowed = {
    seq: 1,
    request: 'GET secrets',
    sender: 'curl',
    user: 'user jane',
    code: 200,
    isRead: true,
    permission,
  };
  function after(refusal: Refusal | undefined, isAdmin: boolean, user = 'user jane'): GateScene | undefined {
    const passages = [
      { ...allowed, isAdmin },
      { ...allowed, isAdmin, refusal, user },
    ];
    const commands = passages.map((passage, id) => ({ id, effect: 'read' as const, passage }));
    return gateScene({ picture: { mode: 'live' }, journey: undefined, commands });
  }
  expect(drawn(after(FORBIDDEN, true))).toEqual([
    'passed Authentication (user jane)',
    'passed Authorization (allowed by RoleBinding billing)',
    'skipped Admission (reads skip it)',
  ]);
  expect(after(undefined, false)?.answer).toBe('200 OK');
  expect(after(FORBIDDEN, true, 'ServiceAccount robot')).toBeUndefined();
  expect(after(undefined, true)).toBeUndefined();
});

test('a warning is drawn, and a request names itself if the replay is of an earlier command', () => {
  const passage = {
    seq: 1,
    request: 'POST pods',
    sender: 'kubectl',
    user: 'admin',
    code: 201,
    isRead: false,
    isAdmin: true,
    warning: 'no hostPath',
  };
  const withReplayOf = (id: number) =>
    gateScene({
      picture: { mode: 'live' },
      journey: { id, beats: [] },
      commands: [{ id: 2, effect: 'read', passage }],
    });
  expect(drawn(withReplayOf(2))?.at(-1)).toBe('passed Admission (admitted with a warning)');
  expect(withReplayOf(2)?.sentence).toBeUndefined();
  expect(withReplayOf(1)?.sentence).toBe('Your latest request was POST pods.');
});

test("a controller's refusal ends when it succeeds, and the learner's own stands", () => {
  const ofController = { ...refused(QUOTA), cause: { kind: 'Deployment', name: 'web' } };
  expect(live([SUCCESS, ofController])).toBeDefined();
  expect(live([ofController, SUCCESS])).toBeUndefined();
  expect(live([refused(QUOTA), SUCCESS])).toBeDefined();
});

test('a replay shows the verdicts only from the hop of the answer on', () => {
  const frames = [{ act: 'request' }, { act: 'answer', refusal: FORBIDDEN }, { act: 'request' }] as StoryFrame[];
  const statesAt = (index: number): string | undefined =>
    gateScene({ picture: { mode: 'replay', story: { frames, index } }, journey: undefined, commands: [] })
      ?.gates.map(({ state }) => state)
      .join(' ');
  expect([0, 1, 2].map(statesAt)).toEqual(['ahead ahead ahead', 'passed stopped unreached', undefined]);
});
