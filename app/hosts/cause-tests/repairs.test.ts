// Just after a repair, while a backoff still runs, the failure is told as past. The sweep repairs the nodes' faults.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { controllerDown } from '../../explain/why/causes/components.ts';
import { faultMarks } from '../../explain/why/marks.ts';
import {
  DELIVERY,
  denyAll,
  deployment,
  manifest,
  podSpec,
  script,
  service,
  TestLab,
} from '../../lab-server/testing.ts';
import type { Manifest } from '../../lab-server/testing.ts';
import { typeOnNode } from '../../sim/addons/control-plane/testing.ts';
import { autoscaler, FILL_DISK } from './design.ts';

interface Case {
  readonly objects: readonly Manifest[];
  readonly fault: RegExp;
  /** Objects to apply, a `lab` command, or the kind and name of what to delete. */
  readonly repair: readonly Manifest[] | string | { readonly deletes: readonly [kind: string, name: string] };
  readonly past: RegExp;
}

const withSpec = (kind: string, spec: object): Manifest => manifest(kind, 'rule', { spec });
const quota = (hard: object): Manifest => withSpec('ResourceQuota', { hard });
const range = (limit: object): Manifest => withSpec('LimitRange', { limits: [{ type: 'Container', ...limit }] });
const settings = (data: object): Manifest => manifest('ConfigMap', 'settings', { data });
const usesSettings = { envFrom: [{ configMapRef: { name: 'settings' } }] };
const enforcing = (labels: object): Manifest => ({ kind: 'Namespace', metadata: { name: 'default', labels } });
const server = { kind: 'Pod', metadata: { name: 'api', labels: { app: 'api' } }, spec: podSpec() };
const toServer = { ...service({ selector: { app: 'api' } }), metadata: { name: 'api' } };
const client = deployment(script('wget -T 2 -qO- http://api && sleep 86400'));
const policy = [
  withSpec('ValidatingAdmissionPolicy', {
    matchConstraints: {
      resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
    },
    validations: [{ expression: 'false' }],
  }),
  withSpec('ValidatingAdmissionPolicyBinding', { policyName: 'rule', validationActions: ['Deny'] }),
];

const CASES: Readonly<Record<string, Case>> = {
  'a raised quota': {
    objects: [quota({ pods: '1' }), deployment({}, {}, { replicas: 2 })],
    fault: /would be exceeded/,
    repair: [quota({ pods: '2' })],
    past: /refused to create .* the room in ResourceQuota rule has changed\. Kubernetes will try again\./,
  },
  'a default for what a quota requires': {
    objects: [quota({ 'requests.cpu': '1' }), deployment()],
    fault: /requires values/,
    repair: [range({ defaultRequest: { cpu: '10m' } })],
    past: /LimitRange rule has changed/,
  },
  'a wider LimitRange': {
    objects: [range({ max: { memory: '64Mi' } }), deployment({ resources: { limits: { memory: '128Mi' } } })],
    fault: /LimitRange rule rejects/,
    repair: [range({ max: { memory: '256Mi' } })],
    past: /LimitRange rule has changed/,
  },
  'a removed Pod Security label': {
    objects: [enforcing({ 'pod-security.kubernetes.io/enforce': 'restricted' }), deployment()],
    fault: /PodSecurity level restricted/,
    repair: [enforcing({})],
    past: /the PodSecurity level of Namespace default has changed/,
  },
  'a deleted policy binding': {
    objects: [...policy, deployment()],
    fault: /denies the Pod/,
    repair: { deletes: ['ValidatingAdmissionPolicyBinding', 'rule'] },
    past: /ValidatingAdmissionPolicyBinding rule has been removed/,
  },
  'a corrected ConfigMap': {
    objects: [settings({ MODE: 'bad' }), deployment({ ...script('[ $MODE = good ] && sleep 86400'), ...usesSettings })],
    fault: /exits with code 1/,
    repair: [settings({ MODE: 'good' })],
    past: /exited with code 1\. Since then, ConfigMap settings has changed\. Kubernetes will try again in \d/,
  },
  'a created ConfigMap': {
    objects: [deployment(usesSettings)],
    fault: /ConfigMap settings does not exist/,
    repair: [settings({})],
    past: /could not start: .*ConfigMap settings has appeared/,
  },
  'an added image': {
    objects: [deployment({ image: 'shop:v1' })],
    fault: /does not exist in the simulated registry/,
    repair: 'image add shop:v1',
    past: /shop:v1 was missing\. Since then, it has appeared\. Kubernetes will try again in \d/,
  },
  'a NetworkPolicy that now admits the client': {
    objects: [server, toServer, denyAll('Ingress'), client],
    fault: /NetworkPolicy deny/,
    repair: [withSpec('NetworkPolicy', { podSelector: {}, ingress: [{}] })],
    past: /NetworkPolicy rule has changed/,
  },
};

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate(1);
  await lab.run('clock pause');
});
afterEach(() => lab.close());

