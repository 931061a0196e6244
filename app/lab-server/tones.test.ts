// Each object has one tone, which asking Why does not change. Each case has its own namespace of one cluster.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import { toneOf } from '../shared/diagnosis-tone.ts';
import { DELIVERY, deployment, manifest, script, service, TestLab, type Manifest } from './testing.ts';

const errorsWhen = (condition: string): object =>
  script(`while true; do ${condition} && echo "ERROR cannot save order"; sleep 10; done`);

const CASES: Record<string, Manifest[]> = {
  logging: [deployment(errorsWhen('true'))],
  'last-pod': [
    manifest('StatefulSet', 'web', {
      spec: { ...(deployment(errorsWhen('[ $(hostname) = web-9 ]')).spec as object), replicas: 10 },
    }),
  ],
  'no-database': [
    deployment(script('httpd -p 80; while true; do wget -qO- http://db; sleep 10; done')),
    service(),
    manifest('Service', 'db', { spec: { selector: { app: 'db' }, ports: [{ port: 80 }] } }),
  ],
  'no-image': [deployment({ image: 'nginx:1.72-none' }), service()],
  fine: [deployment(), service()],
};

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start(2);
  for (const [namespace, manifests] of Object.entries(CASES)) await lab.apply(namespace, ...manifests);
  await lab.advance(120);
}, 120_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

async function flagsIn(namespace: string): Promise<string[]> {
  const flags = await lab.context.explanations.why.flags();
  return flags.flatMap(({ object, tone }) => (object.namespace === namespace ? `${object.kind} ${tone}` : [])).sort();
}

it('shows logged errors before anybody asks, after Why, and minutes later', async () => {
  const amber = ['Deployment warning', 'Pod warning', 'ReplicaSet warning'];
  await expect.poll(async () => [...new Set(await flagsIn('logging'))], DELIVERY).toEqual(amber);
  const before = await flagsIn('logging');
  await lab.why('deploy/web -n logging');
  expect(await flagsIn('logging')).toEqual(before);
  await lab.advance(180);
  expect(await flagsIn('logging')).toEqual(before);
});

it("finds the error of a StatefulSet's last Pod", async () => {
  await expect.poll(() => flagsIn('last-pod'), DELIVERY).toEqual(['Pod warning', 'StatefulSet warning']);
  expect((await lab.why('statefulset/web -n last-pod')).summary).toMatch(/Pod web-9 .*cannot save order/);
});

it('counts a problem where only a log makes objects red', async () => {
  await expect.poll(() => flagsIn('no-database'), DELIVERY).toContain('Pod bad');
  const problems = (await lab.context.explanations.why.tones()).problems;
  expect(problems.map(({ object }) => `${object.namespace} ${object.kind}`)).toContain('no-database Deployment');
});

it("gives every object the tone of Why's answer about it", async () => {
  const { why, objects } = lab.context.explanations;
  const flags = await why.flags();
  const all = ['Deployment', 'StatefulSet', 'ReplicaSet', 'Pod', 'Service'].flatMap((kind) => objects.list(kind));
  const ofCases = all.filter(({ metadata }) => metadata.namespace! in CASES);
  expect(ofCases.length).toBeGreaterThan(20);
  for (const { kind, metadata } of ofCases) {
    const ref = { kind, namespace: metadata.namespace, name: metadata.name };
    const flag = flags.find(
      ({ object }) => object.kind === kind && object.namespace === ref.namespace && object.name === ref.name,
    );
    expect({ ...ref, tone: flag?.tone ?? 'good' }).toEqual({ ...ref, tone: toneOf(await why.diagnose(ref)) });
  }
});
