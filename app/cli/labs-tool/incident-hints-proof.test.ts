import { expect, it } from 'vitest';
import type { Step } from '../../contracts/lab/index.ts';
import type { LoadedChapter } from '../../course/index.ts';
import type { Bench } from './bench.ts';
import { hintCommandsRun, incidentsHaveHints } from './incident-hints-proof.ts';

it.each([
  [['Look at the Pod.', 'Run `kubectl get pods -A`.'], /^$/],
  [['Look at the node.', 'In `lab shell worker-1`, run `crictl ps`{on=worker-1}.'], /^$/],
  [['Run `kubectl get pods`.'], /needs two hints/],
  [['Look at the Pod.', 'Read `Events`.'], /needs a command/],
  [['Look at the Pod.', 'Run `kubectl logs POD`.'], /needs a command/],
])('judges the hints %j', (hints, complaint) => {
  const loaded = { chapter: { drills: [{ pool: [{ id: 'a', hints }] }] } } as unknown as LoadedChapter;
  expect([...incidentsHaveHints(loaded)].join()).toMatch(complaint);
});

it.each([
  ['Error from server (NotFound): services "wbe" not found', 1],
  ['error: unknown flag: --events', 1],
  // This is a crashing component's log, and no complaint of kubectl.
  ['Error: unknown flag: --sync-period', 0],
  ['curl: (7) Failed to connect', 0],
])('after the output %j, a hint gets %i complaints', async (output, count) => {
  const bench = { runLine: () => Promise.resolve({ code: 1, output }) } as unknown as Bench;
  const incident = { id: 'a', hints: ['Run `kubectl get service web`.'] } as Step;
  const complaints: string[] = [];
  for await (const complaint of hintCommandsRun(incident, bench)) complaints.push(complaint);
  expect(complaints).toHaveLength(count);
});
