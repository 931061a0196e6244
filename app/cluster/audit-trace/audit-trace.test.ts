import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { VirtualClock } from '../../base/clock/index.ts';
import { TraceLog } from '../trace-log.ts';
import { readLine } from './audit-event.ts';
import { AuditTrace, type OwnerOf } from './audit-trace.ts';
import { lineOf, type Recorded } from './testing.ts';

// Recorded from a real API server, request by request.
const FACTS = 'e2e/conformance/recordings/kubernetes/audit';

function told(name: string, ownerOf?: OwnerOf): string[] {
  const log = new TraceLog(new VirtualClock({ start: 0, paused: true }));
  const trace = new AuditTrace(log, ownerOf);
  for (const line of readFileSync(`${FACTS}/${name}.jsonl`, 'utf8').trim().split('\n').slice(1))
    trace.take(readLine(lineOf(JSON.parse(line) as Recorded))!);
  return log
    .since(1)
    .filter(({ kind }) => kind === 'request')
    .map(({ from, loop, label, cause }) => {
      const before = cause.map((seq) => log.since(seq)[0]!.label).join();
      return `${from}${loop ? `/${loop}` : ''}: ${label}${before ? ` ← ${before}` : ''}`;
    });
}

it('tells the way of an applied Pod from the log of a real server', () => {
  expect(told('apply-pod').filter((line) => !line.includes('GET') && !line.includes('WATCH'))).toMatchInlineSnapshot(`
    [
      "you: POST pods web",
      "kube-scheduler: POST pods/binding web ← put /registry/pods/path/web",
      "kubelet/node-2: PATCH pods/status web ← put /registry/pods/path/web",
      "kubelet/node-3: PATCH nodes/status node-3",
      "kubelet/node-2: POST serviceaccounts/token default",
      "kubelet/node-2: PATCH pods/status web ← put /registry/pods/path/web",
      "kubelet/node-2: PATCH pods/status web ← put /registry/pods/path/web",
    ]
  `);
});

it('gives each loop the change that it answers to', () => {
  expect(told('deployment').filter((line) => line.includes('POST'))).toMatchInlineSnapshot(`
    [
      "you: POST deployments web",
      "kube-controller-manager/deployment: POST replicasets web-7d876db474 ← put /registry/deployments/path/web",
      "kube-controller-manager/replicaset: POST pods web-7d876db474-… ← put /registry/replicasets/path/web-7d876db474",
      "kube-scheduler: POST pods/binding web-7d876db474-hf6wd ← put /registry/pods/path/web-7d876db474-hf6wd",
      "kube-controller-manager/replicaset: POST pods web-7d876db474-… ← put /registry/replicasets/path/web-7d876db474",
      "kube-controller-manager/replicaset: POST pods web-7d876db474-… ← put /registry/replicasets/path/web-7d876db474",
      "kube-scheduler: POST pods/binding web-7d876db474-t8d9s ← put /registry/pods/path/web-7d876db474-t8d9s",
      "kube-scheduler: POST pods/binding web-7d876db474-rk7fh ← put /registry/pods/path/web-7d876db474-rk7fh",
      "you: POST services web",
      "kube-controller-manager/endpoint: POST endpoints web",
      "kube-controller-manager/endpointslice: POST endpointslices web-… ← put /registry/services/path/web",
      "kubelet/node-3: POST serviceaccounts/token default",
      "kubelet/node-3: POST serviceaccounts/token default",
      "kubelet/node-2: POST serviceaccounts/token default",
    ]
  `);
});

it('knows that a Pod was made for one that was deleted, when somebody knows whose it was', () => {
  const [, owner] = /"kind":"ReplicaSet"[^}]*"uid":"([^"]+)"/.exec(readFileSync(`${FACTS}/self-heal.jsonl`, 'utf8'))!;
  const lines = told('self-heal', ({ resource }) => (resource === 'pods' ? owner : undefined));
  expect(lines.filter((line) => /DELETE pods|POST pods web/.test(line)).slice(0, 2)).toEqual([
    expect.stringMatching(/^you: DELETE pods web-\S+$/),
    expect.stringMatching(
      /^kube-controller-manager\/replicaset: POST pods web-\S+ ← delete \/registry\/pods\/path\/web-/,
    ),
  ]);
});

it.each(['', 'not JSON', '{"a":', '{}', '{"verb":1}'])('takes %j for no line of an audit log', (line) =>
  expect(readLine(line)).toBeUndefined(),
);
