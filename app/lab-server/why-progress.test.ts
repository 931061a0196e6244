// What is still on its way is no fault.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import { DELIVERY, deployment, manifest, podSpec, script, TestLab, type Manifest } from './testing.ts';

const startsAfter = (seconds: number): object => ({
  command: ['sh', '-c', `sleep ${seconds}; exec nginx -g "daemon off;"`],
});
const http = { httpGet: { port: 80 }, periodSeconds: 2 };
const pod = (container: object, spec: object = {}): Manifest =>
  manifest('Pod', 'web', { spec: podSpec(container, { terminationGracePeriodSeconds: 1, ...spec }) });

/** What Why says after 40 seconds, and after 11 more minutes. */
const CASES: Record<string, [target: string, Manifest, early: RegExp, late: RegExp]> = {
  slow: [
    'deploy/web',
    deployment({ ...startsAfter(60), readinessProbe: http }),
    /^waiting: .*the rollout waits 5\d\d s more \(progressDeadlineSeconds\)/,
    /^healthy/,
  ],
  'too-slow': [
    'deploy/web',
    deployment({ ...startsAfter(9_000), readinessProbe: http }),
    /^waiting/,
    /^broken: .*more than 600 s to start, raise progressDeadlineSeconds/,
  ],
  'slow-init': [
    'deploy/web',
    deployment({}, { initContainers: [{ name: 'init', ...script('sleep 60') }] }),
    /^waiting/,
    /^healthy/,
  ],
  bare: [
    'pod/web',
    pod({ ...startsAfter(9_000), readinessProbe: http }),
    /^waiting: .*Orrery waits \d+ s more/,
    /^broken/,
  ],
  'wrong-port': [
    'deploy/web',
    deployment({ readinessProbe: { ...http, httpGet: { port: 81 } } }),
    /^broken/,
    /^broken/,
  ],
  'was-ready': [
    'pod/web',
    pod({
      ...script('touch /ok; sleep 15; rm /ok; sleep 1d'),
      readinessProbe: { exec: { command: ['cat', '/ok'] }, periodSeconds: 2 },
    }),
    /^broken/,
    /^broken/,
  ],
  'patient-liveness': [
    'pod/web',
    pod({ ...startsAfter(60), livenessProbe: { ...http, failureThreshold: 40 } }),
    /^waiting: .*the kubelet waits about \d+ s more/,
    /^healthy/,
  ],
  'early-liveness': [
    'pod/web',
    pod({ ...startsAfter(60), livenessProbe: http }),
    /^broken: .*add a startupProbe/,
    /^broken/,
  ],
  'short-startup': [
    'pod/web',
    pod({ ...startsAfter(60), startupProbe: http }),
    /^broken: .*raise its failureThreshold/,
    /^broken/,
  ],
};

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start();
  await lab.run('clock pause');
  for (const [namespace, [, object]] of Object.entries(CASES)) await lab.apply(namespace, object);
}, 120_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

async function said(target: string): Promise<string> {
  const { verdict, summary } = await lab.why(target);
  return `${verdict}: ${summary}`;
}

it('waits for a slow start until its deadline, and then names the setting', async () => {
  await lab.advance(40);
  for (const [namespace, [target, , early]] of Object.entries(CASES))
    await expect.poll(() => said(`${target} -n ${namespace}`), { ...DELIVERY, message: namespace }).toMatch(early);
  await lab.advance(660);
  for (const [namespace, [target, , , late]] of Object.entries(CASES))
    await expect.poll(() => said(`${target} -n ${namespace}`), { ...DELIVERY, message: namespace }).toMatch(late);
});

it('says that a budget only paces a drain while a replacement starts', async () => {
  const budget = { maxUnavailable: 1, selector: { matchLabels: { app: 'web' } } };
  const slow = { ...startsAfter(60), readinessProbe: http };
  const web = deployment(slow, { nodeName: 'worker-1' }, { replicas: 2 });
  const cordon = { apiVersion: 'v1', ...manifest('Node', 'worker-1', { spec: { unschedulable: true } }) };
  await lab.apply('drain', web, manifest('PodDisruptionBudget', 'web', { spec: budget }), cordon);
  await lab.advance(30);
  await expect
    .poll(() => said('node/worker-1'), DELIVERY)
    .toMatch(/^waiting: Node worker-1 is cordoned, and a drain has to wait/);
});
