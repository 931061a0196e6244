import { expect, it, vi } from 'vitest';
import { answer } from './answer.ts';
import type { CheckContext } from './check.ts';

const NODES = ['control-plane', 'worker-1'].map((name) => ({ metadata: { name } }));
const ETCD_ROW = 'etcd-control-plane   1/1   Running   0   5m   172.18.0.2   control-plane   <none>';
const PROXY_ROW = 'kube-proxy-x7k2p   1/1   Running   0   5m   172.18.0.3   worker-1   <none>';

async function isAccepted(given: string, list: (ref: { kind: string }) => unknown): Promise<boolean> {
  const client = { resolveKind: (_version: unknown, kind: string) => ({ kind }), list };
  const context = { cluster: { client }, signal: new AbortController().signal, given } as unknown as CheckContext;
  return (await answer.run({ kind: 'text', question: 'On which node?', correct: ['control-plane'] }, context)).passed;
}

it('accepts a pasted row, but not a listing that names other objects of the kind', async () => {
  const list = ({ kind }: { kind: string }): unknown => ({ items: kind === 'Node' ? NODES : [] });
  expect(await isAccepted(ETCD_ROW, list)).toBe(true);
  expect(await isAccepted(`${ETCD_ROW} ${PROXY_ROW}`, list)).toBe(false);
});

it('accepts a pasted row while the cluster does not answer', async () => {
  expect(await isAccepted(ETCD_ROW, () => Promise.reject(new Error('connection refused')))).toBe(true);
});

it('judges an answer in words without asking the cluster', async () => {
  const list = vi.fn(() => ({ items: NODES }));
  expect(await isAccepted('on control-plane', list)).toBe(true);
  expect(list).not.toHaveBeenCalled();
});
