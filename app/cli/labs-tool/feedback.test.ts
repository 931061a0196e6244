// What Check now says, in small chapters on the simulator.
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { parseChapter } from '../../course/index.ts';
import { listObjects } from '../../grading/checks/objects.ts';
import { act } from '../../grading/faults/actions.ts';
import { isDefault } from '../../grading/sightings/defaults.ts';
import { Bench } from './bench.ts';
import { feedbackSummary } from './feedback-jobs.ts';
import { saysMoreThan, toldInStep, wordingProblems } from './feedback.ts';
import { simulated } from './ground.ts';
import { catchUp } from './sweep/speakers.ts';

let bench: Bench;
beforeEach(() => (bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated)).start());
afterEach(() => bench.dispose());

async function open(step: object, more: object = {}): Promise<void> {
  const head = { apiVersion: 'lab/v1alpha1', kind: 'Chapter', id: 'one', title: 'One', minutes: 1 };
  const matter = { ...head, difficulty: 'beginner', steps: [{ id: 'do', ...step }], ...more };
  await bench.open(parseChapter(`---\n${JSON.stringify(matter)}\n---\n`, 'one'));
}

async function create(apiVersion: string, kind: string, name: string, rest: object): Promise<void> {
  const { client } = bench.cluster;
  const { namespaced, ...ref } = await client.resolveKind(apiVersion, kind);
  const object = { apiVersion, kind, metadata: { name }, ...rest };
  await client.create({ ...ref, ...(namespaced && { namespace: 'default' }) }, object);
}

async function told(): Promise<string[]> {
  await bench.pass(20_000);
  await bench.run.check();
  return (await toldInStep(bench, 'do')).flatMap(({ lines }) => lines);
}

const stop = (component: string) => act([{ 'component.stop': component }], bench.run.context());
const template = (image: string, more: object = {}) => ({
  metadata: { labels: { app: 'web' } },
  spec: { containers: [{ name: 'app', image }], ...more },
});
const workload = (image = 'nginx:1.27', more: object = {}) => ({
  spec: { selector: { matchLabels: { app: 'web' } }, template: template(image, more) },
});
const deploy = (image?: string, more?: object) => create('apps/v1', 'Deployment', 'web', workload(image, more));
const expose = (spec: object) => create('v1', 'Service', 'web', { spec: { selector: { app: 'web' }, ...spec } });
const RUNS = {
  id: 'runs',
  cel: "deployments.exists(d, named(d, 'default', 'web') && rolledOut(d))",
  failure_message: 'It needs a ready Pod.',
};
const ON_WORKER = { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } };

test('the finding comes first, then Why on its unhealthy object, and then the labelled tip', async () => {
  await open({ checks: [RUNS] });
  await deploy('nginx:1.27', { nodeSelector: { disk: 'none' } });
  expect(await told()).toEqual([
    expect.stringMatching(
      /^Deployment `web` asks for 1 Pod .* has no node\. The scheduler reports: .*node affinity\/selector\.$/,
    ),
    'Why? (Deployment web)',
    'Tip: It needs a ready Pod.',
  ]);
});

test('a step that holds explanations back keeps to the symptom, without Why', async () => {
  await open({ checks: [RUNS], holdsBack: ['explanations'] });
  await deploy('nginx:1.27', { nodeSelector: { disk: 'none' } });
  expect(await told()).toEqual(['The Deployment has not finished its rollout.', 'Tip: It needs a ready Pod.']);
});

test.each([
  ['container-runtime/worker-1', /^The container runtime on `worker-1` is not running\. That may be why/],
  ['kube-scheduler', /^The scheduler is not running\./],
  ['kube-controller-manager', /^The controller manager is not running\./],
])('%s is named first if the learner has left it off', async (component, sentence) => {
  await open({ checks: [RUNS] });
  await stop(component);
  await deploy('nginx:1.27', ON_WORKER);
  expect((await told())[0]).toMatch(sentence);
});

test('what is off is not named if the check does not need it', async () => {
  await open({ checks: [RUNS] });
  await deploy('nginx:none', ON_WORKER);
  await bench.pass(5_000);
  for (const component of ['kubelet/worker-2', 'kube-scheduler', 'kube-proxy/worker-1']) await stop(component);
  expect((await told()).join()).not.toContain('not running');
});

test.each([
  ['a switch', { 'component.stop': 'kubelet/worker-1' }],
  ['a script', { 'node.run': { node: 'worker-1', run: 'systemctl stop kubelet' } }],
])('what a fault has stopped with %s is not given away', async (_, inject) => {
  const faults = [{ id: 'silent', inject, revert: { 'component.start': 'kubelet/worker-1' } }];
  await open({ checks: [RUNS], faults: ['silent'] }, { faults });
  await deploy('nginx:1.27', { nodeName: 'worker-1' });
  expect((await told()).join()).not.toContain('kubelet');
});

