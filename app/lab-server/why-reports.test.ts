// Faults of the kinds that people report in public, each in its own namespace of one cluster.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import {
  DELIVERY,
  denyAll,
  deployment,
  manifest,
  podSpec,
  script,
  service,
  TestLab,
  type Manifest,
} from './testing.ts';

const withSpec = (kind: string, spec: object, name = 'web') => manifest(kind, name, { spec });
const configMap = (data: object) => manifest('ConfigMap', 'conf', { data });
const CONF = { configMap: { name: 'conf' } };
const DISK = { persistentVolumeClaim: { claimName: 'web' } };
const SIZE = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const disk = withSpec('PersistentVolumeClaim', { ...SIZE, storageClassName: 'cloud-disk' });
const mounting = (volume: object, mount: string | object, container = {}, pod = {}, spec = {}) =>
  deployment(
    { volumeMounts: [{ name: 'v', ...(typeof mount === 'string' ? { mountPath: mount } : mount) }], ...container },
    { volumes: [{ name: 'v', ...volume }], ...pod },
    spec,
  );
const busybox = (...command: string[]) => ({ image: 'busybox:1.36', command });
const loop = (command: string) => script(`while true; do ${command}; sleep 30; done`);
const asUser = { securityContext: { runAsUser: 1000 } };
const postgres = { image: 'postgres:16', env: [{ name: 'POSTGRES_PASSWORD', value: 'a' }] };
const pair = (first: object, spec = {}) => ({
  containers: [
    { name: 'first', image: 'nginx:1.27', ...first },
    { name: 'helper', image: 'nginx:1.27' },
  ],
  ...spec,
});
const web = { matchLabels: { app: 'web' } };
const apart = {
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'kubernetes.io/hostname', labelSelector: web }],
    },
  },
};
const ownVolume = {
  ...withSpec('PersistentVolume', {
    storageClassName: 'manual',
    capacity: { storage: '1Gi' },
    accessModes: ['ReadWriteOnce'],
    hostPath: { path: '/data' },
  }),
  metadata: { name: 'mine', labels: { app: 'web' } },
};

