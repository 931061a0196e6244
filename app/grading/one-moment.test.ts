import { expect, it } from 'vitest';
import { RealClock } from '../base/clock/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { TraceLog } from '../cluster/trace-log.ts';
import { watchForEdits } from './one-moment.ts';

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
  const cluster = { capability: (name: string) => (name === 'trace' ? trace : undefined) } as unknown as Cluster;
  const wasEdited = watchForEdits({ cluster });
  send(from, isStored);
  trace.dispose();
  expect(wasEdited()).toBe(isEdit);
});
