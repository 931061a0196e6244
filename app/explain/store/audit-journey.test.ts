import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { AuditTrace } from '../../cluster/audit-trace/audit-trace.ts';
import { readLine } from '../../cluster/audit-trace/audit-event.ts';
import { lineOf, type Recorded } from '../../cluster/audit-trace/testing.ts';
import { TraceLog } from '../../cluster/trace-log.ts';
import { beatsOf } from '../journey/beats/beats.ts';
import { History } from './history.ts';

it("builds a journey from a real API server's audit log and marks the inferred links", () => {
  const log = new TraceLog(new RealClock());
  const audit = new AuditTrace(log);
  const lines = readFileSync('e2e/conformance/recordings/kubernetes/audit/apply-pod.jsonl', 'utf8').trim().split('\n');
  for (const line of lines.slice(1)) audit.take(readLine(lineOf(JSON.parse(line) as Recorded))!);
  const history = new History(() => {}, { stopped: () => [], revision: () => 0 });
  for (const event of log.since(0)) history.take(event, () => 0);
  expect(history.journeys.all[0]?.hops().map(({ summary, inferred = false }) => [summary, inferred])).toEqual([
    ['kubectl sent Pod web to the API server.', false],
    ['The API server authorized the request and validated Pod web.', false],
    ['etcd stored Pod web.', false],
    ['The scheduler bound Pod web to node-2.', true],
    ['The kubelet on node-2 reported the status of Pod web.', true],
  ]);
  const beats = beatsOf(history.journeys.all[0]!.facts.all, [], history.journeys.all[0]!.frames.all);
  expect(beats.map(({ summary, inferred = false }) => [summary, inferred])).toEqual([
    ['You created Pod web.', false],
    ['Pod web needs a node, so Kubernetes picks node-2.', true],
  ]);
});