const CASES: Record<string, [target: string, answer: RegExp, ...Manifest[]]> = {
  internet: [
    'deploy/web',
    /^broken: (?=.*simulator)(?=.*internet)(?=.*www\.example\.org)/,
    deployment(busybox('wget', 'http://www.example.org'), { dnsPolicy: 'Default' }),
  ],
  'internet-address': ['deploy/web', /no internet/, deployment({ command: ['curl', '-m', '3', '8.8.8.8'] })],
  'stand-in': ['svc/web', /^healthy: .*uses a stand-in/, deployment({ image: 'mongo:7' }), service()],
  'stand-in-job': [
    'job/web',
    /has completed. .*stand-in/,
    withSpec('Job', { template: { spec: podSpec({ image: 'node:20' }, { restartPolicy: 'Never' }) } }),
  ],
  'stand-in-crash': [
    'deploy/web',
    /stand-in .* may be the cause. Its log says: cat: /,
    deployment({ image: 'node:20', command: ['cat', '/app/a'] }),
  ],
  'stand-in-probe': [
    'deploy/web',
    /is a stand-in, and the probe's command really fails/,
    deployment({ image: 'node:20', readinessProbe: { exec: { command: ['ls', '/tmp/open'] } } }),
  ],
  'stand-in-neighbour': [
    'deploy/web',
    /Container author is a stand-in/,
    mounting(
      { emptyDir: {} },
      '/usr/share/nginx/html',
      { readinessProbe: { httpGet: { path: '/news', port: 80 } } },
      { initContainers: [{ name: 'author', image: 'node:20', volumeMounts: [{ name: 'v', mountPath: '/out' }] }] },
    ),
  ],
  'notice-then-mistake': [
    'deploy/web',
    /^broken: Service api does not exist/,
    configMap({ 'a.conf': 'server { gzip on; location / { proxy_pass http://api; } }' }),
    mounting(CONF, '/etc/nginx/conf.d'),
  ],
  'port-taken': ['pod/web', /port 80, which is already in use: it shares the Pod's network/, withSpec('Pod', pair({}))],
  'script-mode': [
    'deploy/web',
    /ConfigMap conf with mode 0644/,
    configMap({ 'a.sh': 'sleep 600' }),
    mounting(CONF, '/v', busybox('/v/a.sh')),
  ],
  'script-mode-in-shell': [
    'deploy/web',
    /ConfigMap conf with mode 0644/,
    configMap({ 'a.sh': 'sleep 600' }),
    mounting(CONF, '/v', busybox('/bin/sh', '-c', '/v/a.sh')),
  ],
  'script-interpreter': [
    'deploy/web',
    /asks for \/bin\/bash/,
    configMap({ 'a.sh': '#!/bin/bash\nsleep 600\n' }),
    mounting({ configMap: { name: 'conf', defaultMode: 0o755 } }, '/v', busybox('/v/a.sh')),
  ],
  'disk-owner': ['deploy/web', /user 1000.*root.*fsGroup/, disk, mounting(DISK, '/v', script('touch /v/a'), asUser)],
  'host-path-owner': [
    'deploy/web',
    /fsGroup has no effect/,
    mounting({ hostPath: { path: '/new', type: 'DirectoryOrCreate' } }, '/v', script('touch /v/a'), asUser),
  ],
  'secret-mode': [
    'deploy/web',
    /mode 0400, so user 1000 cannot read/,
    manifest('Secret', 'key', { stringData: { key: 'a' } }),
    mounting({ secret: { secretName: 'key', defaultMode: 0o400 } }, '/v', script('cat /v/key'), asUser),
  ],
  'image-owner': ['deploy/web', /user 1000, which has no permission for \/var\/cache\/nginx/, deployment(asUser)],
  capabilities: [
    'deploy/web',
    /lacks a capability.*drops all capabilities/,
    deployment({ securityContext: { capabilities: { drop: ['ALL'] } } }),
  ],
  'hidden-files': [
    'deploy/web',
    /no file mime.types, and its mount hides/,
    configMap({ 'nginx.conf': 'events {} http { include mime.types; }' }),
    mounting(CONF, '/etc/nginx'),
  ],
  'no-sub-path': [
    'deploy/web',
    /as a directory.*subPath/,
    configMap({ 'nginx.conf': '' }),
    mounting(CONF, '/etc/nginx/nginx.conf'),
  ],
  'wrong-sub-path': [
    'deploy/web',
    /subPath nginx.conf is not a file of ConfigMap conf/,
    configMap({ config: '' }),
    mounting(CONF, { mountPath: '/etc/nginx/nginx.conf', subPath: 'nginx.conf' }),
  ],
  'one-string': ['deploy/web', /one program named "sleep 120"/, deployment(busybox('sleep 120'))],
  'one-string-stand-in': [
    'deploy/web',
    /named "npm run start"/,
    deployment({ image: 'node:20', command: ['npm run start'] }),
  ],
  'ignored-setting': [
    'deploy/web',
    /simulator ignores the nginx directive "rewrite"/,
    configMap({ 'a.conf': 'server { root /usr/share/nginx/html; rewrite ^/ok$ /index.html; }' }),
    mounting(CONF, '/etc/nginx/conf.d', { readinessProbe: { httpGet: { path: '/ok', port: 80 } } }),
  ],
  'only-options': ['deploy/web', /option -port=80 as a program/, deployment({ image: 'busybox', args: ['-port=80'] })],
  'split-script': ['deploy/web', /runs only the next item, "sleep"/, deployment(busybox('sh', '-c', 'sleep', '99'))],
  'no-command': ['deploy/web', /sets no command/, deployment({ image: 'ubuntu' })],
  daemon: ['deploy/web', /exit code 0.*daemon off/, deployment({ command: ['nginx'] })],
  'lost-found': ['deploy/web', /lost\+found.*subPath/, disk, mounting(DISK, '/var/lib/postgresql/data', postgres)],
  'postgres-latest': [
    'deploy/web',
    /PostgreSQL 18.*mount the volume at/,
    disk,
    mounting(DISK, '/var/lib/postgresql/data', { ...postgres, image: 'postgres' }),
  ],
  'postgres-root': ['deploy/web', /Use args instead/, deployment({ ...postgres, command: ['postgres'] })],
  'loopback-probe': [
    'deploy/web',
    /listens on 127.0.0.1:80 only/,
    configMap({ 'a.conf': 'server { listen localhost:80; }' }),
    mounting(CONF, '/etc/nginx/conf.d', { readinessProbe: { tcpSocket: { port: 80 } } }),
  ],
  localhost: [
    'pod/client',
    /localhost:80, which is its own Pod. Service web/,
    deployment(),
    service(),
    withSpec('Pod', podSpec({ ...loop('curl -sS localhost'), image: 'nginx:1.27' }), 'client'),
  ],
  'multi-attach': [
    'deploy/web',
    /^broken: .*ReadWriteOnce and is attached to another node/,
    disk,
    mounting(DISK, '/v', {}, apart, { replicas: 2 }),
  ],
  sidecar: [
    'job/web',
    /^broken: .*container helper keeps running/,
    withSpec('Job', { template: { spec: pair(script('true'), { restartPolicy: 'Never' }) } }),
  ],
  'selected-volume': [
    'pvc/web',
    /^broken: PersistentVolume mine stays Available because it has class manual/,
    ownVolume,
    withSpec('PersistentVolumeClaim', { ...SIZE, selector: web }),
  ],
  'default-class': ['pvc/web', /^healthy: .*PersistentVolume mine stays/, withSpec('PersistentVolumeClaim', SIZE)],
  liveness: [
    'deploy/web',
    /^broken: The liveness probe .* HTTP 404/,
    deployment({ livenessProbe: { httpGet: { path: '/live', port: 80 }, periodSeconds: 20, failureThreshold: 99 } }),
  ],
  'no-index': [
    'deploy/web',
    /403 Forbidden: the volume v .* no index.html/,
    mounting({ emptyDir: {} }, '/usr/share/nginx/html', { readinessProbe: { httpGet: { port: 80 } } }),
  ],
  'not-headless': [
    'sts/web',
    /^healthy: .*Service web is not headless/,
    withSpec('StatefulSet', {
      serviceName: 'web',
      selector: web,
      template: { metadata: { labels: web.matchLabels }, spec: podSpec() },
    }),
    service(),
  ],
  'milli-bytes': [
    'deploy/web',
    /128m.*thousandths of a byte/,
    deployment({ resources: { limits: { memory: '128m' } } }),
  ],
  'probe-scheme': [
    'deploy/web',
    /scheme: HTTPS, but port 80/,
    deployment({ readinessProbe: { httpGet: { port: 80, scheme: 'HTTPS' } } }),
  ],
  'probe-host': [
    'deploy/web',
    /the node, not the Pod/,
    deployment({ readinessProbe: { httpGet: { port: 80, host: 'localhost' } } }),
  ],
  'shared-label': [
    'svc/web',
    /selector .* also Pod cache/,
    deployment(),
    service(),
    { ...withSpec('Pod', podSpec({ image: 'redis:7' })), metadata: { name: 'cache', labels: web.matchLabels } },
  ],
  'namespace-name': [
    'svc/web',
    /Namespace kube-system has no label name/,
    deployment(),
    service(),
    withSpec('NetworkPolicy', {
      podSelector: {},
      ingress: [{ from: [{ namespaceSelector: { matchLabels: { name: 'kube-system' } } }] }],
    }),
  ],
  'service-link': [
    'deploy/web',
    /sets WEB_PORT to tcp:/,
    service(),
    deployment(script('echo "invalid port $WEB_PORT"; exit 1')),
  ],
  newline: [
    'deploy/web',
    /key password of Secret db ends in a newline/,
    manifest('Secret', 'db', { stringData: { password: 'a\n' } }),
    deployment({
      ...script('echo "FATAL: password authentication failed"; exit 2'),
      env: [{ name: 'PGPASSWORD', valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } }],
    }),
  ],
  stale: [
    'deploy/web',
    /^healthy: Deployment web is healthy: all its Pods are ready.(?!.*changed)/,
    configMap({ 'index.html': 'old' }),
    mounting(CONF, { mountPath: '/usr/share/nginx/html/index.html', subPath: 'index.html' }),
    service(),
  ],
  listed: [
    'pod/client',
    /NetworkPolicy deny/,
    deployment(),
    service(),
    denyAll('Ingress'),
    withSpec('PodDisruptionBudget', { minAvailable: 1, selector: web }),
    withSpec('Pod', podSpec(loop('wget -T 2 -O- http://web')), 'client'),
  ],
};

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start(4);
  for (const [namespace, [, , ...manifests]] of Object.entries(CASES)) await lab.apply(namespace, ...manifests);
  await lab.advance(120);
}, 120_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

