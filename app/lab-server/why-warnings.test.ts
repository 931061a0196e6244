// Green means that Orrery has nothing to warn of. Each case has its own namespace of one cluster.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import { toneOf } from '../shared/diagnosis-tone.ts';
import { DELIVERY, deployment, manifest, script, service, TestLab, type Manifest } from './testing.ts';

function route(host: string, path = '/', more: { name?: string; spec?: object; annotations?: object } = {}): Manifest {
  const paths = [{ path, pathType: 'Prefix', backend: { service: { name: 'web', port: { number: 80 } } } }];
  const { name = 'web', spec, annotations } = more;
  const rules = [{ host: `${host}.example`, http: { paths } }];
  return { kind: 'Ingress', metadata: { name, annotations }, spec: { ingressClassName: 'nginx', rules, ...spec } };
}
const mounting = (mountPath: string, volume: object): Manifest =>
  deployment({ volumeMounts: [{ name: 'v', mountPath }] }, { volumes: [{ name: 'v', ...volume }] });
const waitingFor = (init: object): Manifest =>
  deployment({}, { initContainers: [{ name: 'wait', ...init }] }, { progressDeadlineSeconds: 30 });
const APP = [deployment(), service()];
const SITE = 'server { listen 80; location = /bad { return 500 "out of ink"; } location / { return 200 "ok"; } }';

const CASES: Record<string, Manifest[]> = {
  fine: [...APP, route('fine')],
  certificates: [...APP, route('tls', '/', { spec: { tls: [{ secretName: 'one' }, { secretName: 'two' }] } })],
  policy: [manifest('NetworkPolicy', 'none', { spec: { podSelector: { matchLabels: { app: 'none' } } } })],
  empty: [mounting('/usr/share/nginx/html', { emptyDir: {} }), service(), route('empty')],
  answers: [
    manifest('ConfigMap', 'conf', { data: { 'a.conf': SITE } }),
    mounting('/etc/nginx/conf.d', { configMap: { name: 'conf' } }),
    service(),
    route('answers'),
  ],
  repaired: [deployment(), service({ ports: [{ port: 80, targetPort: 81 }] })],
  alias: [manifest('Service', 'web', { spec: { type: 'ExternalName', externalName: 'no.alias.svc.cluster.local' } })],
  star: [...APP, route('star', '/*')],
  shadowed: [...APP, route('shadowed', '/', { name: 'first' })],
  'one-string': [deployment({ livenessProbe: { exec: { command: ['curl localhost | grep nginx'] } } })],
  'slow-start': [
    deployment({
      ...script('sleep 40; httpd -f -p 80'),
      readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 },
    }),
  ],
  'port-name': [deployment({ ports: [{ containerPort: 80 }], readinessProbe: { httpGet: { port: 'http' } } })],
  'error-loop': [deployment(script('while true; do echo "ERROR cannot save order $RANDOM"; sleep 10; done'))],
  'wrong-group': [
    manifest('Role', 'reader', { rules: [{ apiGroups: [''], resources: ['deployments', 'pods'], verbs: ['list'] }] }),
    manifest('Role', 'useless', { rules: [{ apiGroups: ['apps'], resources: ['pods/log'], verbs: ['get'] }] }),
    manifest('Role', 'unserved', { rules: [{ apiGroups: ['extensions'], resources: ['ingresses'], verbs: ['get'] }] }),
    ...['reader', 'useless'].flatMap((name) => [
      manifest('ServiceAccount', name),
      manifest('RoleBinding', name, {
        roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name },
        subjects: [{ kind: 'ServiceAccount', name }],
      }),
    ]),
  ],
  'init-loop': [waitingFor(script('while true; do echo waiting; sleep 5; done'))],
  'init-server': [waitingFor({ image: 'redis:7' })],
};

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start(2);
  for (const [namespace, manifests] of Object.entries(CASES)) await lab.apply(namespace, ...manifests);
  await lab.advance(30);
  const annotations = { 'nginx.ingress.kubernetes.io/canary': 'true' };
  await lab.apply('shadowed', route('shadowed'), route('shadowed', '/', { name: 'canary', annotations }));
  await lab.advance(60);
}, 120_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

async function answer(namespace: string, target: string): Promise<string> {
  const diagnosis = await lab.why(`${target} -n ${namespace}`);
  return `${toneOf(diagnosis)}: ${diagnosis.summary}`;
}
const said = (namespace: string, target: string): ReturnType<typeof expect.poll<string>> =>
  expect.poll(() => answer(namespace, target), DELIVERY);

async function flagsIn(...namespaces: (string | undefined)[]): Promise<string[]> {
  const flags = await lab.context.explanations.why.flags();
  return flags.flatMap(({ object, tone }) => (namespaces.includes(object.namespace) ? `${object.kind} ${tone}` : []));
}

