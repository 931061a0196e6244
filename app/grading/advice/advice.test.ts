import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { check as checkSchema, type Check } from '../../contracts/lab/chapter.ts';
import { adviseOn } from './advise.ts';
import { nearAnswer } from './near-answer.ts';
import { subjectOf } from './subjects.ts';

const check = (fields: object) => checkSchema.parse({ id: 'one', ...fields });
const object = (kind: string, name: string, namespace?: string, spec = {}) => ({
  kind,
  metadata: { name, namespace },
  spec,
});
const runs = check({
  name: 'Deployment `docs` runs',
  assert: { kind: 'Deployment', metadata: { name: 'docs', namespace: 'staging' } },
});
const labelled = check({ cel: "deployments.exists(d, named(d, 'staging', 'docs') && labelled(d, 'a', 'b'))" });
const reachable = check({ http: { url: 'http://docs' } });
const staging = object('Namespace', 'staging');

async function hints(checks: Check[], objects: ReturnType<typeof object>[], atStart = '') {
  const failing = checks.map((one) => ({ check: one, hasHint: false, hasNewHint: false }));
  const advice = await adviseOn(
    failing,
    async (kind) => objects.filter((one) => one.kind === kind) as unknown as KubeObject[],
    () => atStart,
  );
  return checks.map((one) => advice.get(one)?.hint);
}

describe('advice on a missing object', () => {
  it('says that it is missing, and holds back what depends on it', async () => {
    expect(await hints([runs, labelled, reachable], [staging])).toEqual([
      'There is no Deployment `docs` in namespace `staging`.',
      'This needs Deployment `docs` in namespace `staging` first.',
      'This needs Deployment `docs` in namespace `staging` first.',
    ]);
  });

  it("leaves the author's messages alone once the object exists", async () => {
    expect(await hints([runs, labelled], [staging, object('Deployment', 'docs', 'staging')])).toEqual([
      undefined,
      undefined,
    ]);
  });

  it.each([
    [[staging, object('Deployment', 'docs', 'default')], 'is in namespace `default`'],
    [[staging, object('Deployment', 'doc', 'staging')], 'but there is `doc`'],
    [[staging, object('Pod', 'docs', 'staging')], '`docs` is a Pod'],
    [[object('Namespace', 'stage'), object('Deployment', 'docs', 'stage')], 'a namespace `stage`'],
  ])('names a near match: %#', async (objects, expected) => {
    expect((await hints([runs], objects))[0]).toContain(expected);
  });

  it('does not blame an attempt in a namespace that is being deleted', async () => {
    const leaving = { kind: 'Namespace', metadata: { name: 'stagin', deletionTimestamp: '2026-01-01T00:00:00Z' } };
    const attempts = [object('Deployment', 'docs', 'stagin'), object('Deployment', 'docs', 'default')];
    expect((await hints([runs], [staging, leaving as never, ...attempts]))[0]).toContain('is in namespace `default`');
  });

  it('does not blame what was there when the step began', async () => {
    const objects = [staging, object('Deployment', 'docs', 'default')];
    const [atStart] = await hints([runs], objects);
    expect(await hints([runs], objects, atStart)).toEqual(['There is no Deployment `docs` in namespace `staging`.']);
  });

  it('does not give away an object that the check does not name', async () => {
    expect(await hints([labelled], [staging])).toEqual([undefined]);
  });

  it('names a node that does not exist', async () => {
    const pod = check({ cel: "pods.exists(p, named(p, 'default', 'web') && ready(p))" });
    const objects = [object('Node', 'worker-2'), object('Pod', 'web', 'default', { nodeName: 'worker2' })];
    expect((await hints([pod], objects))[0]).toContain('There is no node `worker2`, only `worker-2`');
  });

  it.each(["!pods.exists(p, named(p, 'a', 'b'))", "pods.exists(p, named(p, 'a', 'b') && ready(p)) || size(pods) > 2"])(
    'needs no object for %s',
    (cel) => expect(subjectOf(check({ cel }))).toBeUndefined(),
  );
});

describe('advice on an image that cannot be pulled', () => {
  const steady = check({ over: { duration: '30s', cel: "pods.exists(p, podOf(p, 'staging', 'docs') && ready(p))" } });
  const containers = (image: string) => [{ name: 'one', image }];
  const stuck = [{ name: 'one', state: { waiting: { reason: 'ImagePullBackOff' } } }];
  const cluster = (image: string, spec: object, status: object) => {
    const pod = object('Pod', 'docs-1-a', 'staging', spec);
    const owned = { labels: { 'pod-template-hash': '1' }, ownerReferences: [{ kind: 'ReplicaSet', name: 'docs-1' }] };
    const deployment = object('Deployment', 'docs', 'staging', {
      template: { spec: { containers: containers(image) } },
    });
    return [staging, deployment, { ...pod, metadata: { ...pod.metadata, ...owned }, status }];
  };
  const misspelt = (image: string) => cluster(image, { containers: containers('ngnix') }, { containerStatuses: stuck });

  it('names it, also in an ephemeral container', async () => {
    expect((await hints([steady], misspelt('ngnix')))[0]).toContain('`ngnix` cannot be pulled');
    const debugged = cluster(
      'nginx',
      { ephemeralContainers: containers('busybx') },
      { ephemeralContainerStatuses: stuck },
    );
    expect((await hints([steady], debugged))[0]).toMatch(/`busybx` cannot be pulled.*add another one/);
  });

  it('is silent once the template is corrected, and when finding the image is the exercise', async () => {
    expect(await hints([steady], misspelt('nginx'))).toEqual([undefined]);
    expect(await hints([steady], misspelt('ngnix'), 'image `ngnix`')).toEqual([undefined]);
  });
});

it.each([
  ['etcd-control-plane', 'control-plane', 'part of what you wrote'],
  ['/registry/configmaps/note', '/registry/configmaps/default/note', 'something is missing'],
  ['nodeNmae', 'nodeName', 'spelling'],
  ['welcome to ngnix', 'Welcome to nginx!', 'spelling'],
  ['db_host', 'DB_HOST', 'case matter'],
  ['worker 1', 'worker-2', undefined],
  ['Worker-1', 'worker-2', undefined],
  ['worker-1', 'worker-2', undefined],
  ['4', '5', undefined],
  ['etcd kubelet', 'kubelet', undefined],
])('nudges the answer %s towards %s', (given, right, expected) => {
  expect(nearAnswer(given, [right])).toEqual(expected && expect.stringContaining(expected));
});