it.each(Object.entries(CASES))('diagnoses the case %s', async (namespace, [target, expected]) => {
  const answer = async () => {
    const { verdict, summary, causes } = await lab.why(`${target} -n ${namespace}`);
    return `${verdict}: ${causes.at(-1)?.summary ?? summary}`;
  };
  await expect.poll(answer, DELIVERY).toMatch(expected);
});

it('lists a blocked client, but not a budget that would block a drain', async () => {
  const { problems } = JSON.parse(await lab.run('why -n listed --json')) as {
    problems: { object: { kind: string } }[];
  };
  expect(problems.map(({ object }) => object.kind)).toEqual(['Pod', 'Service']);
});

it('says that a subPath mount has missed a change', async () => {
  await lab.apply('stale', configMap({ 'index.html': 'new' }));
  await expect.poll(() => lab.run('why deploy/web -n stale'), DELIVERY).toContain('ConfigMap conf changed after');
});

it("says that a backend does not serve an Ingress's path", async () => {
  const paths = [{ path: '/app', pathType: 'Prefix', backend: { service: { name: 'web', port: { number: 80 } } } }];
  await lab.apply('stale', withSpec('Ingress', { rules: [{ http: { paths } }] }));
  await lab.advance(10);
  await lab.run('http web.stale/app');
  await expect.poll(() => lab.run('why ingress/web -n stale'), DELIVERY).toContain('answer /app with 404');
});

it("counts a rollout's new Pods as their ReplicaSet does", async () => {
  await lab.apply('rollout', deployment({}, {}, { replicas: 3 }));
  await lab.advance(10);
  await lab.apply('rollout', deployment({ image: 'nginx:1.72-none' }, {}, { replicas: 3 }));
  await lab.advance(10);
  await expect
    .poll(() => lab.run('why deploy/web -n rollout'), DELIVERY)
    .toMatch(/ReplicaSet \S+ has 0 of 1 Pod ready/);
});