async function carryOut(repair: Case['repair']): Promise<unknown> {
  if (typeof repair === 'string') return lab.run(repair);
  if (!('deletes' in repair)) return lab.apply('default', ...repair);
  const [kind, name] = repair.deletes;
  const { namespaced, ...ref } = await lab.cluster.client.resolveKind(undefined, kind);
  return lab.cluster.client.delete({ ...ref, namespace: namespaced ? 'default' : undefined }, name);
}

async function breakWith(objects: readonly Manifest[], fault: RegExp): Promise<void> {
  await lab.apply('default', ...objects.slice(0, -1));
  await lab.advance(10);
  await lab.apply('default', ...objects);
  await lab.advance(110);
  await expect.poll(() => lab.rootCause('deploy/web'), DELIVERY).toMatch(fault);
}

test.each(Object.entries(CASES))('after %s, the failure is past', async (_, { objects, fault, repair, past }) => {
  await breakWith(objects, fault);
  await carryOut(repair);
  await expect.poll(() => lab.rootCause('deploy/web'), DELIVERY).toBe('waiting');
  expect((await lab.why('deploy/web')).summary).toMatch(past);
  expect(faultMarks(lab.context.explanations.why.lastKnown())).toMatchObject([
    { summary: expect.stringMatching(past), isPast: true },
  ]);
  expect((await lab.context.explanations.why.tones()).problems).toMatchObject([
    { object: { name: 'web' }, isWaiting: true },
  ]);
  await lab.advance(300);
  await expect.poll(() => lab.rootCause('deploy/web'), DELIVERY).toBe('healthy');
  expect(faultMarks(lab.context.explanations.why.lastKnown())).toEqual([]);
});

test('a quota that was raised too little is still exceeded, by its present numbers', async () => {
  const app = deployment({ resources: { requests: { cpu: '300m' } } });
  await breakWith([quota({ 'requests.cpu': '100m' }), app], /limited: 100m/);
  await carryOut([quota({ 'requests.cpu': '200m' })]);
  await expect.poll(() => lab.rootCause('deploy/web'), DELIVERY).toMatch(/limited: 200m/);
});

test('a raised quota no longer holds up a CronJob', async () => {
  const template = { spec: { ...podSpec(script('true')), restartPolicy: 'Never' } };
  const cronJob = withSpec('CronJob', { schedule: '* * * * *', jobTemplate: { spec: { template } } });
  await lab.apply('default', quota({ 'count/jobs.batch': '0' }), cronJob);
  await lab.advance(110);
  await expect.poll(() => lab.rootCause('cronjob/rule'), DELIVERY).toMatch(/rule would be exceeded/);
  await carryOut([quota({ 'count/jobs.batch': '9' })]);
  await expect.poll(() => lab.run('why cronjob/rule'), DELIVERY).toMatch(/refused to create the Jobs .* the room in/);
  await lab.advance(120);
  await expect.poll(() => lab.rootCause('cronjob/rule'), DELIVERY).toBe('healthy');
});

test('the error of a provisioner is past once the StorageClass has been replaced', async () => {
  const storageClass = (volumeBindingMode: string) =>
    manifest('StorageClass', 'local', { provisioner: 'rancher.io/local-path', volumeBindingMode });
  const request = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const claim = withSpec('PersistentVolumeClaim', { ...request, storageClassName: 'local' });
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'rule' } }];
  await breakWith([storageClass('Immediate'), claim, deployment({}, { volumes })], /cannot create the volume/);
  await carryOut({ deletes: ['StorageClass', 'local'] });
  await carryOut([storageClass('WaitForFirstConsumer')]);
  await expect.poll(() => lab.run('why pvc/rule'), DELIVERY).toMatch(/Since then, StorageClass local has changed/);
  await lab.advance(400);
  await expect.poll(() => lab.rootCause('deploy/web'), DELIVERY).toBe('healthy');
});

