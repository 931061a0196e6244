import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Cluster } from '../../cluster/cluster.ts';
import { check as checkSchema } from '../../contracts/lab/chapter.ts';
import type { Check } from '../../contracts/lab/index.ts';
import { runCheck, type CheckContext } from '../../grading/checks/index.ts';
import { briefOf, textOf } from '../../workspaces/step-brief.ts';
import { loadChapter } from '../loader/loader.ts';
import { hidesDetails } from '../../grading/scene.ts';
import { chapterCheckView } from './check-view.ts';

function object(kind: string, name: string, rest: object = {}, metadata: object = {}): { kind: string } {
  return { kind, metadata: { name, namespace: 'default', ...metadata }, ...rest } as { kind: string };
}

function contextOf(objects: readonly { kind: string }[], capabilities: Record<string, unknown> = {}): CheckContext {
  const client = {
    resolveKind: (_version: unknown, kind: string) => ({ kind }),
    list: ({ kind }: { kind: string }) => ({ items: objects.filter((one) => one.kind === kind) }),
  };
  const cluster = { client, capability: (name: string) => capabilities[name] } as unknown as Cluster;
  return { cluster, signal: new AbortController().signal, traceFrom: 0, given: undefined, now: 0, memory: new Map() };
}

const OBJECTS = [
  object('Deployment', 'web', {
    spec: { replicas: 3, template: { spec: { containers: [{ name: 'app', image: 'nginx:1.26' }] } } },
    status: { replicas: 3, updatedReplicas: 3, availableReplicas: 1 },
  }),
  object('Pod', 'job', {
    status: { phase: 'Pending', containerStatuses: [{ state: { waiting: { reason: 'ImagePullBackOff' } } }] },
  }),
  object('CronJob', 'backup', { spec: { concurrencyPolicy: 'Allow' } }),
  object('ConfigMap', 'note', { data: { word: '<b>`[a](b)`' } }),
  object('Secret', 'login', { data: { word: 'c2VjcmV0' } }),
];
const CONTEXT = contextOf(OBJECTS, {
  components: { list: () => [{ id: 'kube-scheduler', running: false }] },
  inside: {
    get: (url: string) =>
      url.endsWith('web') ? Promise.resolve({ code: 503, body: '' }) : Promise.reject(new Error('Connection refused')),
  },
});

async function viewOf(spec: object, isHidden: boolean): Promise<ReturnType<typeof chapterCheckView>> {
  const check = checkSchema.parse({ id: 'one', name: 'It works', ...spec });
  return chapterCheckView(check, 'goal', await runCheck(check, CONTEXT), { isHidden });
}

const seenOf = async (spec: object, isHidden = false): Promise<string | undefined> =>
  (await viewOf(spec, isHidden)).seen?.replaceAll(/<\/?code>/g, '`');
const ofWeb = (condition: string): object => ({
  cel: `deployments.exists(d, named(d, 'default', 'web') && ${condition})`,
});
const NOT_SET_UP = 'The Deployment exists, but it is not set up this way.';

it.each([
  [
    ofWeb('rolledOut(d)'),
    'Deployment `web` asks for 3 Pods and has 3: 3 up to date, 1 available.',
    'The Deployment has not finished its rollout.',
  ],
  [ofWeb('d.spec.replicas == 4'), 'Deployment `web` has `replicas: 3`.', NOT_SET_UP],
  [
    ofWeb("d.spec.template.spec.containers.exists(c, c.image == 'nginx:1.27')"),
    'Deployment `web` has `image: nginx:1.26`.',
    NOT_SET_UP,
  ],
  [ofWeb('d.spec.strategy.rollingUpdate.maxSurge == 1'), NOT_SET_UP, NOT_SET_UP],
  [
    { cel: "['web', 'api'].all(name, deployments.exists(d, named(d, 'default', name)))" },
    'There is no Deployment `api` in namespace `default`.',
    'There is no such Deployment at the moment.',
  ],
  [
    { over: { duration: '5s', cel: "pods.exists(p, p.metadata.name == 'job' && ready(p))" } },
    'Pod `job` is not ready (ImagePullBackOff).',
    'The Pod is not ready.',
  ],
  [
    { absent: { kind: 'Deployment', spec: { template: { spec: { containers: [{ image: 'nginx:1.26' }] } } } } },
    'Deployment `web` has `image: nginx:1.26`.',
    'At least one Deployment does not meet this.',
  ],
  [{ cel: "!pods.exists(p, named(p, 'default', 'job'))" }, 'Pod `job` still exists.', 'The Pod still exists.'],
  [
    { cel: 'pods.all(p, ready(p))' },
    'Pod `job` is not ready (ImagePullBackOff).',
    'At least one Pod does not meet this.',
  ],
  [
    { cel: 'size(pods.filter(p, ready(p))) >= 2' },
    'No Pod meets this at the moment.',
    'No Pod meets this at the moment.',
  ],
  [
    { cel: "endpointslices.exists(e, labelled(e, 'kubernetes.io/service-name', 'late') && has(e.endpoints))" },
    'The Service is missing, or does not lead to the right Pods.',
    'The Service is missing, or does not lead to the right Pods.',
  ],
  [
    { assert: { kind: 'Pod', metadata: { name: 'job' }, status: { phase: 'Running' } } },
    'Pod `job` is not ready (ImagePullBackOff).',
    'The Pod exists, but its status does not show this.',
  ],
  [
    { http: { url: 'http://web' } },
    'A request to `http://web` got a response with status 503.',
    'A test request got an error in response.',
  ],
  [
    { http: { url: 'http://api', pod: 'default/client' } },
    'A request to `http://api` from `client` failed: Connection refused.',
    'A test request did not get through.',
  ],
  [
    { component: { id: 'kube-scheduler', running: true } },
    '`kube-scheduler` is stopped.',
    'Something in the cluster is still not running.',
  ],
])('%j says what it saw, and only the symptom while a fault is hidden', async (spec, detail, symptom) => {
  expect([await seenOf(spec), await seenOf(spec, true)]).toEqual([detail, symptom]);
});

