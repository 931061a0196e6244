import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { objectOf, podOf, whyAbout, whyOver } from './testing.ts';

const CONTEXT = { provider: 'context' } as const;
const WEB = { app: 'web' };
const ownedBy = (kind: string) => ({ ownerReferences: [{ kind, name: 'web', uid: `${kind}/web` }] });
const withSpec = (kind: string, spec: object, status = {}): KubeObject => objectOf(kind, 'web', { spec, status });
const serviceOf = (port: object = {}, spec = {}): KubeObject =>
  withSpec('Service', { selector: WEB, clusterIP: '10.0.0.9', ports: [{ port: 80, ...port }], ...spec });
const sliceOf = (port: number | undefined, address: string): KubeObject =>
  objectOf(
    'EndpointSlice',
    address,
    { ports: port ? [{ name: '', port }] : [], endpoints: [{ addresses: [address] }] },
    { labels: { 'kubernetes.io/service-name': 'web' } },
  );
const declaring = (port: object): KubeObject => podOf('web', { container: { ports: [port] } });
const SERVED = [serviceOf(), podOf('web'), sliceOf(80, '10.244.1.2')];
const UNDECLARED = [serviceOf(), declaring({ containerPort: 9090 }), sliceOf(80, '10.244.1.2')];
const ingressOf = (spec = {}, service: object = { name: 'web', port: { number: 80 } }): KubeObject =>
  withSpec('Ingress', { defaultBackend: { service }, ...spec }, { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } });
const template = { metadata: { labels: WEB }, spec: { containers: [] } };
const atZero = (namespace = 'default'): KubeObject[] => [
  objectOf('Deployment', 'web', { spec: { replicas: 0, template } }, { namespace }),
  objectOf('ReplicaSet', 'web', { spec: { replicas: 0 } }, { namespace, ...ownedBy('Deployment') }),
];
const autoscalerOf = (reason: string): KubeObject =>
  withSpec(
    'HorizontalPodAutoscaler',
    { scaleTargetRef: { kind: 'Deployment', name: 'web' } },
    { conditions: [{ type: 'ScalingActive', status: 'False', reason }] },
  );
const kustomizationOf = (ready: string): KubeObject => ({
  ...withSpec('Kustomization', { suspend: true }, { conditions: [{ type: 'Ready', status: ready }] }),
  apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
});
/** An object is missing only if its kind can be listed. */
const KNOWN_KINDS = ['Secret', 'Role', 'EndpointSlice'].map((kind) => objectOf(kind, 'other'));
const OTHER_SERVICE = objectOf('Service', 'other', { spec: { type: 'ExternalName', externalName: 'example.com' } });

async function listed(objects: readonly KubeObject[]): Promise<string[]> {
  const problems = (await whyOver([...objects, ...KNOWN_KINDS], CONTEXT).tones()).problems;
  return problems.map(({ object }) => object.kind);
}