test.each([
  [[], /^etcd is not running/],
  [[{ id: 'off', component: { id: 'etcd', running: false } }], /^Tip: Try a write\./],
])('an outage explains a request that was not seen, unless the step asks for it: %j', async (more, sentence) => {
  const tried = { id: 'tried', trace: [{ label: 'never sent' }], failure_message: 'Try a write.' };
  await open({ checks: [...more, tried] });
  await stop('etcd');
  expect((await told())[0]).toMatch(sentence);
});

test('a switch that was pressed in place of the right one is named', async () => {
  await open({ checks: [{ id: 'off', component: { id: 'kube-scheduler', running: false } }] });
  await told();
  await stop('kube-proxy/worker-1');
  expect(await told()).toEqual(['`kube-scheduler` is running. `kube-proxy/worker-1` is stopped now.']);
  // The object cache has just begun to fill, and its watches must be open before they can be closed.
  await catchUp(bench);
});

test.each([
  [{ ports: [{ port: 8080 }] }, 'Service `web` has only `port: 8080`.'],
  [{ ports: [{ port: 80, targetPort: 81 }] }, 'Service `web` has `targetPort: 81`.'],
  [{ ports: [{ port: 80 }], selector: { app: 'wbe' } }, 'Service `web` selects `app=wbe`, and has no endpoints.'],
])('a failed request is told with what its Service does: %j', async (spec, sentence) => {
  await open({ checks: [{ id: 'serves', http: { url: 'http://web.default' } }] });
  await deploy();
  await expose(spec);
  expect((await told())[1]).toContain(sentence);
});

const REQUEST = { id: 'reaches', http: { url: 'http://web', pod: 'default/client' } };
const DNS = { ports: [{ protocol: 'UDP', port: 53 }] };
const toWeb = (app: string, port: number) => ({ to: [{ podSelector: { matchLabels: { app } } }], ports: [{ port }] });
const egress = (...rules: object[]) => ({ podSelector: {}, policyTypes: ['Egress'], egress: rules });

async function startClientAndWeb(service: object = { ports: [{ port: 80 }] }): Promise<void> {
  const containers = [{ name: 'app', image: 'busybox:1.36', command: ['sleep', '3600'] }];
  await create('v1', 'Pod', 'client', { spec: { containers } });
  await deploy();
  await expose(service);
}
const restrict = (spec: object) => create('networking.k8s.io/v1', 'NetworkPolicy', 'mine', { spec });

