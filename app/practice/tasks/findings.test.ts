import { expect, test } from 'vitest';
import { check } from '../../contracts/lab/chapter.ts';
import { checkView } from '../../course/run/check-view.ts';
import { runCheck, type CheckContext } from '../../grading/checks/index.ts';
import { misplacedResult } from '../../grading/findings/misplaced-file.ts';
import { scoreTask } from './score.ts';

/** @param written texts by `HOST:PATH` */
function examWith(written: Record<string, string>): CheckContext {
  const nodeFiles = (node: string, path: string): Map<string, string> => {
    const text = written[`${node}:${path}`];
    return new Map(text === undefined ? [] : [[path, text]]);
  };
  const capabilities: Record<string, object> = {
    diagnostics: { nodeFiles },
    nodeShell: { nodes: () => ['control-plane', 'worker-1'] },
  };
  const cluster = { capability: (name: string) => capabilities[name] };
  return { cluster, host: 'control-plane', wantsFindings: true, now: 0 } as unknown as CheckContext;
}

async function reviewOf(place: object, written: Record<string, string>) {
  const sorted = check.parse({ id: 'sorted', file: { ...place, cel: "text == 'a b'" }, failure_message: 'Sort them.' });
  return checkView(sorted, 'goal', await runCheck(sorted, examWith(written)));
}

const ON_NODE = { node: 'control-plane', path: '/opt/list' };

test.each([
  [ON_NODE, { 'worker-1:/opt/list': 'a b' }, 'there is /opt/list on worker-1'],
  [ON_NODE, { 'control-plane:/root/list': 'a b' }, 'there is /root/list on control-plane'],
  [{ path: 'list' }, { 'base:/root/list': 'a b' }, 'there is /root/list on base'],
  [ON_NODE, {}, 'there is no such file'],
  [ON_NODE, { 'control-plane:/opt/list': '' }, '/opt/list on control-plane is empty'],
])('the review of %o with %o says "%s", and nothing about the content', async (place, written, found) => {
  const { state, observed, tip } = await reviewOf(place, written);
  expect(observed).toContain(found);
  expect([state, tip]).toEqual(['failing', undefined]);
});

test('wrong content gets the advice about it', async () => {
  expect(await reviewOf(ON_NODE, { 'control-plane:/opt/list': 'b a' })).toMatchObject({ tip: 'Sort them.' });
});

test("a command's result is looked for on other hosts, and a system file is not", () => {
  const exam = examWith({ 'worker-1:/srv/etcd.db': 'data', 'worker-1:/etc/own.conf': 'data' });
  expect(misplacedResult('test -s /srv/etcd.db', 'control-plane', exam)?.observed).toContain('on worker-1');
  expect(misplacedResult('test -s /etc/own.conf', 'control-plane', exam)).toBeUndefined();
});

test('an outage is reported without the advice for a cluster that answers', () => {
  const scaled = { ...check.parse({ id: 'scaled', cel: 'false', failure_message: 'Scale it.' }), points: 1 };
  const grade = { passed: false, expected: '', observed: '', outage: 'etcd' } as const;
  const [view] = scoreTask({ checks: [scaled], constraints: [] }, new Map([['scaled', grade]])).checks;
  expect(view?.finding).toContain('etcd');
  expect(view?.tip).toBeUndefined();
});