test('a change that repairs nothing is a fault again after the next try', async () => {
  const { objects, fault } = CASES['a corrected ConfigMap']!;
  await breakWith(objects, fault);
  await carryOut([settings({ MODE: 'worse' })]);
  await lab.advance(120);
  await expect.poll(() => lab.rootCause('deploy/web'), DELIVERY).toMatch(fault);
});

test('deleting a broken Pod does not look like a cure in the list', async () => {
  await breakWith([deployment({ readinessProbe: { httpGet: { port: 8080 } } })], /readiness probe/);
  expect(await lab.run('why')).not.toContain('Still in progress');
  const [pod] = (await lab.context.explanations.why.investigation()).activePods('default');
  await carryOut({ deletes: ['Pod', pod!.metadata.name] });
  await lab.advance(5);
  await expect.poll(() => lab.run('why'), DELIVERY).toMatch(/^Still in progress.*\n {2}Deployment web has 0 of 1/);
  await carryOut([deployment()]);
  await lab.advance(120);
  await expect.poll(() => lab.run('why'), DELIVERY).toMatch(/^No unhealthy.*\nThis check sent no request.*\n$/);
});

test('the evidence of a long error is its beginning', async () => {
  await breakWith([deployment({ image: 'postgres:17' })], /superuser password is not specified/);
  expect(await lab.run('why deploy/web')).toContain('You must specify POSTGRES_PASSWORD');
});

test('only the older Pods lack a request that was just added', async () => {
  const slow = { minReadySeconds: 45 };
  await lab.apply('default', deployment({}, {}, slow), autoscaler('web', 50, 3));
  await lab.advance(60);
  await expect.poll(() => lab.rootCause('hpa/web'), DELIVERY).toMatch(/of Deployment web has no cpu request/);
  await lab.apply('default', deployment({ resources: { requests: { cpu: '10m' } } }, {}, slow));
  await lab.advance(10);
  await expect.poll(() => lab.run('why hpa/web'), DELIVERY).toMatch(/older Pods .* no cpu request[^]*In progress:/);
});

test('a name that does not resolve leads to the policy before CoreDNS, or to its missing Deployment', async () => {
  await lab.apply('default', deployment(), service());
  await lab.apply('kube-system', denyAll('Ingress'));
  await lab.advance(20);
  await expect.poll(() => lab.rootCause('svc/web'), DELIVERY).toMatch(/NetworkPolicy deny/);
  const deployments = { group: 'apps', version: 'v1', resource: 'deployments', namespace: 'kube-system' };
  await lab.cluster.client.delete(deployments, 'coredns');
  await lab.advance(40);
  await expect.poll(() => lab.rootCause('svc/web'), DELIVERY).toMatch(/Deployment coredns does not exist/);
});

test('a controller that waits for the API server is not blamed', async () => {
  const { why } = lab.context.explanations;
  await why.investigation();
  await lab.run('component stop kube-apiserver');
  await lab.advance(70);
  expect(controllerDown('endpointslice', why.lastKnown())?.component).toBe('kube-apiserver');
});

test('a controller is not called stopped while its manager waits for the Lease', async () => {
  await typeOnNode(lab.cluster.sim, 'crictl stop $(crictl ps -q --name kube-controller-manager)', 0, 4_000);
  await lab.apply('default', deployment());
  await expect.poll(() => lab.run('why deploy/web'), DELIVERY).toMatch(/waits for its Lease/);
  expect(await lab.rootCause('deploy/web')).toBe('waiting');
});

