// Faults that look like others. Each case has its own namespace of one cluster.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import { runOnNode } from '../grading/checks/on-node.ts';
import { DELIVERY, manifest, podSpec, script, TestLab, type Manifest } from './testing.ts';

const PODS = { group: '', version: 'v1', resource: 'pods' };

const pod = (container: object, spec: object = {}): Manifest =>
  manifest('Pod', 'a', { spec: podSpec(container, spec) });
const waitingFor = (host: string): Manifest =>
  pod({}, { initContainers: [{ name: 'wait', ...script(`until nc -z ${host} 6379; do sleep 3; done`) }] });
const cronJob = (container: object, concurrencyPolicy = 'Allow'): Manifest => {
  const template = { spec: podSpec({ ...script('true'), ...container }, { restartPolicy: 'Never' }) };
  return manifest('CronJob', 'c', {
    spec: { schedule: '* * * * *', concurrencyPolicy, jobTemplate: { spec: { template } } },
  });
};

const CASES: Record<string, Manifest[]> = {
  url: [waitingFor('http://db')],
  'no-handler': [pod(script('echo up; sleep 7777'))],
  'slow-handler': [pod(script('trap "sleep 25; exit" TERM; while true; do sleep 1; done'))],
  'long-hook': [pod({ lifecycle: { preStop: { sleep: { seconds: 25 } } } })],
  allow: [cronJob({ image: 'busybx:stable' })],
  forbid: [cronJob({ image: 'busybx:stable' }, 'Forbid')],
  setting: [cronJob({ envFrom: [{ configMapRef: { name: 'none' } }] })],
};

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start();
  for (const [namespace, manifests] of Object.entries(CASES)) await lab.apply(namespace, ...manifests);
  await lab.advance(200);
  await lab.apply('allow', cronJob({}));
  await lab.apply('forbid', cronJob({}, 'Forbid'));
  await lab.apply('setting', cronJob({}));
  await lab.advance(90);
}, 120_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

const said = (target: string): ReturnType<typeof expect.poll<string>> =>
  expect.poll(async () => (await lab.why(target)).causes.map(({ summary }) => summary).join(' '), DELIVERY);

it('takes no scheme of a URL for the name of a Service', async () => {
  await said('pod/a -n url').toMatch(/It looks up http:\/\/db as a host name.*Use db alone\.$/);
});

it.each([
  ['allow', /Jobs that have not finished.*still has the image busybx:stable.*delete the old ones\.$/],
  ['forbid', /still has the image busybx:stable.*delete the old ones\.$/],
  ['setting', /still has an older template.*ConfigMap none does not exist/],
])('names the older template of the Jobs that a corrected CronJob has left: %s', async (namespace, words) => {
  await said(`cronjob/c -n ${namespace}`).toMatch(words);
});

it.each([
  ['no-handler', /Container app ignores SIGTERM: its program runs as PID 1.*grace period of 30 s/],
  ['slow-handler', /Container app has received SIGTERM, and has not exited yet/],
  ['long-hook', /Terminating\. Its containers have a grace period to shut down\.$/],
])('says what became of the signal of a deleted Pod: %s', async (namespace, words) => {
  await lab.cluster.client.delete({ ...PODS, namespace }, 'a');
  await lab.advance(5);
  await said(`pod/a -n ${namespace}`).toMatch(words);
});

it('names the kubeconfig of a scheduler that has no user, and no permission', async () => {
  const run = "sed -i '/^users:/,$d' /etc/kubernetes/scheduler.conf; crictl stop $(crictl ps --name kube-scheduler -q)";
  await Promise.all([runOnNode({ node: 'control-plane', run }, lab), lab.advance(60)]);
  await lab.apply('unscheduled', pod({}));
  await lab.advance(60);
  await said('pod/a -n unscheduled').toMatch(/the kubeconfig that it started with has no credential/);
  const { causes } = await lab.why('pod/a -n unscheduled');
  expect(causes.at(-1)?.evidence).toEqual(['Its kubeconfig is /etc/kubernetes/scheduler.conf on control-plane.']);
}, 60_000);
