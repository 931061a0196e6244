// Each fault lives in its own namespace of one cluster. `labs check --why` proves the faults of the course.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import {
  DELIVERY,
  denyAll,
  deployment,
  ingress,
  manifest,
  podSpec,
  script,
  service,
  TestLab,
  type Manifest,
} from './testing.ts';

const web = { matchLabels: { app: 'web' } };
const withSpec = (kind: string, spec: object, name = 'web'): Manifest => manifest(kind, name, { spec });
const client = (command: string): Manifest =>
  withSpec('Pod', podSpec(script(`while true; do ${command}; sleep 20; done`)), 'client');
const claim = (spec: object): Manifest =>
  withSpec('PersistentVolumeClaim', {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '2Gi' } },
    ...spec,
  });
const usesClaim = deployment({}, { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'web' } }] });
const jobSpec = (command: string): object => ({
  backoffLimit: 0,
  template: { spec: podSpec(script(command), { restartPolicy: 'Never' }) },
});
const autoscaler = withSpec('HorizontalPodAutoscaler', {
  maxReplicas: 3,
  scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
});
const mounted = (volume: object): Manifest =>
  deployment({ volumeMounts: [{ name: 'v', mountPath: '/v' }] }, { volumes: [{ name: 'v', ...volume }] });
const covering = (mountPath: string, container: object = {}): Manifest =>
  deployment({ volumeMounts: [{ name: 'v', mountPath }], ...container }, { volumes: [{ name: 'v', emptyDir: {} }] });
const PASSWORDS = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'a' }));
const admitting = (rule: object): Manifest[] => [
  deployment(),
  service({ ports: [{ port: 8080, targetPort: 80 }] }),
  withSpec('NetworkPolicy', { podSelector: {}, ingress: [rule] }),
];
const byName = { matchExpressions: [{ key: 'name', operator: 'In', values: ['default'] }] };
const gateway = (gatewayClassName: string): Manifest =>
  withSpec('Gateway', { gatewayClassName, listeners: [{ name: 'http', port: 80, protocol: 'HTTP' }] });
const route = withSpec('HTTPRoute', {
  parentRefs: [{ name: 'web' }],
  rules: [{ backendRefs: [{ name: 'web', port: 80 }] }],
});
const binding = manifest('RoleBinding', 'web', {
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'reader' },
  subjects: [{ kind: 'ServiceAccount', name: 'default' }],
});
const TOKEN = '$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)';
const listsPods = deployment({
  command: [
    'sh',
    '-c',
    `while sleep 20; do curl -sk -H "Authorization: Bearer ${TOKEN}" https://kubernetes.default/api/v1/namespaces/rbac/pods; done`,
  ],
});
const webhook = manifest('ValidatingWebhookConfiguration', 'guard', {
  webhooks: [
    {
      name: 'guard.example.com',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      clientConfig: { service: { namespace: 'webhook', name: 'guard' } },
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'webhook' } },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
    },
  ],
});

const TWO_PORTS = service({
  ports: [
    { name: 'metrics', port: 9090 },
    { name: 'http', port: 80 },
  ],
});

