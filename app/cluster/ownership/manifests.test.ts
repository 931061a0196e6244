import { expect, it } from 'vitest';
import type { Checkpoint } from './ledger.ts';
import { manifestOf, outdatedObjects } from './manifests.ts';
import type { Located } from './object-api.ts';

const located = (kind: string, status: Record<string, unknown>): Located => ({
  path: '/one',
  object: { kind, metadata: { name: 'one', uid: '1' }, status },
});
const condition = (type: string): Record<string, unknown> => ({ conditions: [{ type, status: 'True' }] });

it.each([
  ['Job', condition('Complete'), true],
  ['Job', condition('Suspended'), false],
  ['Pod', { phase: 'Failed' }, true],
  ['Pod', { phase: 'Running' }, false],
  ['CertificateSigningRequest', condition('Denied'), true],
  ['Deployment', condition('Failed'), false],
])('a %s with %j is recreated if it ended after the checkpoint', (kind, status, hasEnded) => {
  const now = located(kind, status);
  const outdated = (hadEnded: boolean): Located[] => {
    const saved = { path: now.path, uid: '1', whileStopped: [], hasEnded: hadEnded, manifest: manifestOf(now.object) };
    const checkpoint: Checkpoint = { objects: [saved], paths: [now.path], settings: {}, stopped: [] };
    return outdatedObjects([now], checkpoint, new Set());
  };
  expect(outdated(false)).toEqual(hasEnded ? [now] : []);
  expect(outdated(true)).toEqual([]);
});
