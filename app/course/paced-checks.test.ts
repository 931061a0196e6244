import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { nextTurn, VirtualClock } from '../base/clock/index.ts';
import type { KubeObject } from '../contracts/k8s/index.ts';
import type { ChapterView } from '../contracts/lab/index.ts';
import { PacedChecks } from './paced-checks.ts';

const objects = new Map<string, KubeObject>();
const step = { state: 'open' };
const view = () => ({ setup: { state: 'ready' }, steps: [step] }) as unknown as ChapterView;
const check = vi.fn(() => Promise.resolve(view()));
let revision = 0;
let clock: VirtualClock;
let checks: PacedChecks;

function write(uid: string, owner?: string): void {
  const ownerReferences = owner ? [{ uid: owner }] : [];
  const metadata = { name: uid, uid, resourceVersion: `${++revision}`, ownerReferences };
  objects.set(uid, { metadata } as unknown as KubeObject);
}

/** Somebody else's Pod changes all the while. */
async function roundsIn(seconds: number): Promise<number> {
  check.mockClear();
  for (let passedMs = 0; passedMs < seconds * 1_000; passedMs += 500) {
    write('foreign-pod', 'foreign-set');
    await clock.advance(500).then(nextTurn);
  }
  return check.mock.calls.length;
}

beforeEach(async () => {
  objects.clear();
  step.state = 'open';
  write('pod', 'set');
  write('set', 'deployment');
  write('deployment');
  clock = new VirtualClock({ start: 0, paused: true });
  const hasCreated = (uid: string) => uid === 'deployment';
  checks = new PacedChecks({ run: { view, check }, clock, objects: () => [...objects.values()], hasCreated });
  await roundsIn(2);
});
afterEach(() => {
  checks.dispose();
  clock.dispose();
});

it('checks every ten seconds, however busy the cluster is', async () => {
  expect(await roundsIn(30)).toBe(3);
});

it('checks at once after each change of the chapter’s own objects', async () => {
  write('pod', 'set');
  expect(await roundsIn(1)).toBe(1);
  for (const uid of ['deployment', 'set', 'pod']) {
    objects.delete(uid);
    expect(await roundsIn(1)).toBe(1);
  }
});

it('checks the next step at once', async () => {
  step.state = 'skipped';
  expect(await roundsIn(1)).toBe(1);
});
