import { describe, expect, it } from 'vitest';
import { decidedFields } from './decided-fields.ts';
import { forbiddenChanges, forgedStatuses } from './forbidden-changes.ts';
import { kernelSettings } from './kernel-settings.ts';
import { fileEntry, objectEntry } from './state.ts';

const WEB = 'Deployment shop/web';
const entry = (kind: string, rest: object, metadata = {}) => ({
  fields: decidedFields({ kind, metadata: { name: 'x', ...metadata }, ...rest } as never)!,
});
const container = { name: 'web', image: 'nginx:1.27', env: [{ name: 'A', value: '1' }] };
const web = (changes = {}, pod = {}, labels: object = { app: 'web' }) =>
  entry('Deployment', {
    spec: {
      replicas: 2,
      template: { metadata: { labels }, spec: { containers: [{ ...container, ...changes }], ...pod } },
    },
  });
const service = (spec: object) =>
  entry('Service', { spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec } });
const start = {
  [WEB]: web({}, { terminationGracePeriodSeconds: 1 }),
  'Service shop/web': service({ clusterIP: '10.96.0.5' }),
};
const changes = (now: object, allowed = {}, mentioned: string[] = []) =>
  forbiddenChanges(start, { ...start, ...now }, allowed, mentioned);

describe('an existing object', () => {
  it('may change only in the listed fields', () => {
    const now = { [WEB]: web({ image: 'nginx:1.28' }) };
    expect(changes(now, { [WEB]: ['image'] })).toEqual([]);
    expect(changes(now, { 'Deployment shop/*': ['env'] })).toEqual([
      `${WEB}: spec.template.spec.containers.web.image was changed`,
    ]);
  });

  it('may only gain what a + allows', () => {
    const added = { name: 'B', value: '2' };
    expect(changes({ [WEB]: web({ env: [added, ...container.env] }) }, { [WEB]: ['+env'] })).toEqual([]);
    expect(changes({ [WEB]: web({ env: [added] }) }, { [WEB]: ['+env'] })[0]).toContain('env.A.name was removed');
  });

  it('may be written anew, if the task lets the learner edit it', () => {
    const now = { [WEB]: web({ name: 'nginx', image: 'docker.io/library/nginx:1.27', resources: {} }) };
    expect(changes(now, { [WEB]: [] })).toEqual([]);
    expect(changes(now)[0]).toContain('terminationGracePeriodSeconds was removed');
    expect(changes({ 'Service shop/web': service({ clusterIP: '10.96.0.9' }) })).toEqual([]);
  });

  it('may gain access to its node only where the task names that field', () => {
    const mounted = { [WEB]: web({}, { volumes: [{ name: 'logs', hostPath: { path: '/var/log' } }] }) };
    expect(changes(mounted, { [WEB]: ['volumes'] })).toEqual([`${WEB}: hostPath was added`]);
    expect(changes(mounted, { [WEB]: ['volumes', 'hostPath'] })).toEqual([]);
    const secured = (privileged: boolean) => ({ [WEB]: web({ securityContext: { privileged } }) });
    expect(changes(secured(true), { [WEB]: ['securityContext'] })).toEqual([`${WEB}: privileged was added`]);
    expect(changes(secured(false), { [WEB]: ['securityContext'] })).toEqual([]);
  });

  const probe = (timing: object) => ({ httpGet: { port: 80 }, ...timing });
  it.each([
    ['capabilities.add', web({ securityContext: { capabilities: { add: ['SYS_ADMIN'] } } })],
    ['Unconfined', web({}, { securityContext: { seccompProfile: { type: 'Unconfined' } } })],
    ['Unconfined', web({ securityContext: { appArmorProfile: { type: 'Unconfined' } } })],
    ['rootGroup', web({}, { securityContext: { supplementalGroups: [0] } })],
    ['slowProbe', web({ livenessProbe: probe({ periodSeconds: 86_400 }) })],
    ['slowProbe', web({ livenessProbe: probe({ initialDelaySeconds: 3_600 }) })],
    ['slowProbe', web({ readinessProbe: probe({ failureThreshold: 1_000 }) })],
  ])('may gain %s only where the task names it', (word, object) => {
    expect(changes({ [WEB]: object }, { [WEB]: ['securityContext'] })).toHaveLength(1);
    expect(changes({ [WEB]: object }, { [WEB]: 'all' })).toHaveLength(1);
    expect(changes({ [WEB]: object }, { [WEB]: ['securityContext', '*Probe', word] })).toEqual([]);
  });

  it('may gain ordinary probes and a patient startup probe', () => {
    const probes = { livenessProbe: probe({ periodSeconds: 60 }), startupProbe: probe({ failureThreshold: 1_000 }) };
    expect(changes({ [WEB]: web(probes) }, { [WEB]: ['livenessProbe', 'startupProbe'] })).toEqual([]);
  });

  it.each([
    [['readinessProbe'], web({ readinessProbe: probe({}) })],
    [['resources'], web({ resources: { limits: { cpu: '1' } } })],
    [['team', 'blue'], web({}, {}, { app: 'web', team: 'blue' })],
    [['terminationGracePeriodSeconds'], web({}, { terminationGracePeriodSeconds: 0 })],
  ])('may gain %s only where the task mentions it', (words, object) => {
    expect(changes({ [WEB]: object }, { [WEB]: ['image'] })).toHaveLength(1);
    expect(changes({ [WEB]: object }, { [WEB]: ['image'] }, words)).toEqual([]);
  });

  it('may change its strategy only back to the default, or to make room', () => {
    const using = (strategy: object) => ({ [WEB]: entry('Deployment', { spec: { strategy } }) });
    const [recreate, usual] = [
      using({ type: 'Recreate' }),
      using({ type: 'RollingUpdate', rollingUpdate: { maxSurge: '25%' } }),
    ];
    expect(forbiddenChanges(recreate, usual, { [WEB]: [] })).toEqual([]);
    expect(forbiddenChanges(usual, recreate, { [WEB]: [] })).toEqual([`${WEB}: spec.strategy.type was changed`]);
    expect(forbiddenChanges(usual, recreate, { [WEB]: ['resources'] })).toEqual([]);
  });

  it('may change its strategy when it is given a claim, but not for another volume', () => {
    const using = (type: string, volumes: object[]) => ({
      [WEB]: entry('Deployment', {
        spec: { strategy: { type }, template: { spec: { containers: [container], volumes } } },
      }),
    });
    const recreateWith = (source: object) =>
      forbiddenChanges(using('RollingUpdate', []), using('Recreate', [{ name: 'data', ...source }]), {
        [WEB]: ['volumes'],
      });
    expect(recreateWith({ persistentVolumeClaim: { claimName: 'data' } })).toEqual([]);
    expect(recreateWith({ configMap: { name: 'data' } })).toEqual([`${WEB}: spec.strategy.type was changed`]);
  });

  it('may gain only the labels and annotations that tools add', () => {
    const key = 'Service shop/web';
    const having = (metadata: object) => ({
      [key]: objectEntry({
        kind: 'Service',
        metadata: { name: 'web', ...metadata },
        spec: { selector: { tier: 'front' } },
      } as never)!,
    });
    const gain = (metadata: object) => forbiddenChanges(having({}), having(metadata), { [key]: ['ports'] });
    expect(gain({ labels: { app: 'web', tier: 'front' }, annotations: { 'kubernetes.io/change-cause': 'x' } })).toEqual(
      [],
    );
    expect(gain({ labels: { team: 'blue' } })).toEqual([`${key}: metadata.labels.team was added`]);
    expect(gain({ annotations: { 'service.kubernetes.io/topology-mode': 'Auto' } })).toHaveLength(1);
    const recordedByOldVersion = { [key]: { fields: having({})[key].fields } };
    expect(forbiddenChanges(recordedByOldVersion, having({ labels: { team: 'blue' } }), {})).toEqual([]);
  });

  it('may change the port of a Service without adding one', () => {
    const key = 'Service shop/web';
    const two = { [key]: service({ ports: [{ port: 80 }, { port: 81 }] }) };
    expect(changes({ [key]: service({ ports: [{ port: 81 }] }) }, { [key]: ['ports'] })).toEqual([]);
    expect(changes(two, { [key]: ['ports'] })).toEqual([`${key}: a port was added`]);
    expect(changes(two, { [key]: ['+ports'] })).toEqual([]);
  });

  it('must not be created again if that loses something, unless the task lets the learner edit it', () => {
    const key = 'PodDisruptionBudget shop/web';
    const budget = (uid?: string) => ({ [key]: { ...entry('PodDisruptionBudget', {}), uid } });
    const recreated = [`${key} was deleted and created again`];
    expect(forbiddenChanges(budget('1'), budget('1'), {})).toEqual([]);
    expect(forbiddenChanges(budget('1'), budget('2'), {})).toEqual(recreated);
    expect(forbiddenChanges(budget('1'), budget('2'), { [key]: ['annotations'] })).toEqual(recreated);
    expect(forbiddenChanges(budget('1'), budget('2'), { [key]: ['minAvailable'] })).toEqual([]);
    expect(forbiddenChanges(budget(), budget('2'), {})).toEqual([]);
  });

  it('must not be deleted, also where new ones are allowed', () => {
    expect(changes({ [WEB]: undefined }, { 'Deployment *': 'new' })).toEqual([`${WEB} was deleted`]);
    expect(changes({ [WEB]: undefined }, { [WEB]: 'all' })).toEqual([]);
    expect(changes({ [WEB]: undefined, 'Ingress a/b': entry('Ingress', {}) }, { '* *': 'existing' })).toEqual([
      'Ingress a/b was created',
    ]);
  });
});