test.each([
  [egress(), /dropped the DNS lookup to UDP port 53 of a Pod of `coredns` as it left Pod `client` .*no egress rule\.$/],
  [egress({ ports: [{ port: 53 }] }), /dropped the DNS lookup .* only to `anyone on 53\/TCP` \(`mine`\)\.$/],
  [egress(DNS, toWeb('wbe', 80)), /dropped the connection to TCP port 80 of a Pod of `web` .*\(egress\).*`app=wbe on/],
  [egress(DNS, toWeb('web', 8080)), /TCP port 80 of .*\(egress\).*`app=web on 8080\/TCP`/],
  [egress(DNS, ...[1, 2, 3, 4].map((port) => toWeb('web', port))), /\(egress\)\. It is selected by `mine`\.$/],
  [{ podSelector: {} }, /from Pod `client` as it arrived at TCP port 80 of a Pod of `web` \(ingress\)/],
])('a failed request is told with the policy that dropped it: %j', async (spec, sentence) => {
  await open({ checks: [REQUEST] });
  await startClientAndWeb();
  await restrict(spec);
  expect((await told())[1]).toMatch(sentence);
});

test.each([
  ['http://web.example', /^The lookup reached the DNS server, and got no address for that name\.$/],
  ['http://web', /^Nothing accepted the connection at TCP port 8080 of a Pod of `web`\./],
  ['http://10.96.9.9', /No Service rule or Pod took the connection to `10\.96\.9\.9:80`\.$/],
])('a failed request to %s is told with where it ended', async (url, sentence) => {
  await open({ checks: [{ ...REQUEST, http: { ...REQUEST.http, url } }] });
  await startClientAndWeb({ ports: [{ port: 80, targetPort: 8080 }] });
  expect((await told())[1]).toMatch(sentence);
});

const SERVES = { id: 'serves', http: { url: 'http://web.default' } };
const ROUTED = { id: 'routed', http: { url: 'http://gateway.orrery-gateway', host: 'web.example' } };
const route = () =>
  create('networking.k8s.io/v1', 'Ingress', 'web', {
    spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
  });

test.each([SERVES, ROUTED])('a Service that does not exist is told first: $id', async (check) => {
  await open({ checks: [check] });
  await route();
  const lines = await told();
  expect(lines[0]).toBe('There is no Service `web` in namespace `default`.');
  expect(lines.join()).not.toContain('DNS');
});

const SLEEPS = { name: 'app', image: 'busybox:1.36', command: ['sleep', '3600'] };
const PROBED = {
  name: 'app',
  image: 'nginx:1.27',
  readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 600 },
};

test.each([
  [SERVES, { containers: [SLEEPS] }, /^A Pod of `web` may still be starting\./, /listens on no port/],
  [ROUTED, { containers: [SLEEPS] }, /^A Pod of `web` may still be starting\./, /listens on no port/],
  [SERVES, { containers: [PROBED] }, /^The Pod of Service `web` may still be starting\./, /no ready endpoint/],
  [
    SERVES,
    { initContainers: [{ ...SLEEPS, name: 'init' }] },
    /^The Pod of Service `web` is still starting\.$/,
    /no ready/,
  ],
])('a Pod is said to be starting for a minute, and no port is blamed: %j %j', async (check, pod, early, late) => {
  await open({ checks: [check] });
  await route();
  await expose({ ports: [{ port: 80, targetPort: 8080 }] });
  await deploy('nginx:1.27', pod);
  const lines = await told();
  expect(lines[0]).toMatch(early);
  expect(lines.join()).not.toContain('8080');
  await bench.pass(60_000);
  const later = (await told()).join();
  expect(later).toMatch(late);
  expect(later).not.toMatch(/starting|8080/);
});

test.each([
  ['nginx:none', {}],
  ['nginx:1.27', { nodeSelector: { disk: 'none' } }],
  ['busybox:1.36', {}],
])('a Pod that has failed is not said to be starting: %s %j', async (image, pod) => {
  await open({ checks: [SERVES] });
  await expose({ ports: [{ port: 80 }] });
  await deploy(image, pod);
  expect((await told()).join()).not.toContain('starting');
});

test('a command that logs in to other nodes is not said to have looked on its own', async () => {
  const onNode = { node: 'worker-1', run: 'ssh worker-2 false', found: 'ssh worker-2 hostname' };
  await open({ checks: [{ id: 'on', onNode }] });
  expect(await told()).toEqual(['Found: `worker-2`.']);
});

test('a lookup that no DNS server takes names their Service', async () => {
  await open({ checks: [REQUEST] });
  await startClientAndWeb();
  const patch = { kind: 'Deployment', metadata: { name: 'coredns', namespace: 'kube-system' }, spec: { replicas: 0 } };
  await act([{ patch }], bench.run.context());
  expect((await told())[1]).toMatch(/port 53 of Service `kube-dns` on `worker-\d` has no endpoint for the DNS lookup/);
});

test('a step that holds something back keeps to the symptom of a request', async () => {
  await open({ checks: [REQUEST], holdsBack: ['explanations'] });
  await startClientAndWeb();
  await restrict(egress());
  expect(await told()).toEqual(['A test request did not get through.']);
});

test('a rule about a request is told with where it ended, and its words are only a tip', async () => {
  await open({
    checks: [{ id: 'any', cel: 'true' }],
    constraints: [{ ...REQUEST, name: 'Works', failure_message: 'Mind the port.' }],
  });
  await startClientAndWeb();
  await restrict(egress());
  expect(await told()).toEqual([
    expect.stringMatching(/^A request to/),
    expect.stringContaining('dropped the DNS lookup'),
    'Tip: Mind the port.',
  ]);
});

test.each([
  [{ kind: 'User', name: 'jane' }, /gives this user Role `reader`, which allows `get` on `pod` of the core group\.$/],
  [{ kind: 'Group', name: 'jane' }, /No binding names this user\. .* names Group `jane`, which is somebody else\.$/],
])('a denied request is told with the binding of %j', async (subject, sentence) => {
  const access = { user: 'jane', verb: 'list', resource: 'pods', namespace: 'default', allowed: true };
  await open({ checks: [{ id: 'may', access }] });
  const version = 'rbac.authorization.k8s.io/v1';
  await create(version, 'Role', 'reader', { rules: [{ apiGroups: [''], resources: ['pod'], verbs: ['get'] }] });
  await create(version, 'RoleBinding', 'reads', { roleRef: { kind: 'Role', name: 'reader' }, subjects: [subject] });
  const [finding] = await told();
  expect(finding).toMatch(sentence);
  expect(finding).not.toContain('list');
});

test.each([
  [{}, 'No binding in namespace `default` refers to Role `lister`.'],
  [{ kind: 'Group', name: 'jane' }, 'names Group `jane`, which is somebody else.'],
])('a new attempt is told, and not an older binding: %j', async (subject, sentence) => {
  const access = { user: 'jane', verb: 'list', resource: 'pods', namespace: 'default', allowed: true };
  await open({ checks: [{ id: 'may', access }] });
  const version = 'rbac.authorization.k8s.io/v1';
  const bind = (name: string, one: object) =>
    create(version, 'RoleBinding', name, { roleRef: { kind: 'Role', name }, subjects: [one] });
  await bind('older', { kind: 'User', name: 'jane' });
  await bench.pass(5_000);
  await create(version, 'Role', 'lister', { rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['list'] }] });
  if ('kind' in subject) await bind('lister', subject);
  const [finding] = await told();
  expect(finding).toContain(sentence);
  expect(finding).not.toContain('older');
});

test('a request that must fail, and fails for another reason, says so', async () => {
  await open({ checks: [{ id: 'closed', http: { url: 'http://none.default', fails: true, error: 'no answer' } }] });
  expect((await told())[0]).toContain('failed for another reason');
});

test("a node's state can be a finding's condition, and a command can print what it found", async () => {
  const onNode = (run: string) => ({ node: 'worker-1', run });
  const hints_when = [{ onNode: onNode('test -e /root/a.bak'), say: 'There is a backup.' }];
  await open({ checks: [{ id: 'on', onNode: { ...onNode('grep -q on /root/a'), found: 'cat /root/a' }, hints_when }] });
  await act([{ 'node.run': onNode('echo off > /root/a') }], bench.run.context());
  expect(await told()).toEqual(['Found on worker-1: `off`.']);
  await act([{ 'node.run': onNode('touch /root/a.bak') }], bench.run.context());
  expect(await told()).toEqual(['There is a backup.']);
});

test('whatever the API server adds to a manifest counts as a default', async () => {
  await open({ checks: [RUNS] });
  const probed = { containers: [{ name: 'app', image: 'nginx:1.27', readinessProbe: { tcpSocket: { port: 80 } } }] };
  const job = { template: template('busybox:1.36', { restartPolicy: 'Never' }) };
  const written = [
    ['apps/v1', 'Deployment', workload('', probed)],
    ['apps/v1', 'StatefulSet', workload()],
    ['v1', 'Service', { spec: { ports: [{ port: 80 }] } }],
    ['v1', 'Pod', { spec: probed }],
    [
      'v1',
      'PersistentVolumeClaim',
      { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } },
    ],
    ['batch/v1', 'CronJob', { spec: { schedule: '0 0 * * *', jobTemplate: { spec: job } } }],
  ] as const;
  const notDefault = new Set<string>();
  for (const [version, kind, rest] of written) {
    await create(version, kind, 'plain', rest);
    const all = await listObjects({ kind }, bench.run.context());
    const object = all.find(({ metadata }) => metadata.name === 'plain') as KubeObject & { spec: object };
    const compare = (stored: unknown, own: unknown, steps: string[]): void => {
      if (own === undefined && !isDefault({ kind, object, steps }, stored)) notDefault.add(steps.at(-1)!);
      if (typeof own !== 'object') return;
      for (const [key, value] of Object.entries(stored as object))
        compare(value, (own as Record<string, unknown>)[key], [...steps, key]);
    };
    compare(object.spec, rest.spec, ['spec']);
  }
  // Every learner knows these, so they are told.
  notDefault.delete('nodeName');
  expect([...notDefault].sort()).toEqual(['replicas', 'type']);
});

test('a case fails for what is said or left unsaid, and not for the name of a check', () => {
  const said = [{ heading: 'It has 3 replicas', lines: ['It has `replicas: 2`.', 'Tip: Scale it.'] }];
  expect([...wordingProblems(said, { says: [/replicas: 2/], mustNotSay: [/3/] })]).toEqual([]);
  expect([...wordingProblems(said, { says: [/image/], mustNotSay: [/Scale/] })]).toHaveLength(2);
});

test('a wrong solution says more only with a new sentence, whatever its Pods are called', () => {
  const saying = (...lines: string[]) => [{ heading: '', lines }];
  const untouched = saying('Pod `web-7d44558dfc-cn75x` is Pending. It has no node.');
  expect(saysMoreThan(saying('Pod `web-59ddb98457-8n8gs` is Pending.', 'Why? (Pod web)'), untouched)).toBe(false);
  expect(saysMoreThan(saying('It has `replicas: 2`.'), untouched)).toBe(true);
  const notes = ['step a, wrong solution "x": only what the untouched step gets', 'step a, wrong solution "y"\n  z'];
  expect(feedbackSummary(notes)).toEqual([expect.stringContaining('hide nothing, 1 of 2')]);
});