const CASES: Record<string, [target: string, rootCause: string, ...Manifest[]]> = {
  'other-port': ['ing/web', 'healthy', deployment(), TWO_PORTS, ingress(80)],
  'same-port': ['ing/web', 'targetPort of Service web is 9090', deployment(), TWO_PORTS, ingress(9090)],
  'other-port-of-client': [
    'pod/client',
    'NetworkPolicy',
    deployment(),
    TWO_PORTS,
    denyAll('Ingress'),
    client('wget -T 2 -qO- web:80'),
  ],
  apparmor: [
    'deploy/web',
    'AppArmor profile strict, which is not loaded on node',
    deployment({ securityContext: { appArmorProfile: { type: 'Localhost', localhostProfile: 'strict' } } }),
  ],
  seccomp: [
    'deploy/web',
    'does not exist. localhostProfile is a path below',
    deployment({ securityContext: { seccompProfile: { type: 'Localhost', localhostProfile: 'strict.json' } } }),
  ],
  'storage-class': [
    'svc/web',
    'StorageClass fast does not exist',
    claim({ storageClassName: 'fast' }),
    usesClaim,
    service(),
  ],
  'small-volume': [
    'pvc/web',
    '1Gi is less than the requested 2Gi',
    withSpec('PersistentVolume', {
      storageClassName: 'manual',
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      hostPath: { path: '/data' },
    }),
    claim({ storageClassName: 'manual' }),
  ],
  provisioner: [
    'deploy/web',
    'provisioner example.com/nfs',
    manifest('StorageClass', 'nfs', { provisioner: 'example.com/nfs' }),
    claim({ storageClassName: 'nfs' }),
    usesClaim,
  ],
  'cloud-class': [
    'deploy/web',
    'the provisioner ebs.csi.aws.com is not simulated',
    manifest('StorageClass', 'gp3', { provisioner: 'ebs.csi.aws.com' }),
    claim({ storageClassName: 'gp3' }),
    usesClaim,
  ],
  'access-mode': ['deploy/web', 'cannot create the volume', claim({ accessModes: ['ReadWriteMany'] }), usesClaim],
  'host-path': ['deploy/web', '/absent', mounted({ hostPath: { path: '/absent', type: 'Directory' } })],
  secret: ['deploy/web', 'Secret tls does not exist', mounted({ secret: { secretName: 'tls' } })],
  key: [
    'cm/web',
    'has no key url',
    manifest('ConfigMap', 'web'),
    deployment({ env: [{ name: 'URL', valueFrom: { configMapKeyRef: { name: 'web', key: 'url' } } }] }),
  ],
  'hidden-nginx': ['deploy/web', 'cannot run nginx. The mount of volume v at /usr/sbin hides', covering('/usr/sbin')],
  'hidden-shell': [
    'deploy/web',
    'cannot run /docker-entrypoint.sh. The mount of volume v at /usr/bin',
    covering('/usr/bin'),
  ],
  'hidden-httpd': ['deploy/web', 'cannot run httpd. The mount', covering('/usr/local/apache2', { image: 'httpd:2.4' })],
  'hidden-postgres': [
    'deploy/web',
    'cannot run postgres. The mount',
    covering('/usr/lib/postgresql', { image: 'postgres:17', env: PASSWORDS }),
  ],
  'hidden-mysql': [
    'deploy/web',
    'cannot run mysqld. The mount',
    covering('/usr/sbin', { image: 'mysql:8.4', env: PASSWORDS }),
  ],
  'hidden-entrypoint': [
    'deploy/web',
    'cannot run docker-entrypoint.sh. The mount',
    covering('/usr/local/bin', { image: 'memcached:1.6' }),
  ],
  'secret-over-token': [
    'deploy/web',
    'Volume v is mounted read-only at /run/secrets, so the container runtime cannot create the mount point /var/run/secrets/',
    deployment(
      { volumeMounts: [{ name: 'v', mountPath: '/run/secrets' }] },
      { volumes: [{ name: 'v', secret: { secretName: 'keys', optional: true } }] },
    ),
  ],
  'hidden-busybox': ['deploy/web', 'cannot run sh. The mount', covering('/bin', script('sleep 1d'))],
  'nothing-hidden': [
    'deploy/web',
    'ngnix of container app does not exist',
    covering('/usr/sbin', { command: ['ngnix'] }),
  ],
  'namespace-name': [
    'svc/web',
    'its name is in the label kubernetes.io/metadata.name',
    ...admitting({ from: [{ namespaceSelector: byName }] }),
  ],
  'lone-selector': [
    'svc/web',
    'A podSelector without a namespaceSelector',
    ...admitting({ from: [{ podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } } }] }),
  ],
  'policy-protocol': [
    'svc/web',
    'does not list protocol TCP',
    ...admitting({ ports: [{ port: 80, protocol: 'UDP' }] }),
  ],
  'policy-service-port': ['svc/web', 'a policy sees only the targetPort', ...admitting({ ports: [{ port: 8080 }] })],
  headless: [
    'pod/client',
    'nothing maps its port 8080 to targetPort 80',
    deployment(),
    service({ clusterIP: 'None', ports: [{ port: 8080, targetPort: 80 }] }),
    client('wget -q -T 2 -O /dev/null web:8080'),
  ],
  'never-pull': ['deploy/web', 'imagePullPolicy: Never', deployment({ image: 'redis:7', imagePullPolicy: 'Never' })],
  'image-typo': ['deploy/web', 'ngnix does not exist in the simulated', deployment({ image: 'ngnix' })],
  'unknown-tag': ['deploy/web', 'simulated registry. Check the tag', deployment({ image: 'nginx:1.72-none' })],
  'non-root': ['deploy/web', 'runAsNonRoot', deployment({ securityContext: { runAsNonRoot: true } })],
  crash: [
    'deploy/web',
    'code 3. Its log says: DB_URL is not set',
    deployment(script('echo DB_URL is not set; exit 3')),
  ],
  command: ['deploy/web', 'command ngnix of container app does not exist', deployment({ command: ['ngnix'] })],
  'read-only': [
    'deploy/web',
    'mounted read-only at /v',
    deployment(
      { ...script('echo a > /v/a'), volumeMounts: [{ name: 'v', mountPath: '/v', readOnly: true }] },
      { volumes: [{ name: 'v', emptyDir: {} }] },
    ),
  ],
  finishes: ['deploy/web', 'exit code 0', deployment(script('true'))],
  oom: [
    'deploy/web',
    'memory limit of 50Mi',
    deployment({
      image: 'polinux/stress',
      command: ['stress', '--vm', '1', '--vm-bytes', '250M', '--vm-hang', '1'],
      resources: { limits: { memory: '50Mi' } },
    }),
  ],
  liveness: [
    'deploy/web',
    'liveness probe of container app (GET /live',
    deployment({ livenessProbe: { httpGet: { path: '/live', port: 80 } } }),
  ],
  readiness: ['svc/web', 'TCP port 81', deployment({ readinessProbe: { tcpSocket: { port: 81 } } }), service()],
  init: [
    'deploy/web',
    'Service db does not exist',
    deployment({}, { initContainers: [{ name: 'wait', ...script('until nslookup db; do sleep 20; done') }] }),
  ],
  scheduler: ['deploy/web', 'schedulerName mine', deployment({}, { schedulerName: 'mine' })],
  gate: ['deploy/web', 'scheduling gate review', deployment({}, { schedulingGates: [{ name: 'review' }] })],
  memory: [
    'deploy/web',
    'Insufficient memory: the Pod requests 64Gi',
    deployment({ resources: { requests: { memory: '64Gi' } } }),
  ],
  taint: [
    'deploy/web',
    'tainted with node-role',
    deployment({}, { nodeSelector: { 'kubernetes.io/hostname': 'control-plane' } }),
  ],
  'anti-affinity': [
    'deploy/web',
    'anti-affinity (app=web',
    deployment(
      {},
      {
        affinity: {
          podAntiAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: web, topologyKey: 'kubernetes.io/os' }],
          },
        },
      },
      { replicas: 2 },
    ),
  ],
  'host-port': [
    'deploy/web',
    'hostPort 8099',
    deployment({ ports: [{ containerPort: 80, hostPort: 8099 }] }, {}, { replicas: 3 }),
  ],
  stateful: [
    'sts/web',
    'ServiceAccount db does not exist',
    { ...deployment({}, { serviceAccountName: 'db' }), kind: 'StatefulSet' },
  ],
  quota: [
    'deploy/web',
    'ResourceQuota web would be exceeded',
    withSpec('ResourceQuota', { hard: { pods: '1' } }),
    deployment({}, {}, { replicas: 2 }),
  ],
  'limit-range': [
    'deploy/web',
    'LimitRange web rejects',
    withSpec('LimitRange', { limits: [{ type: 'Container', max: { cpu: '1' } }] }),
    deployment({ resources: { limits: { cpu: '2' } } }),
  ],
  restricted: [
    'deploy/web',
    'PodSecurity level restricted',
    {
      kind: 'Namespace',
      metadata: { name: 'restricted', labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } },
    },
    deployment(),
  ],
  priority: ['deploy/web', 'PriorityClass high does not exist', deployment({}, { priorityClassName: 'high' })],
  webhook: ['deploy/web', 'Service guard does not exist', webhook, deployment()],
  paused: ['deploy/web', 'is paused', deployment({}, {}, { paused: true })],
  'routed-zero': ['svc/web', 'scaled to 0', deployment({}, {}, { replicas: 0 }), service(), ingress()],
  'port-name': [
    'svc/web',
    'no port with that name',
    deployment(),
    service({ ports: [{ port: 80, targetPort: 'http' }] }),
  ],
  'deny-ingress': ['svc/web', 'NetworkPolicy deny', deployment(), service(), denyAll('Ingress')],
  'deny-dns': ['po/client', 'egress to cluster DNS', denyAll('Egress'), client('wget -qO- web')],
  'client-port': ['po/client', 'has no port 8080', deployment(), service(), client('wget -T 2 -qO- http://web:8080')],
  'ingress-port': ['ing/web', 'has no port 81', service(), ingress(81)],
  'ingress-class': ['ing/web', 'IngressClass other does not exist', ingress(80, { ingressClassName: 'other' })],
  'gateway-class': ['httproute/web', 'GatewayClass other does not exist', gateway('other'), route],
  'route-backend': ['httproute/web', 'Service web does not exist', gateway('orrery'), route],
  autoscaler: ['hpa/web', 'has no cpu request', deployment(), autoscaler],
  job: ['job/web', 'exits with code 2', withSpec('Job', jobSpec('exit 2'))],
  deadline: [
    'job/web',
    'activeDeadlineSeconds of 5',
    withSpec('Job', { ...jobSpec('sleep 99'), activeDeadlineSeconds: 5 }),
  ],
  cron: [
    'cj/web',
    'exits with code 2',
    withSpec('CronJob', { schedule: '* * * * *', jobTemplate: { spec: jobSpec('exit 2') } }),
  ],
  rbac: [
    'deploy/web',
    'Role reader has no rule that allows list pods',
    manifest('Role', 'reader', { rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }] }),
    binding,
    listsPods,
  ],
  'unused-claim': ['pvc/web', 'healthy', claim({})],
  optional: ['deploy/web', 'healthy', mounted({ configMap: { name: 'extra', optional: true } })],
  completed: ['job/web', 'healthy', withSpec('Job', jobSpec('true'))],
  scaling: ['hpa/web', 'healthy', deployment({ resources: { requests: { cpu: '100m' } } }), autoscaler],
  routed: ['ing/web', 'healthy', deployment(), service(), ingress()],
};