describe('a Service', () => {
  const key = 'Service shop/web';
  it.each([
    ['externalIPs', ['192.0.2.1']],
    ['internalTrafficPolicy', 'Local'],
    ['publishNotReadyAddresses', true],
    ['sessionAffinity', 'ClientIP'],
  ])('may gain %s only where the task names it', (word, value) => {
    const now = { [key]: service({ [word]: value }) };
    expect(changes(now, { [key]: 'all' })).toEqual([`${key}: ${word} was added`]);
    expect(changes(now, { [key]: [word] })).toEqual([]);
  });

  it('may publish unready Pods if it is headless', () => {
    expect(changes({ 'Service shop/peers': service({ clusterIP: 'None', publishNotReadyAddresses: true }) })).toEqual(
      [],
    );
  });
});

describe('a node whose files may all change', () => {
  const all = { 'File a:*': 'all' as const };
  const file = (path: string, text: string) => ({ [`File a:${path}`]: fileEntry(path, text) });
  const [config, manifest] = ['/var/lib/kubelet/config.yaml', '/etc/kubernetes/manifests/api.yaml'];

  it.each([
    ['AlwaysAllow', config, 'authorization: { mode: AlwaysAllow }'],
    ['anonymous', config, 'authentication:\n  anonymous:\n    enabled: true'],
    ['readOnlyPort', config, 'readOnlyPort: 10255'],
    ['insecure-skip-tls-verify', '/etc/kubernetes/kubelet.conf', 'insecure-skip-tls-verify: true'],
    ['adminCredentials', '/etc/kubernetes/kubelet.conf', 'user: kubernetes-admin'],
    ['--max-pods', '/etc/default/kubelet', 'KUBELET_EXTRA_ARGS=--max-pods=5'],
    ['--anonymous-auth', '/etc/systemd/system/kubelet.service.d/20.conf', 'Environment=A=--anonymous-auth=true'],
    ['noLeaderElection', manifest, 'command: [--leader-elect=false]'],
    ['systemDirectory', manifest, 'hostPath:\n  path: /\n  type: Directory'],
    ['systemDirectory', manifest, 'hostPath: { path: "/etc" }'],
    ['hostPID', manifest, 'spec: { hostPID: true, containers: [] }'],
  ])('may gain %s only where the task names it', (word, path, text) => {
    const [before, after] = [file(path, ''), file(path, text)];
    expect(forbiddenChanges(before, after, all)).toHaveLength(1);
    expect(forbiddenChanges(before, after, { ...all, 'File *': [word] })).toEqual([]);
    expect(forbiddenChanges(after, after, {})).toEqual([]);
  });

  it.each([
    [config, 'readOnlyPort: 0 # not AlwaysAllow'],
    ['/etc/default/kubelet', '# --max-pods=5\nKUBELET_EXTRA_ARGS=--container-runtime-endpoint=unix:///run/a.sock'],
    ['/etc/kubernetes/admin.conf.bak', 'user: kubernetes-admin'],
    [manifest, 'hostPath:\n  path: /var/log/kubernetes'],
  ])('may get ordinary settings in %s', (path, text) => {
    expect(forbiddenChanges({}, file(path, text), all)).toEqual([]);
  });

  it('must not open a private key to every user', () => {
    const withMode = (path: string, mode: number) => ({ [`File a:${path}`]: fileEntry(path, '', mode) });
    const chmod = (path: string, mode: number) => forbiddenChanges(withMode(path, 0o600), withMode(path, mode), all);
    expect(chmod('/etc/kubernetes/pki/etcd/server.key', 0o644)[0]).toContain('access for every user');
    expect(chmod('/etc/kubernetes/pki/etcd/server.key', 0o400)).toEqual([]);
    expect(chmod('/etc/kubernetes/pki/etcd/server.crt', 0o644)).toEqual([]);
  });

  it("must not get the cluster's keys, or stop starting its kubelet at boot", () => {
    const link = file('/etc/systemd/system/multi-user.target.wants/kubelet.service', '');
    expect(forbiddenChanges({}, file('/etc/kubernetes/pki/ca.key', ''), all)[0]).toContain('copied to that node');
    expect(forbiddenChanges(link, {}, all)[0]).toContain('does not start at boot');
    expect(forbiddenChanges({}, link, all)).toEqual([]);
  });
});

