import { expect, it } from 'vitest';
import type { Station, TrafficMap, TrafficView, Visit } from '../../../../contracts/explain/traffic.ts';
import { captionOf, verdictOfVisits } from './caption.ts';

const NODES = ['worker-1', 'worker-2'];

const station = (id: string, role: Station['role'], more: Partial<Station> = {}): Station => ({
  id,
  role,
  title: id.split('/').at(-1)!,
  detail: '',
  health: role === 'pod' ? 'ready' : 'none',
  ...more,
});
const podId = (index: number) => `pod/default/shop-7d4b9c6f5d-0000${index}`;

/** A LoadBalancer Service whose Pods alternate between two nodes. */
function shop(podCount: number, more: Partial<Station> = {}): TrafficMap {
  const pods = Array.from({ length: podCount }, (_, index) =>
    station(podId(index), 'pod', { node: NODES[index % 2], version: index === 0 ? 'new' : 'old', ...more }),
  );
  const rules = NODES.map((node) => station(`rules/${node}`, 'rules', { node, title: 'Service rules' }));
  return {
    url: 'http://172.18.255.200/',
    hiddenNodes: 0,
    services: [{ ref: { kind: 'Service', name: 'shop' } }],
    stations: [station('visitors', 'visitors'), station('balancer', 'balancer'), ...rules, ...pods],
    links: [
      { from: 'visitors', to: 'balancer' },
      ...rules.map(({ id }) => ({ from: 'balancer', to: id })),
      ...rules.flatMap(({ id }) => pods.map((pod) => ({ from: id, to: pod.id }))),
    ],
  };
}

const visit = (pod: number, failure?: Visit['failure']): Visit => ({
  seq: 0,
  path: ['visitors', 'balancer', 'rules/worker-1', podId(pod)],
  version: pod === 0 ? 'new' : 'old',
  failure,
});
const REFUSED = { label: 'refuses port 80', summary: 'The Pod refuses connections on port 80.' };

function viewOf(map: TrafficMap, visits: Visit[] = [], more: Partial<TrafficView> = {}): TrafficView {
  const versions = [
    { key: 'old', label: 'shop:v1' },
    { key: 'new', label: 'shop:v2' },
  ];
  const status = { sent: visits.length, failed: 0, byPod: { 'shop-7d4b9c6f5d-00001': 20 } };
  return { choices: [], state: 'on', map, versions, visits, status, ...more };
}

it('tells the results in one sentence', () => {
  const say = (visits: Visit[], more = {}) => captionOf(viewOf(shop(2), visits, more));
  expect(say([visit(1), visit(1), visit(0)])).toBe(
    'All of the last 3 requests were answered: 2 by shop:v1, 1 by shop:v2.',
  );
  expect(say([visit(1)], { responseMs: 20.6 })).toMatch(/by 1 Pod. Median response time: 21 ms.$/);
  const throughOneDatabase = ['shop-a', 'shop-b'].map((pod) => ({ ...visit(1), pod }));
  expect(say(throughOneDatabase)).toMatch(/by 2 Pods.$/);
  expect(say([visit(1), visit(0, REFUSED)])).toBe(`1 of the last 2 requests failed. ${REFUSED.summary}`);
  expect(say([...Array<Visit>(9).fill(visit(0, REFUSED)), ...Array<Visit>(8).fill(visit(1))])).toMatch(
    /Requests succeed again\.$/,
  );
  expect(say([visit(0, REFUSED), ...Array<Visit>(20).fill(visit(1))])).toMatch(/Requests succeed again\.$/);
  expect(say([...Array<Visit>(20).fill(visit(0, REFUSED)), visit(1)])).toMatch(/The latest one was answered\.$/);
  const links = shop(2).links.map((link) => (link.to === podId(0) ? { ...link, blocked: 'ingress' as const } : link));
  expect(captionOf(viewOf({ ...shop(2), links }, [visit(0, REFUSED), ...Array<Visit>(20).fill(visit(1))]))).toBe(
    '1 of the last 21 requests failed. A NetworkPolicy blocks the dashed paths.',
  );
  const other = { ...REFUSED, summary: 'Another Pod refuses them.' };
  expect(say([visit(0, REFUSED), visit(1, other)])).toBe(say([visit(1, other), visit(0, REFUSED)]));
  expect(say([], { state: 'paused' })).toBe('Time is paused, so no visitors arrive.');
  expect(say([], { state: 'unavailable' })).toMatch(/^Visitors need the simulated cluster/);
});

it.each([
  { failed: 0, thenAnswered: 0, verdict: undefined },
  { failed: 0, thenAnswered: 5, verdict: 'success' },
  { failed: 0, thenAnswered: 5, hanging: 1, verdict: 'pending' },
  { failed: 1, thenAnswered: 3, verdict: 'failure' },
  { failed: 20, thenAnswered: 0, verdict: 'failure' },
  { failed: 20, thenAnswered: 1, verdict: 'success' },
  { failed: 1, thenAnswered: 20, verdict: 'success' },
])('$failed failures and then $thenAnswered answers are $verdict', ({ failed, thenAnswered, hanging, verdict }) => {
  const visits = [...Array<Visit>(failed).fill(visit(0, REFUSED)), ...Array<Visit>(thenAnswered).fill(visit(1))];
  expect(verdictOfVisits(viewOf(shop(2), visits, { hanging }))).toBe(verdict);
});

it('judges recovery by the order of sending, because timeouts end late', () => {
  const timeout = { label: 'times out', summary: 'It timed out.' };
  const sentenceWith = (turnsOf: (index: number) => [number, number]) => {
    const visits = Array.from({ length: 20 }, (_, index) => turnsOf(index)).flatMap(([answered, timedOut]) => [
      { ...visit(1), turn: answered },
      { ...visit(1, timeout), turn: timedOut },
    ]);
    return captionOf(viewOf(shop(2), visits));
  };
  const repaired = sentenceWith((index) => [40 + index, index]);
  const halfStillHang = sentenceWith((index) => [40 + 2 * index, 2 * index + 1]);
  expect(repaired).toBe('20 of the last 40 requests failed. Requests succeed again.');
  expect(halfStillHang).toBe('20 of the last 40 requests failed. It timed out.');
});

it('takes its example from a Pod that is still there', () => {
  const visits = [visit(7, { ...REFUSED, summary: 'A gone Pod refuses.' }), visit(0, REFUSED)];
  expect(captionOf(viewOf(shop(2), visits))).toContain(REFUSED.summary);
});

it('tells the failure of the request that was sent last, although an earlier one timed out later', () => {
  const timeout = { ...visit(0, { label: 'no answer', summary: 'Packets are lost.' }), turn: 1 };
  const visits = [{ ...visit(7, REFUSED), turn: 5 }, timeout];
  expect(captionOf(viewOf(shop(2), visits))).toContain(REFUSED.summary);
});
