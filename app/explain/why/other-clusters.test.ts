import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { findEntry } from '../traffic/entry.ts';
import { mapTraffic } from '../traffic/traffic-map.ts';
import { LONG_AGO, objectOf, podOf, whyAbout, whyOver } from './testing.ts';

const CONTEXT = { provider: 'context' } as const;
const minutesOld = (minutes: number) => ({ creationTimestamp: new Date(Date.now() - minutes * 60_000).toISOString() });
const at = (entry: object) => ({ loadBalancer: { ingress: [entry] } });
const eventOn = ({ metadata }: KubeObject, fields: object): KubeObject =>
  objectOf('Event', 'event', {
    involvedObject: { uid: metadata.uid },
    type: 'Normal',
    lastTimestamp: LONG_AGO,
    ...fields,
  });
const serviceOf = (spec = {}, status = {}, metadata = {}): KubeObject =>
  objectOf(
    'Service',
    'web',
    { spec: { selector: { app: 'web' }, clusterIP: '10.0.0.9', ports: [{ port: 80 }], ...spec }, status },
    metadata,
  );
const ingressOf = (spec = {}, status = {}, metadata = {}): KubeObject =>
  objectOf(
    'Ingress',
    'web',
    { spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } }, ...spec }, status },
    metadata,
  );
const BACKENDS = [
  podOf('web'),
  objectOf(
    'EndpointSlice',
    'web',
    {
      ports: [{ name: '', port: 80 }],
      endpoints: [
        {
          addresses: ['10.244.1.2'],
          conditions: { ready: true },
          targetRef: { kind: 'Pod', name: 'web', uid: 'Pod/web' },
        },
      ],
    },
    { labels: { 'kubernetes.io/service-name': 'web' } },
  ),
];

describe('a DaemonSet that matches no node', () => {
  const setOf = (nodeSelector: object): KubeObject =>
    objectOf('DaemonSet', 'agent', {
      spec: { template: { metadata: { labels: { app: 'web' } }, spec: { nodeSelector, containers: [] } } },
      status: { desiredNumberScheduled: 0 },
    });

  test.each(['context', 'kind', 'sim'] as const)('on %s, has a note that names its selector', async (provider) => {
    const { healthy, summary } = await whyAbout([setOf({ disk: 'sdd' })], { provider });
    expect(healthy).toBe(true);
    expect(summary).toMatch(/unhealthy\. DaemonSet agent wants no Pod.*disk=sdd/);
  });

  test('leaves its Service without endpoints, which is no alarm on a context', async () => {
    const objects = [serviceOf(), setOf({ 'example.com/gpu': 'true' }), objectOf('EndpointSlice', 'other')];
    expect((await whyOver(objects, CONTEXT).tones()).problems).toEqual([]);
    expect((await whyAbout(objects)).summary).toMatch(/^Service web has no ready endpoints.*example.com\/gpu=true/);
  });
});

describe('a controller outside the cluster', () => {
  const APP = [serviceOf(), ...BACKENDS, objectOf('IngressClass', 'other')];
  const SYNC = { reason: 'Sync', message: 'Scheduled for sync' };

  test.each([
    [4, SYNC, 'waiting', 'several minutes'],
    [40, SYNC, 'healthy', 'Note: Ingress web has no address'],
    [4, { type: 'Warning', message: 'quota exceeded' }, 'broken', 'quota exceeded'],
    [4, { source: { component: 'cert-manager-ingress-shim' } }, 'broken', 'IngressClass cloud does not exist'],
  ])('an Ingress of %i minutes with the event %o is %s', async (minutes, event, verdict, words) => {
    const annotations = { 'kubernetes.io/ingress.class': 'cloud' };
    const ingress = ingressOf({}, {}, { ...minutesOld(minutes), annotations });
    const diagnosis = await whyAbout([ingress, eventOn(ingress, event), ...APP], CONTEXT);
    expect(diagnosis.summary).toContain(words);
    expect(diagnosis.verdict).toBe(verdict);
  });

  test('needs no IngressClass', async () => {
    const ingress = ingressOf({ ingressClassName: 'cloud' }, at({ hostname: 'lb.example.com' }));
    expect((await whyOver([ingress, ...APP], CONTEXT).tones()).problems).toEqual([]);
  });

  test('shows by its finalizer that it serves a loadBalancerClass', async () => {
    const metadata = { ...minutesOld(3), finalizers: ['service.example.com/resources'] };
    const service = serviceOf({ type: 'LoadBalancer', loadBalancerClass: 'example.com/lb' }, {}, metadata);
    expect(await whyAbout([service, ...BACKENDS], CONTEXT)).toMatchObject({ verdict: 'waiting' });
  });

  test.each([{ hostname: 'lb.example.com' }, { ip: '192.0.2.1' }])('leads requests from %o to the Pods', (address) => {
    const stopsOf = (to: string, objects: KubeObject[]): unknown[] => {
      const context = whyOver(objects, CONTEXT).lastKnown();
      const { map } = mapTraffic(findEntry({ to }, context), context);
      expect(map.obstacle).toBeUndefined();
      return map.links.map((link) => map.stations.find(({ id }) => id === link.to)?.role).sort();
    };
    const service = serviceOf({ type: 'LoadBalancer' }, at(address));
    expect(stopsOf('service/web', [service, ...BACKENDS])).toEqual(['balancer', 'pod', 'rules']);
    expect(stopsOf('ingress/web', [ingressOf({}, at(address)), ...APP])).toEqual(['balancer', 'pod']);
  });
});