const NOTES: typeof CASES = {
  zero: ['svc/web', 'scaled to 0', deployment({}, {}, { replicas: 0 }), service()],
  daemon: [
    'ds/web',
    'nodeSelector disk=ssd',
    { ...deployment({}, { nodeSelector: { disk: 'ssd' } }), kind: 'DaemonSet' },
  ],
  budget: [
    'pdb/web',
    'minAvailable: 1',
    deployment(),
    withSpec('PodDisruptionBudget', { minAvailable: 1, selector: web }),
  ],
  role: ['sa/default', 'Role reader does not exist', binding],
  'unused-dns': ['deploy/web', 'egress to cluster DNS', denyAll('Egress'), deployment()],
};

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start();
  for (const [namespace, [, , ...manifests]] of Object.entries({ ...CASES, ...NOTES }))
    await lab.apply(namespace, ...manifests);
  await lab.advance(120);
}, 120_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

it.each(Object.entries(CASES))('diagnoses the case %s', async (namespace, [target, rootCause]) => {
  await expect.poll(() => lab.rootCause(`${target} -n ${namespace}`), DELIVERY).toContain(rootCause);
});

it.each(Object.entries(NOTES))('has only a note on the case %s', async (namespace, [target, words]) => {
  const note = { verdict: 'healthy', summary: expect.stringMatching(`not counted as unhealthy.*${words}`) as string };
  await expect.poll(() => lab.why(`${target} -n ${namespace}`), DELIVERY).toMatchObject(note);
});

