import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { RealClock } from '../base/clock/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { TraceLog } from '../cluster/trace-log.ts';
import type { Check } from '../contracts/lab/index.ts';
import type { TraceEntry } from '../contracts/trace/index.ts';
import { RoundTimes, watchForEdits } from './one-moment.ts';

const clusterWith = (capabilities: Record<string, unknown>): Cluster =>
  ({ capability: (name: string) => capabilities[name] }) as unknown as Cluster;

it.each([
  ['you', true, true],
  ['you', false, false],
  ['kube-controller-manager', true, false],
] as const)('a request from %s, stored: %s, is an edit: %s', (from, isStored, isEdit) => {
  const trace = new TraceLog(new RealClock());
  const send = (sender: typeof from, stores: boolean): void => {
    const request = trace.append({ kind: 'request', from: sender, to: 'kube-apiserver', cause: [], label: '' });
    if (stores) trace.append({ kind: 'store', from: 'kube-apiserver', to: 'etcd', cause: [request], label: '' });
  };
  send('you', true);
  const wasEdited = watchForEdits({ cluster: clusterWith({ trace }) });
  send(from, isStored);
  trace.dispose();
  expect(wasEdited()).toBe(isEdit);
});

it('takes a switched component for an edit', () => {
  const trace = new TraceLog(new RealClock());
  const wasEdited = watchForEdits({ cluster: clusterWith({ trace }) });
  const power: TraceEntry = { kind: 'power', from: 'you', to: 'kube-scheduler', cause: [], label: '' };
  trace.append(power);
  trace.dispose();
  expect(wasEdited()).toBe(true);
});

it('takes a command on a node for an edit', () => {
  let activity = 0;
  const wasEdited = watchForEdits({ cluster: clusterWith({ nodeShell: { activity: () => activity } }) });
  expect(wasEdited()).toBe(false);
  activity++;
  expect(wasEdited()).toBe(true);
});

it.each([
  ['saved', true, (folder: string) => writeFileSync(path.join(folder, 'z/app.yaml'), 'changed')],
  ['added', true, (folder: string) => writeFileSync(path.join(folder, 'z/.env'), '')],
  ['removed', true, (folder: string) => rmSync(path.join(folder, 'z/app.yaml'))],
  ['written by Git', false, (folder: string) => writeFileSync(path.join(folder, '.git/index'), '')],
])('a file that is %s beside 600 others is an edit: %s', (_, isEdit, change) => {
  const files = mkdtempSync(path.join(tmpdir(), 'orrery-one-moment-'));
  onTestFinished(() => rmSync(files, { recursive: true }));
  for (const name of ['z', '.git']) mkdirSync(path.join(files, name));
  for (let number = 0; number < 600; number++) writeFileSync(path.join(files, `note-${number}`), '');
  writeFileSync(path.join(files, 'z/app.yaml'), '');
  const wasEdited = watchForEdits({ cluster: clusterWith({}), files });
  change(files);
  expect(wasEdited()).toBe(isEdit);
});

it.each([
  [{ a: 10, b: 20 }, []],
  [{ a: 10, b: 5_000 }, ['a']],
  [{ a: 5_000 }, []],
  [{ a: 200, b: 200 }, ['a', 'b']],
  [{ a: 10, b: 5_000, c: 5_000 }, ['a', 'b', 'c']],
  [{ a: 1_000, b: 60_000 }, ['a', 'b']],
])('after checks that took %j ms in turn, %j are repeated', async (durations, repeated) => {
  const state = { now: 0 };
  const times = new RoundTimes(clusterWith({ time: { state } }));
  for (const [id, ms] of Object.entries<number>(durations))
    await times.measure({ id } as Check, () => Promise.resolve((state.now += ms)));
  expect(times.checksToRepeat().map(({ id }) => id)).toEqual(repeated);
});
