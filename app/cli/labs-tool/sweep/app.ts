// The small app of the sweep: a Pod on each worker behind a load balancer, and a client.
import { writeFileSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import type { Service } from '../../../contracts/k8s/index.ts';
import type { Bench } from '../bench.ts';
import type { Route } from './requests.ts';
import { WORKERS } from './faults.ts';

const labels = { app: 'shop' };
const spread = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: labels } };
const affinity = {
  podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: spread }] },
};
const SERVICES = { group: '', version: 'v1', resource: 'services', namespace: 'default' };

const OBJECTS = [
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'shop' },
    spec: {
      replicas: 2,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { affinity, containers: [{ name: 'nginx', image: 'nginx:1.27' }] } },
    },
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'shop' },
    spec: { type: 'LoadBalancer', selector: labels, ports: [{ port: 80 }] },
  },
  {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'client' },
    spec: {
      nodeName: WORKERS[0],
      containers: [{ name: 'client', image: 'busybox:1.36', command: ['sleep', '86400'] }],
    },
  },
];

const slowContainer = {
  name: 'nginx',
  command: ['sh', '-c', 'sleep 40; exec nginx -g "daemon off;"'],
  readinessProbe: { httpGet: { port: 80 }, periodSeconds: 5 },
};

const TOKEN = '$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)';
const LIST_PODS = `curl -sk -H "Authorization: Bearer ${TOKEN}" https://kubernetes.default/api/v1/namespaces/default/pods`;
const storage = { storageClassName: 'manual', accessModes: ['ReadWriteOnce'] };

function deploymentOf(name: string, container: object, pod: object = {}): object {
  const own = { app: name };
  const spec = { containers: [{ name, image: 'nginx:1.27', ...container }], ...pod };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { selector: { matchLabels: own }, template: { metadata: { labels: own }, spec } },
  };
}

/** What the faults and actions name. */
const FILES = {
  'slow-start.json': { spec: { template: { spec: { containers: [slowContainer] } } } },
  'deny.json': {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'deny' },
    spec: { podSelector: { matchLabels: labels } },
  },
  'reader.json': deploymentOf('reader', {
    command: ['sh', '-c', `! ${LIST_PODS} | grep 'is[ ]forbidden' && sleep 86400`],
  }),
  'writer.json': deploymentOf(
    'writer',
    { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
    { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
  ),
  'claim.json': {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data' },
    spec: { ...storage, resources: { requests: { storage: '1Gi' } } },
  },
  'volume.json': {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'data' },
    spec: { ...storage, capacity: { storage: '1Gi' }, hostPath: { path: '/srv/data' } },
  },
};

export async function installApp(bench: Bench): Promise<void> {
  const { client } = bench.cluster;
  mkdirSync(bench.files, { recursive: true });
  for (const [name, content] of Object.entries(FILES))
    writeFileSync(path.join(bench.files, name), JSON.stringify(content));
  for (const object of OBJECTS) {
    const [version = '', group = ''] = object.apiVersion.split('/').toReversed();
    await client.create({ group, version, resource: `${object.kind.toLowerCase()}s`, namespace: 'default' }, object);
  }
  await bench.pass(30_000);
}

/** The ways in which the app is visited. */
export async function routesToApp({ cluster: { client } }: Bench): Promise<Route[]> {
  const { spec, status } = (await client.get<Service>(SERVICES, 'shop'))!;
  return [
    { to: spec!.clusterIP! },
    { to: 'shop', from: 'default/client' },
    { to: status!.loadBalancer!.ingress![0]!.ip!, from: 'internet' },
  ];
}