test.each<[string, ...KubeObject[]]>([
  ['declares port 9090', ...UNDECLARED],
  ['cannot serve /. Connections to Service web may fail', ingressOf(), ...UNDECLARED],
  ['has no selector', serviceOf({}, { selector: undefined })],
  ['is an alias for db.shop.svc', serviceOf({}, { type: 'ExternalName', externalName: 'db.shop.svc' })],
  [
    'have no DNS names. Service db does not exist',
    withSpec('StatefulSet', { serviceName: 'db' }),
    podOf('web-0', { metadata: ownedBy('StatefulSet') }),
    OTHER_SERVICE,
  ],
  ['is scaled to 0', ...atZero('kube-system')],
  ['is paused', withSpec('Deployment', { paused: true }, { readyReplicas: 1, updatedReplicas: 0 })],
  ['cannot scale Deployment web', autoscalerOf('ScalingDisabled'), ...atZero()],
  ['has no effect', withSpec('NetworkPolicy', { podSelector: { matchLabels: WEB } })],
  ['No Pod can connect', ...SERVED, withSpec('NetworkPolicy', { podSelector: {}, policyTypes: ['Ingress'] })],
  ['grants nothing', objectOf('RoleBinding', 'web', { roleRef: { kind: 'Role', name: 'reader' } })],
  ['protects no Pod', withSpec('PodDisruptionBudget', { selector: { matchLabels: WEB } })],
  [
    'can spare none',
    withSpec('PodDisruptionBudget', { selector: { matchLabels: WEB }, minAvailable: 1 }, { desiredHealthy: 1 }),
    podOf('web'),
  ],
  ['has no TLS certificate', ingressOf({ tls: [{ secretName: 'tls' }] }), ...SERVED],
  ['has no parentRefs', { ...withSpec('HTTPRoute', {}), apiVersion: 'gateway.networking.k8s.io/v1' }],
  ['starts no Jobs', withSpec('CronJob', { suspend: true })],
  ['runs no Pods', withSpec('Job', { suspend: true })],
  ['so Flux ignores it', kustomizationOf('True')],
  ['could not be started again', podOf('web', { container: { envFrom: [{ secretRef: { name: 'db' } }] } })],
])('"%s" is a note, and is not counted', async (words, ...objects) => {
  const diagnosis = await whyAbout([...objects, ...KNOWN_KINDS], CONTEXT);
  expect(diagnosis).toMatchObject({ healthy: true, verdict: 'healthy', causes: [] });
  expect(diagnosis.summary).toContain(words);
  expect(await listed(objects)).toEqual([]);
});

test('a note hides no failure', async () => {
  const conditions = [{ type: 'Available', status: 'False', reason: 'FailedDiscoveryCheck' }];
  const api = withSpec('APIService', { service: { namespace: 'default', name: 'web', port: 80 } }, { conditions });
  expect(await listed([api, ...UNDECLARED])).toEqual(['APIService']);
  expect(await listed([kustomizationOf('False')])).toEqual(['Kustomization']);
  expect(await listed([autoscalerOf('FailedGetScale'), ...atZero()])).toEqual(['HorizontalPodAutoscaler']);
});

test('a note may be the cause of a failure that a log shows', async () => {
  const client = podOf('client', { metadata: { labels: {} } });
  const objects = [client, serviceOf({}, { selector: undefined }), ...KNOWN_KINDS];
  const log = 'dial tcp 10.0.0.9:80: connect: connection refused';
  const { verdict, causes } = await whyAbout(objects, { ...CONTEXT, log });
  expect(verdict).toBe('broken');
  expect(causes.at(-1)?.summary).toContain('Service web has no selector');
});

test("an action of AWS's load balancer is no missing Service", async () => {
  const action = { name: 'ssl-redirect', port: { name: 'use-annotation' } };
  expect(await listed([ingressOf({}, action), OTHER_SERVICE])).toEqual([]);
  expect(await listed([ingressOf(), OTHER_SERVICE])).toEqual(['Ingress']);
});

describe('zero replicas', () => {
  const service = { namespace: 'default', name: 'web', port: 80 };
  const webhooks = [{ name: 'guard', clientConfig: { service } }];

  test('leave a Service without endpoints, which is only a note', async () => {
    const objects = [...atZero(), serviceOf()];
    expect(await listed(objects)).toEqual([]);
    expect((await whyOver([...objects, ...KNOWN_KINDS], CONTEXT).problemsWithLogs()).warned()).toMatchObject([
      { object: { kind: 'Service' } },
    ]);
  });

  test('count for a Service behind an Ingress', async () => {
    expect(await listed([...atZero(), serviceOf(), ingressOf()])).toEqual(['Service', 'Ingress']);
  });

  test.each([withSpec('APIService', { service }), objectOf('ValidatingWebhookConfiguration', 'guard', { webhooks })])(
    'count where $kind $metadata.name depends on them',
    async (caller) => {
      expect(await listed([...atZero(), serviceOf(), caller])).toContain('Deployment');
    },
  );

  test('count where cluster DNS depends on them', async () => {
    const dns = objectOf('Service', 'kube-dns', { spec: { selector: WEB } }, { namespace: 'kube-system' });
    expect(await listed([...atZero('kube-system'), dns])).toContain('Deployment');
  });

  test.each(['HTTPRoute', 'GRPCRoute', 'TLSRoute', 'TCPRoute', 'UDPRoute'])('count behind a %s', async (kind) => {
    const spec = { parentRefs: [{ name: 'edge' }], rules: [{ backendRefs: [{ name: 'web', port: 80 }] }] };
    const route = { ...withSpec(kind, spec), apiVersion: 'gateway.networking.k8s.io/v1' };
    expect(await listed([...atZero(), serviceOf(), route])).toEqual(['Service', kind]);
  });
});