it.each([
  ['fine', 'ingress/web', /^good: No problem found/],
  ['star', 'ingress/web', /^warning: .*path \/\* .*no wildcard\. The path \/ matches/],
  ['shadowed', 'ingress/web', /^warning: .*no request for shadowed.example\/: Ingress first is older/],
  ['shadowed', 'ingress/first', /^good: /],
  ['shadowed', 'ingress/canary', /^good: /],
  ['one-string', 'deploy/web', /^warning: .*keeps getting the warning Unhealthy.*liveness probe .*cannot run it/],
  ['slow-start', 'deploy/web', /^good: /],
  ['port-name', 'deploy/web', /^bad: .*port named http, but container app has no port with that name/],
  ['error-loop', 'deploy/web', /^warning: .*keeps logging an error: ERROR cannot save order \d+/],
  ['wrong-group', 'role/reader', /^warning: .*for deployments has apiGroups: \[""\], and needs "apps"/],
  ['wrong-group', 'role/useless', /^warning: .*for pods\/log has apiGroups: \["apps"\], and needs ""/],
  ['wrong-group', 'role/unserved', /^good: /],
  ['wrong-group', 'sa/reader', /may list pods\./],
  ['wrong-group', 'sa/useless', /only to rules that have no effect/],
  ['init-loop', 'deploy/web', /^bad: (?!.*Deadline).*must exit .* It runs "sh -c while true; do echo waiting/],
  ['init-server', 'deploy/web', /^bad: (?!.*Deadline).*default command of image redis:7.*port 6379.*sidecar/],
])('in the case %s, %s is %s', (namespace, target, words) => said(namespace, target).toMatch(words));

it('tells every warning first, with its object and commands, and then the limits', async () => {
  await said('certificates', 'ingress/web').toMatch(/^warning: /);
  const { healthy, headline, summary, notes } = await lab.why('ingress/web -n certificates');
  expect({ healthy, headline }).toEqual({ healthy: true, headline: 'Ingress web has 2 warnings.' });
  expect(notes.map(({ level }) => level)).toEqual(['warning', 'warning', 'info', 'limit']);
  expect(notes[1]).toMatchObject({ object: { kind: 'Ingress' }, summary: expect.stringMatching(/two/) as string });
  for (const note of notes) expect(summary).toContain(note.summary);
  expect(await lab.run('why ingress/web -n certificates')).toMatch(
    /^Ingress web has 2 warnings\.\n {2}Warning: .*one.*\n {2}Warning: [^]*yourself:\n {2}kubectl describe/,
  );
  expect(await flagsIn('certificates')).toEqual(['Ingress warning']);
});

it('lists the objects with warnings above the good news, and in JSON', async () => {
  expect(await lab.run('why -n policy')).toMatch(
    /^These objects have a warning:\n.*networkpolicy\/none[^]*No unhealthy/,
  );
  expect(JSON.parse(await lab.run('why -n policy --json'))).toMatchObject({ warnings: [{ object: { name: 'none' } }] });
});

it('has the warnings in JSON also beside problems', async () => {
  const { problems, warnings } = JSON.parse(await lab.run('why --json'));
  expect(problems).not.toEqual([]);
  expect(warnings).toContainEqual(expect.objectContaining({ object: expect.objectContaining({ name: 'none' }) }));
});

it('warns of nothing that comes with the cluster', async () => {
  const namespaces = [undefined, 'default', 'kube-system', 'kube-public', 'orrery-gateway', 'local-path-storage'];
  expect(await flagsIn(...namespaces)).toEqual([]);
  const warned = (await lab.context.explanations.why.problemsWithLogs()).warned();
  expect(warned.filter(({ object }) => namespaces.includes(object.namespace))).toEqual([]);
});

it('calls an Ingress and a Service no healthier than their Pod, also in the views', async () => {
  expect(await lab.run('http empty.example')).toContain('HTTP 403');
  for (const target of ['ingress/web', 'service/web']) await said('empty', target).toMatch(/^bad: .*index\.html/);
  expect(await flagsIn('empty')).toEqual(expect.arrayContaining(['Ingress bad', 'Service bad', 'Pod bad']));
});

it('quotes a failed request, which neither a change nor another page replaces', async () => {
  expect(await lab.run('http answers.example/bad')).toContain('HTTP 500');
  for (const target of ['ingress/web', 'service/web', 'deploy/web'])
    await said('answers', target).toMatch(/^warning: .*latest request .* HTTP 500\. The response says: "out of ink"/);
  await lab.advance(5);
  await lab.apply('answers', route('answers', '/', { annotations: { touched: 'yes' } }));
  await said('answers', 'ingress/web').toMatch(/^warning: .*Ingress web has changed since/);
  await lab.run('http answers.example');
  await said('answers', 'ingress/web').toMatch(/^warning: .*Ingress web for \/bad failed/);
});

it('does not blame an app for a mistyped path', async () => {
  expect(await lab.run('http fine.example/typo')).toContain('HTTP 404');
  await said('fine', 'ingress/web').toMatch(/^good: /);
  expect(await flagsIn('fine')).toEqual([]);
});

it('tells a failed connection as past once its cause is gone', async () => {
  await lab.run('http web.repaired');
  await said('repaired', 'service/web').toMatch(/^bad: /);
  await lab.apply('repaired', service({ ports: [{ port: 80, targetPort: 80 }] }));
  await lab.advance(10);
  await said('repaired', 'service/web').toMatch(/^good: .*latest request .* The cause is gone/);
});

it('counts an alias to a missing Service as broken once a request has failed', async () => {
  await said('alias', 'service/web').toMatch(/^warning: /);
  await lab.run('http web.alias');
  await said('alias', 'service/web').toMatch(/^bad: .*Service no does not exist/);
});