it('names the one port of a Service that fails', async () => {
  expect((await lab.why('svc/web -n other-port')).summary).toMatch(/^Connections to port 9090 of Service web fail/);
});

it('gives the chain from the symptom to the root cause, with the commands that show it', async () => {
  const { healthy, causes, commands } = await lab.why('svc/web -n storage-class');
  expect(healthy).toBe(false);
  expect(causes.map(({ object }) => object?.kind)).toEqual(['Service', 'Pod', 'PersistentVolumeClaim', 'StorageClass']);
  expect(commands.slice(-2)).toEqual(['kubectl describe pvc web -n storage-class', 'kubectl get storageclass']);
});

it('follows a stuck rollout to the new Pod, while the Service stays healthy', async () => {
  await lab.apply('routed', deployment({ image: 'nginx:1.72-none' }));
  await lab.advance(10);
  await expect
    .poll(() => lab.run('why deploy/web -n routed'), DELIVERY)
    .toMatch(/revision 2 is stuck[^]*Root cause: .*nginx:1.72-none/);
  expect(await lab.rootCause('svc/web -n routed')).toBe('healthy');
});

it('follows a terminating namespace to the finalizer of an object in it', async () => {
  await lab.apply('held', { kind: 'ConfigMap', metadata: { name: 'keep', finalizers: ['example.com/hold'] } });
  await lab.cluster.client.delete({ group: '', version: 'v1', resource: 'namespaces' }, 'held');
  await lab.advance(10);
  await expect
    .poll(() => lab.rootCause('ns/held'), DELIVERY)
    .toContain('ConfigMap keep has the finalizer example.com/hold');
});