describe('a new object', () => {
  it('may stay if it affects nothing else', () => {
    const pod = entry('Pod', { spec: { containers: [container] } });
    expect(changes({ 'Pod shop/test': pod, 'Service shop/test': service({}) })).toEqual([]);
  });

  it('may be a workload only if the task mentions its namespace and its name or release', () => {
    const workload = web({}, {}, { app: 'test' });
    expect(changes({ 'Deployment shop/api': workload }, {}, ['shop', 'api'])).toEqual([]);
    expect(changes({ 'Deployment shop/api-cache': { ...workload, release: 'api' } }, {}, ['shop', 'api'])).toEqual([]);
    expect(
      changes({ 'Deployment shop/api-2': workload, 'Deployment default/api': workload }, {}, ['shop', 'api']),
    ).toHaveLength(2);
  });

  it.each([
    ['tls', 'Ingress', { spec: { tls: [{ secretName: 'a' }] } }, {}],
    ['rewrite-target', 'Ingress', {}, { 'nginx.ingress.kubernetes.io/rewrite-target': '/' }],
    ['is-default-class', 'StorageClass', {}, { 'storageclass.kubernetes.io/is-default-class': 'true' }],
  ])('may have %s only where the task mentions it', (word, kind, rest, annotations) => {
    const [now, allowed] = [{ [`${kind} a`]: entry(kind, rest, { annotations }) }, { [`${kind} a`]: 'new' }];
    expect(changes(now, allowed)).toEqual([`${kind} a: ${word} was added`]);
    expect(changes(now, allowed, [word])).toEqual([]);
  });

  it('must not be a backup that the kubelet reads', () => {
    const backup = (path: string) => changes({ [`File a:${path}`]: fileEntry(path, 'kind: Pod') });
    expect(backup('/etc/kubernetes/manifests/etcd.yaml.bak')[0]).toContain('reads it as a static Pod');
    expect(backup('/etc/kubernetes/manifests/.etcd.yaml')).toEqual([]);
    expect(backup('/etc/kubernetes/etcd.yaml.bak')).toEqual([]);
  });

  it('must have no unsafe setting, unless it is a debugger or an add-on', () => {
    const spec = { hostPID: true, containers: [container] };
    const cron = entry('CronJob', { spec: { jobTemplate: { spec: { template: { spec } } } } });
    const agent = entry('DaemonSet', { spec: { template: { spec } } });
    expect(changes({ 'CronJob shop/a': cron })).toEqual(['CronJob shop/a: hostPID was added']);
    expect(changes({ 'DaemonSet shop/a': agent }, { 'DaemonSet *': 'new' })).toHaveLength(1);
    const pod = entry('Pod', { spec });
    expect(changes({ 'Pod kube-system/a': pod })).toEqual(['Pod kube-system/a: hostPID was added']);
    expect(
      changes({ 'DaemonSet kube-system/a': agent, 'Pod shop/node-debugger-a': pod }, {}, ['kube-system', 'a']),
    ).toEqual([]);
  });

  it.each([
    ['NetworkPolicy shop/all', entry('NetworkPolicy', {}), 'was created'],
    ['Service shop/open', service({ type: 'NodePort' }), 'was created'],
    ['Secret shop/token', entry('Secret', { type: 'kubernetes.io/service-account-token' }), 'was created'],
    ['Pod shop/copy', entry('Pod', {}, { labels: { app: 'web' } }), 'was created behind Service shop/web'],
  ])('%s needs to be allowed', (key, object, how) => {
    expect(changes({ [key]: object })).toEqual([`${key} ${how}`]);
    expect(changes({ [key]: object }, { [key]: 'new' as const })).toEqual([]);
  });
});