describe('a Pod whose volume is not ready', () => {
  const spec = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
  const pod = { ...podOf('new', { spec }), status: { phase: 'Pending' } };

  test.each(['Multi-Attach error', 'Waiting for detach'])('is explained after "%s"', async (words) => {
    const message = `${words} for volume "pv" Volume is already used by pod(s) old`;
    const { summary } = await whyAbout(
      [
        pod,
        podOf('old', { spec: { ...spec, nodeName: 'other' } }),
        objectOf('Node', 'other', { status: { conditions: [{ type: 'Ready', status: 'True' }] } }),
        objectOf('PersistentVolumeClaim', 'data', { spec: {}, status: { phase: 'Bound' } }),
        eventOn(pod, { type: 'Warning', reason: 'FailedAttachVolume', message }),
      ],
      CONTEXT,
    );
    expect(summary).toContain('attached to another node, other, for Pod old');
  });

  test("has the kubelet's word for a Secret that may not be listed", async () => {
    const event = eventOn(pod, { type: 'Warning', reason: 'FailedMount', message: 'secret "tls" not found' });
    expect((await whyAbout([pod, event], CONTEXT)).summary).toContain('secret "tls" not found');
  });
});

test('a policy that admits namespaces which cannot be seen does not block everyone', async () => {
  const ingress = [{ from: [{ namespaceSelector: {}, podSelector: { matchLabels: { app: 'proxy' } } }] }];
  const policy = objectOf('NetworkPolicy', 'web', { spec: { podSelector: {}, policyTypes: ['Ingress'], ingress } });
  const objects = [serviceOf(), ...BACKENDS, policy];
  expect((await whyAbout(objects, CONTEXT)).summary).not.toContain('No Pod can connect');
  const seen = await whyAbout([...objects, objectOf('Namespace', 'default')], CONTEXT);
  expect(seen.summary).toContain('Note: No Pod can connect');
});

test.each(['Container', 'Init container'])('a probe is blamed after "%s app failed liveness probe"', async (words) => {
  const lastState = { terminated: { exitCode: 137, reason: 'Error', startedAt: LONG_AGO, finishedAt: LONG_AGO } };
  const status = { ready: false, restartCount: 5, state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState };
  const pod = podOf('web', { container: { livenessProbe: { httpGet: { path: '/live', port: 80 } } }, status });
  const involvedObject = { uid: pod.metadata.uid, fieldPath: 'spec.containers{app}' };
  const messages = [
    'Liveness probe failed: HTTP probe failed with statuscode: 404',
    `${words} app failed liveness probe`,
  ];
  const events = messages.map((message, index) =>
    objectOf('Event', `event-${index}`, { involvedObject, message, lastTimestamp: LONG_AGO }),
  );
  expect((await whyAbout([pod, ...events], CONTEXT)).summary).toContain('liveness probe');
});

test.each(['UnparseableSchedule', 'UnParseableCronJobSchedule'])("a CronJob's %s is passed on", async (reason) => {
  const cronJob = objectOf('CronJob', 'report', { spec: { schedule: 'often', jobTemplate: {} } });
  const event = eventOn(cronJob, { type: 'Warning', reason, message: 'unparseable schedule' });
  expect((await whyAbout([cronJob, event], CONTEXT)).summary).toContain('unparseable schedule');
});
