import { expect, test } from 'vitest';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import { LONG_AGO, objectOf, podOf, whyAbout } from '../testing.ts';

const NOW = Date.parse('2030-01-01T12:00:45Z');
const ago = (seconds: number): string => new Date(NOW - seconds * 1_000).toISOString();

async function warningsOf(object: KubeObject): Promise<string> {
  const capabilities = { time: { state: { now: NOW } } } as never;
  const { notes, verdict } = await whyAbout([object], { capabilities });
  expect(verdict).toBe('healthy');
  return notes.flatMap(({ level, caption, summary }) => (level === 'warning' ? `${caption}: ${summary}` : [])).join();
}

const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'orders' } }];
const mount = { name: 'data', mountPath: '/data' };

test('a claim that no container mounts has a warning', async () => {
  const container = { volumeMounts: [{ name: 'other', mountPath: '/data' }] };
  expect(await warningsOf(podOf('db', { container, spec: { volumes } }))).toMatch(
    /^claim not mounted: Pod db lists PersistentVolumeClaim orders as volume data/,
  );
});

test.each([
  ['a container mounts it', { container: { volumeMounts: [mount] }, spec: { volumes } }],
  ['it is a raw device', { container: { volumeDevices: [{ name: 'data' }] }, spec: { volumes } }],
  ['an init container mounts it', { spec: { volumes, initContainers: [{ name: 'seed', volumeMounts: [mount] }] } }],
  ['the volume is no claim', { spec: { volumes: [{ name: 'data', emptyDir: {} }] } }],
])('a volume has no warning if %s', async (_, fields) => expect(await warningsOf(podOf('db', fields))).toBe(''));

const LIMITED = { type: 'ScalingLimited', status: 'True', reason: 'TooManyReplicas', lastTransitionTime: LONG_AGO };
const STABILIZED = { type: 'AbleToScale', status: 'True', reason: 'ScaleDownStabilized' };
const using = (averageUtilization: number) => [{ resource: { name: 'memory', current: { averageUtilization } } }];
const autoscaler = (status: object = {}, spec: object = {}): KubeObject =>
  objectOf('HorizontalPodAutoscaler', 'web', {
    spec: {
      scaleTargetRef: { kind: 'Deployment', name: 'web' },
      maxReplicas: 4,
      metrics: [{ type: 'Resource', resource: { name: 'memory', target: { averageUtilization: 80 } } }],
      ...spec,
    },
    status: { currentReplicas: 4, currentMetrics: using(340), conditions: [LIMITED], ...status },
  });

test.each([[[LIMITED]], [[LIMITED, STABILIZED]]])('an autoscaler at its maximum has a warning', async (conditions) => {
  expect(await warningsOf(autoscaler({ conditions }))).toMatch(
    /^at its maximum: .* of 4 replicas, .* use 340% of their memory request, and the target is 80%/,
  );
});

test.each([
  ['the peak is short', autoscaler({ conditions: [{ ...LIMITED, lastTransitionTime: ago(30) }] })],
  ['it has only just got there', autoscaler({ lastScaleTime: ago(30) })],
  ['the load has gone', autoscaler({ conditions: [LIMITED, STABILIZED], currentMetrics: using(20) })],
  ['the maximum was raised', autoscaler({}, { maxReplicas: 10 })],
  ['its size is fixed', autoscaler({}, { minReplicas: 4 })],
  ['it is at its minimum', autoscaler({ conditions: [{ ...LIMITED, reason: 'TooFewReplicas' }] })],
])('an autoscaler has no warning if %s', async (_, object) => expect(await warningsOf(object)).toBe(''));

const cronJob = (spec: object = {}, status: object = {}, metadata: object = {}): KubeObject =>
  objectOf(
    'CronJob',
    'tick',
    { spec: { schedule: '* * * * *', ...spec }, status },
    { creationTimestamp: ago(300), ...metadata },
  );

test('a CronJob that has missed its runs has a warning, which names a deadline that is too short', async () => {
  expect(await warningsOf(cronJob({ startingDeadlineSeconds: 0 }))).toMatch(
    /^missed its runs: .* since 2030-01-01 11:56 UTC.* startingDeadlineSeconds: 0/,
  );
  expect(await warningsOf(cronJob({ startingDeadlineSeconds: 60 }))).toMatch(/^missed its runs: .*started no Job\.$/);
});

test.each([
  ['it has run again', cronJob({}, { lastScheduleTime: ago(45) })],
  ['it has missed only one', cronJob({}, { lastScheduleTime: ago(105) })],
  ['no run was due', cronJob({ schedule: '0 3 * * *' })],
  ['the runs were due in another time zone', cronJob({ schedule: '* 11 * * *', timeZone: 'Asia/Tokyo' })],
  ['it has just been changed', cronJob({}, {}, { managedFields: [{ time: ago(20) }] })],
  ['its last Job kept it from running', cronJob({}, { lastScheduleTime: ago(285), lastSuccessfulTime: ago(5) })],
  ['its Job still runs', cronJob({ concurrencyPolicy: 'Forbid' }, { active: [{ name: 'tick-1' }] })],
  ['Orrery cannot read its schedule', cronJob({ schedule: 'often' })],
])('a CronJob has no warning if %s', async (_, object) => expect(await warningsOf(object)).toBe(''));

test('a suspended CronJob is only said to be suspended', async () => {
  expect(await warningsOf(cronJob({ suspend: true }))).not.toContain('missed');
});