describe('a named targetPort that a selected Pod lacks', () => {
  const service = serviceOf({ targetPort: 'http' });

  test('is no fault if the EndpointSlices list another Pod for it', async () => {
    const helper = podOf('helper');
    const elsewhere = { ...helper, status: { ...(helper as { status?: object }).status, podIP: '10.244.1.3' } };
    const slices = [sliceOf(8080, '10.244.1.2'), sliceOf(undefined, '10.244.1.3')];
    const objects = [service, elsewhere, declaring({ name: 'http', containerPort: 8080 }), ...slices];
    expect((await whyAbout(objects, CONTEXT)).summary).toMatch(/^Service web is healthy/);
  });

  test('is the cause if they list none', async () => {
    const { verdict, summary } = await whyAbout([service, podOf('web'), sliceOf(undefined, '10.244.1.2')], CONTEXT);
    expect(verdict).toBe('broken');
    expect(summary).toContain('has no port with that name');
  });
});

describe('the list of notes', () => {
  const noted = async (objects: KubeObject[], provider: 'context' | 'kind' = 'context'): Promise<string[]> =>
    (await whyOver([...objects, ...KNOWN_KINDS], { provider }).problemsWithLogs())
      .warned()
      .map(({ object }) => object.kind);

  test('leaves out a DaemonSet that wants no Pod, and its Service', async () => {
    const spec = { template: { ...template, spec: { nodeSelector: { gpu: 'true' }, containers: [] } } };
    expect(await noted([withSpec('DaemonSet', spec), serviceOf()])).toEqual([]);
  });

  test.each([
    ['default', ['CronJob']],
    ['kube-system', []],
  ])('has, of namespace %s, %j', async (namespace, kinds) => {
    expect(await noted([objectOf('CronJob', 'web', { spec: { suspend: true } }, { namespace })])).toEqual(kinds);
  });

  test.each([
    ['kubernetes', []],
    ['database', ['Service']],
  ])('has, of a Service %s without selector and endpoints, %j', async (name, kinds) => {
    const spec = { clusterIP: '10.0.0.1', ports: [{ port: 443 }] };
    expect(await noted([objectOf('Service', name, { spec })])).toEqual(kinds);
  });

  test.each(['db', 'other'])(
    'leaves out a StatefulSet without a headless Service %s on a context',
    async (serviceName) => {
      const objects = [
        withSpec('StatefulSet', { serviceName }),
        podOf('web-0', { metadata: ownedBy('StatefulSet') }),
        OTHER_SERVICE,
      ];
      expect(await noted(objects)).toEqual([]);
      expect(await noted(objects, 'kind')).toEqual(['StatefulSet']);
    },
  );

  test("has a Pod's note once, and not at its Service too", async () => {
    const pod = podOf('web', { container: { envFrom: [{ secretRef: { name: 'db' } }] } });
    expect(await noted([pod, serviceOf(), sliceOf(80, '10.244.1.2')])).toEqual(['Pod']);
  });
});

test("a service mesh's TCPRoute needs no Gateway", async () => {
  const route = { ...withSpec('TCPRoute', {}), apiVersion: 'specs.smi-spec.io/v1alpha4' };
  expect((await whyAbout([route], CONTEXT)).summary).not.toContain('parentRefs');
});