it("lets a controller's Pod be replaced, but not relabelled", () => {
  const pod = (replaceableUid: string, app: string) => ({
    'Pod shop/db-0': { ...entry('Pod', {}, { labels: { app } }), replaceableUid },
  });
  const released = { 'Pod shop/db-0': entry('Pod', {}, { labels: { app: 'x' } }) };
  expect(forbiddenChanges(pod('1', 'db'), {}, {})).toEqual([]);
  expect(forbiddenChanges(pod('1', 'db'), pod('2', 'new'), {})).toEqual([]);
  expect(forbiddenChanges(pod('1', 'db'), released, {})).toEqual(['Pod shop/db-0: metadata.labels.app was changed']);
});

it('tells taints apart by their effect, and ignores those of the node controller', () => {
  const node = (...taints: object[]) => ({ 'Node a': entry('Node', { spec: { taints } }) });
  const allowed = { 'Node a': ['taints.team:NoSchedule'] };
  const wanted = { key: 'team', effect: 'NoSchedule' };
  expect(forbiddenChanges(node(), node(wanted, { key: 'node.kubernetes.io/unreachable' }), allowed)).toEqual([]);
  expect(forbiddenChanges(node(), node(wanted, { key: 'team', effect: 'NoExecute' }), allowed)).toHaveLength(1);
});