describe('a failed check gives nothing away', () => {
  it.each([
    [{ kind: 'CronJob', metadata: { name: 'backup' }, spec: { concurrencyPolicy: 'Forbid' } }, /concurrency|Forbid/],
    [{ kind: 'Secret', metadata: { name: 'login' }, data: { word: 'other' } }, /c2VjcmV0|secret|other/],
  ])('of %j', async (assert, secret) => {
    const view = await viewOf({ assert }, false);
    expect(view.seen).toMatch(/exists/);
    expect(JSON.stringify(view)).not.toMatch(secret);
  });

  it('of a missing object that its author does not name', async () => {
    const spec = { assert: { kind: 'Service', metadata: { name: 'db' } }, failure_message: 'What is missing?' };
    expect(await seenOf(spec)).toBeUndefined();
    expect(await seenOf({ ...spec, name: '`db` has an address' })).toBe('There is no Service `db`.');
  });

  it('of the reason for an outage', () => {
    const check = checkSchema.parse({ id: 'one', cel: 'false' });
    const grade = { passed: false, expected: '', observed: '', outage: 'etcd' as const };
    expect(chapterCheckView(check, 'goal', grade, { isHidden: false }).finding).toContain('etcd');
    expect(chapterCheckView(check, 'goal', grade, { isHidden: true }).finding).toContain(
      'The API server does not answer',
    );
  });

  it.each([
    [{ faults: ['one'], checks: [] }, true],
    [{ faults: [], holdsBack: ['map'], checks: [] }, true],
    [{ faults: [], checks: [{ answer: {} }] }, true],
    [{ faults: [], checks: [{ cel: 'true' }] }, false],
  ])('in the step %j: %s', (step, isHidden) => {
    expect(hidesDetails(step as never)).toBe(isHidden);
  });
});

it('gives each part of a finding its own paragraph, and folds paths and values', () => {
  const seen = { detail: 'A request failed.\n\nIt ended here.', folded: 'It has `spec.a: 1`.' };
  const grade = { passed: false, expected: '', observed: '', seen, unapplied: 'It differs.', unappliedDetails: '`b`' };
  const check = checkSchema.parse({ id: 'one', cel: 'false' });
  expect(chapterCheckView(check, 'goal', grade, { isHidden: false })).toMatchObject({
    finding: '<p>It differs.</p>\n<p>A request failed.</p>\n<p>It ended here.</p>',
    details: '<p><code>b</code></p>\n<p>It has <code>spec.a: 1</code>.</p>',
  });
  expect(JSON.stringify(chapterCheckView(check, 'goal', grade, { isHidden: true }))).not.toContain('spec.a');
});

it("quotes the cluster's text as text", async () => {
  const { seen } = await viewOf(
    { assert: { kind: 'ConfigMap', metadata: { name: 'note' }, data: { word: 'a' } } },
    false,
  );
  expect(seen).toBe("In ConfigMap <code>note</code>, <code>word</code> is <code>&#60;b&#62;'[a](b)'</code>.");
});

it('lab step prints what a check saw, and not the advice in its message', async () => {
  const view = await viewOf({ ...ofWeb('d.spec.replicas == 4'), failure_message: 'Scale it.' }, false);
  const redactor = { text: (text: string) => text, command: (text: string) => text, areSecretsChecked: true };
  const text = textOf(briefOf({ title: '', html: '', question: undefined, checks: [view] }, [], [], redactor));
  expect(text).toContain('- [failing] It works\n  Deployment `web` has `replicas: 3`.');
  expect(text).not.toContain('Scale it.');
});

describe('a tick is true by itself', () => {
  function checkOf(folder: string, id: string): Check {
    const { steps } = loadChapter(path.join(import.meta.dirname, '../../../labs', folder)).chapter;
    return steps.flatMap(({ checks }) => checks).find((check) => check.id === id)!;
  }

  it("does not take a Deployment's former Pods for its own", async () => {
    const owned = { labels: { 'pod-template-hash': '1' }, ownerReferences: [{ kind: 'ReplicaSet', name: 'shop-1' }] };
    const selecting = (name: string): CheckContext =>
      contextOf([
        object('Deployment', 'shop', { spec: { replicas: 1 } }),
        object('Pod', 'shop-1-own', {}, owned),
        object('Pod', 'shop-1-former'),
        object(
          'EndpointSlice',
          'shop-a',
          { endpoints: [{ targetRef: { name } }] },
          { labels: { 'kubernetes.io/service-name': 'shop' } },
        ),
      ]);
    const check = checkOf('017-a-service-is-a-query', 'two-endpoints');
    expect((await runCheck(check, selecting('shop-1-own'))).passed).toBe(true);
    expect((await runCheck(check, selecting('shop-1-former'))).passed).toBe(false);
  });
});