test('an unrelated label changes no refusal, and a stricter level keeps the app listed', async () => {
  const level = (name: string) => ({ 'pod-security.kubernetes.io/enforce': name });
  await breakWith([enforcing(level('baseline')), deployment({ securityContext: { privileged: true } })], /baseline/);
  const client = lab.cluster.client;
  const label = (labels: object) =>
    client.apply({ group: '', version: 'v1', resource: 'namespaces' }, 'default', {
      apiVersion: 'v1',
      ...enforcing(labels),
    });
  await label({ ...level('baseline'), team: 'a' });
  const cached = () => lab.context.explanations.objects.get({ kind: 'Namespace', name: 'default' });
  await expect.poll(() => cached()?.metadata.labels?.['team'], DELIVERY).toBe('a');
  expect(await lab.rootCause('deploy/web')).toMatch(/enforces the PodSecurity level baseline/);
  await label(level('restricted'));
  await expect.poll(() => lab.run('why'), DELIVERY).toMatch(/Deployment web.*waits for the next try/);
});

test.each([
  ['leaderelection lost', /exits with code 1/],
  [
    'Request refused: pods is forbidden: User "system:serviceaccount:default:default" cannot list resource "pods" in API group "" in the namespace "default"',
    /No RoleBinding/,
  ],
])('nothing has changed for an app that logs: %s', async (line, fault) => {
  await breakWith([deployment(script(`echo '${line}'; exit 1`))], fault);
  expect(await lab.run('why deploy/web')).not.toContain('Since then');
});

test('a folder that was created on the node is a change', async () => {
  const volumes = [{ name: 'data', hostPath: { path: '/srv/data', type: 'Directory' } }];
  await breakWith([deployment({ volumeMounts: [{ name: 'data', mountPath: '/data' }] }, { volumes })], /srv\/data/);
  await typeOnNode(lab.cluster.sim, 'mkdir -p /srv/data', 1);
  expect(await lab.run('why deploy/web')).toContain('Since then, /srv/data has changed');
});

test('finding no cause is no change', async () => {
  const impatient = deployment(script('wget -T 2 -qO- http://api:80; sleep 1; exit 1'));
  await breakWith([server, toServer, denyAll('Ingress'), impatient], /NetworkPolicy deny/);
  await carryOut({ deletes: ['NetworkPolicy', 'deny'] });
  await expect.poll(() => lab.rootCause('deploy/web'), DELIVERY).toMatch(/exits with code 1/);
  expect(await lab.run('why deploy/web')).not.toContain('Since then');
});

test('a file that the API server does not mount has not appeared', async () => {
  await typeOnNode(lab.cluster.sim, 'cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/other.crt', 0, 30_000);
  const edit =
    'sed -i s,client-ca-file=.*,client-ca-file=/etc/kubernetes/other.crt, /etc/kubernetes/manifests/kube-apiserver.yaml';
  await typeOnNode(lab.cluster.sim, edit, 0, 120_000);
  const said = await lab.run('why node/worker-1');
  expect(said).toMatch(/other.crt: no such file.*That file is on the node.*volumeMounts/);
  expect(said).not.toContain('Since then');
});

test('the runtime has not started for a kubelet that dials another socket', async () => {
  const edit = 'sed -i s,/run/containerd/,/run/other/, /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env';
  await typeOnNode(lab.cluster.sim, `${edit}; systemctl restart kubelet`, 1, 60_000);
  await expect.poll(() => lab.rootCause('node/worker-1'), DELIVERY).toMatch(/fails to start.*run\/other/);
});

test('after a disk was freed, its node waits for the kubelet', async () => {
  await typeOnNode(lab.cluster.sim, FILL_DISK, 1, 30_000);
  await expect.poll(() => lab.rootCause('node/worker-1'), DELIVERY).toMatch(/^Node worker-1 reports DiskPressure/);
  await typeOnNode(lab.cluster.sim, 'rm /var/log/dump', 1, 30_000);
  expect(await lab.why('node/worker-1')).toMatchObject({
    verdict: 'waiting',
    summary: expect.stringMatching(/The shortage is over.*About 4 min/),
  });
  await lab.advance(300);
  await expect.poll(() => lab.rootCause('node/worker-1'), DELIVERY).toBe('healthy');
});

test.each([
  [{ image: 'postgres:9.4' }, /superuser password/, false],
  [{ ...script('cat /etc/grafana/grafana.ini'), image: 'grafana/grafana:11.0.0' }, /No such file/, true],
])('Why suspects the image of %j only if no model runs', async (container, fault, isSuspected) => {
  await breakWith([deployment(container)], fault);
  expect((await lab.why('deploy/web')).summary.includes('may be the cause')).toBe(isSuspected);
});
