import { expect, test } from 'vitest';
import type { Diagnosis, DiagnosisCause } from '../../../contracts/explain/diagnosis.ts';
import { acceptedAlterations } from './alterations.ts';
import { ALL_FAULTS, type Fault } from './faults.ts';
import { judge, judgeFailedRepair, judgeRepair, type Truth } from './judge.ts';
import type { Statements } from './speakers.ts';

const faultOf = (name: string): Fault => ALL_FAULTS.find(({ id }) => id === name)!;
const DATABASE = { kind: 'Deployment', name: 'db' };

/** Why's root causes, as the simulator gives them. */
const ROOTS: Readonly<Record<string, DiagnosisCause>> = {
  'crashing-database': {
    object: { kind: 'Pod', name: 'db-1' },
    summary: 'Container postgres exits with code 1. Its log says: the superuser password is not specified.',
  },
  'power-off-control-plane': {
    component: 'node/control-plane',
    summary: 'The machine of node control-plane has no power, so nothing runs there.',
  },
};

function saying(root: DiagnosisCause, verdict: Diagnosis['verdict'], more: object = {}): Statements {
  const diagnosis = { healthy: verdict === 'healthy', verdict, summary: root.summary, causes: [root], commands: [] };
  return {
    diagnoses: [{ object: DATABASE, diagnosis }],
    problems: [],
    visitorsWhy: [],
    map: { cluster: { nodes: [], pods: [] } },
    items: [],
    sentences: {},
    cards: [],
    insides: [],
    ...more,
  } as unknown as Statements;
}

function truthOf(faults: readonly Fault[], more: Partial<Truth> = {}): Truth {
  const answers = [{ sent: 12, failed: 0 }];
  return { faults, intended: undefined, route: { to: 'shop' }, answers, isSettled: true, ...more };
}

const CASES = Object.keys(ROOTS).flatMap((id) => [[id, true] as const, [id, undefined] as const]);

test.each(CASES)('%s (alone: %s): the true answer passes, and each altered one fails', (id, isAlone) => {
  const cause = ROOTS[id]!;
  const said = saying(cause, 'broken', { problems: [{ object: DATABASE, summary: 'It fails.', cause }] });
  const truth = truthOf([faultOf(id)], { isAlone });
  expect([...judge(said, truth)]).toEqual([]);
  expect(acceptedAlterations(said, truth)).toEqual([]);
});

test('an alteration shows as accepted where the judge has nothing to hold it against', () => {
  const fault = { ...faultOf('crashing-database'), reason: undefined };
  expect(acceptedAlterations(saying(ROOTS['crashing-database']!, 'broken'), truthOf([fault]))).toEqual([
    'everything is healthy',
    'everything is in progress',
    'the right object has an invented reason',
  ]);
});

const EXCEEDED = { summary: 'ResourceQuota few would be exceeded (limited: 3).' };
const RETRY = { summary: 'Since then, the room in ResourceQuota few has changed. Kubernetes will try again.' };

test.each<[string, Statements, RegExp]>([
  ['the old fault', saying(EXCEEDED, 'broken'), /^Why finds a fault/],
  ['an unknown cause', saying(RETRY, 'unknown'), /^Why finds a fault/],
  ['the old fault in the list', saying(RETRY, 'healthy', { problems: [{ cause: EXCEEDED }] }), /^the list keeps/],
  ['a retry of which the line says nothing', saying(RETRY, 'waiting'), /^the line tells of no next try/],
  ['a retry in both', saying(RETRY, 'waiting', { map: { marks: [{ isPast: true }] } }), /^$/],
])('just after a repair, the judge hears %s', (_, said, complaint) => {
  expect([...judgeRepair(said, faultOf('full-quota'))].join('\n')).toMatch(complaint);
});

const LISTED = { problems: [{ object: DATABASE, summary: 'It waits for the next try.' }] };

test.each<[string, Statements, RegExp]>([
  ['what has changed', saying(RETRY, 'waiting', LISTED), /^$/],
  ['the same fault', saying(ROOTS['crashing-database']!, 'broken', LISTED), /^$/],
  ['that all is well', saying(RETRY, 'healthy', LISTED), /^Why calls Deployment\/db healthy/],
  ['an empty list', saying(RETRY, 'waiting'), /^the list drops Deployment\/db/],
  ['that the cause has gone', saying({ summary: 'Its cause has gone.' }, 'waiting', LISTED), /^a repair is announced/],
  ['another fault', saying(EXCEEDED, 'broken', LISTED), /^Why blames what works/],
])('just after a failed repair, the judge hears %s', (_, said, complaint) => {
  const before = saying(ROOTS['crashing-database']!, 'broken', LISTED);
  expect([...judgeFailedRepair(before, said, truthOf([faultOf('crashing-database')]))].join('\n')).toMatch(complaint);
});

test('long after a repair, nothing may still be in progress', () => {
  expect([...judge(saying(RETRY, 'waiting'), truthOf([], { isAlone: true }))].join()).toMatch(/^Why still waits/);
});