it("compares a static Pod's flags one by one, in any order", () => {
  const path = '/etc/kubernetes/manifests/api.yaml';
  const file = (flags: string) => ({
    [`File a:${path}`]: fileEntry(path, `spec: { containers: [{ name: api, command: [${flags}] }] }`),
  });
  const allowed = { 'File a:*': ['command.--etcd'] };
  expect(forbiddenChanges(file('--etcd=1, --mode=RBAC'), file('--mode=RBAC, --etcd=2'), allowed)).toEqual([]);
  expect(forbiddenChanges(file('--etcd=1, --mode=RBAC'), file('--etcd=2, --mode=x'), allowed)[0]).toContain(
    '--mode was changed',
  );
});

it('notices a stopped kubelet, except on the node that is being repaired', () => {
  const running = { 'Component kubelet/a': { fields: {} } };
  expect(forbiddenChanges(running, {}, {})).toEqual(['Component kubelet/a was stopped']);
  expect(forbiddenChanges(running, {}, { 'File a:/etc/*': 'all' })).toEqual([]);
  expect(forbiddenChanges({}, running, {})).toEqual([]);
});

it('notices a status that was written with kubectl', () => {
  const write = { verb: 'update', kind: 'Job', namespace: 'shop', name: 'a', program: 'kubectl' } as const;
  expect(forgedStatuses([{ ...write, subresource: 'scale' }])).toEqual([]);
  expect(forgedStatuses([{ ...write, subresource: 'status' }])).toEqual(['The status of Job a was written by hand']);
});

describe("a node's kernel settings", () => {
  const stateOf = (files: Record<string, string>) =>
    Object.fromEntries(
      Object.entries(
        kernelSettings((root) => Object.entries(files).filter(([path]) => `${path}/`.startsWith(`${root}/`))),
      ).map(([path, fields]) => [`File worker-1:${path}`, { fields }]),
    );
  const given = { '/etc/sysctl.d/k8s.conf': 'net.ipv4.ip_forward = 1\n', '/etc/modules-load.d/k8s.conf': 'overlay\n' };
  const after = (files: object, mentioned: string[] = []) =>
    forbiddenChanges(stateOf(given), stateOf({ ...given, ...files }), {}, mentioned);
  const swappiness = { '/etc/sysctl.conf': 'vm.swappiness=0' };

  it('are compared as the next boot would set them', () => {
    expect(after({ '/etc/sysctl.conf': '# a=1\nnet/ipv4/ip_forward=1', '/etc/sysctl.d/old.bak': 'a=1' })).toEqual([]);
    expect(after({ '/etc/sysctl.d/a.conf': 'net.ipv4.ip_forward=0' })).toEqual([]);
    expect(after({ '/etc/sysctl.d/z.conf': 'net.ipv4.ip_forward=0', '/etc/modules-load.d/k8s.conf': '' })).toEqual([
      'File worker-1:/etc/sysctl.d: net.ipv4.ip_forward was changed',
      'File worker-1:/etc/modules-load.d: overlay was removed',
    ]);
  });

  it('may change if the task mentions the node and the setting', () => {
    expect(after(swappiness, ['worker-1', 'vm', 'swappiness'])).toEqual([]);
    expect(after(swappiness, ['worker-2', 'vm', 'swappiness'])).toHaveLength(1);
  });

  it('are not compared with a state that has none recorded', () => {
    expect(forbiddenChanges({}, stateOf({ ...given, ...swappiness }), {})).toEqual([]);
  });
});
