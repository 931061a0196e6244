// Why blames only what explains a failure, whatever else the app has.
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import { readLog } from '../../explain/objects/logs.ts';
import { refOf } from '../../explain/objects/object-source.ts';
import { isReady } from '../../explain/objects/pods.ts';
import { causeInLog } from '../../explain/why/causes/log-causes.ts';
import { logLinesOf } from '../../explain/why/log-tail.ts';
import { DELIVERY, deployment, manifest, podSpec, service, TestLab, type Manifest } from '../../lab-server/testing.ts';
import { IMAGES } from '../../sim/images/catalogue.ts';
import { FAULTS, usualRunOf, VARIATIONS, type App } from './variations.ts';

const configuration = (data: object, labels = {}): Manifest => ({
  kind: 'ConfigMap',
  metadata: { name: 'conf', labels },
  data,
});

function manifestsOf({ image, script, files, container, pod }: App): Manifest[] {
  const command = script && ['sh', '-c', script];
  const volumeMounts = files && [{ name: 'conf', mountPath: files.folder }];
  const volumes = [{ name: 'conf', configMap: { name: 'conf' } }];
  const own = { image, command, volumeMounts, envFrom: [{ configMapRef: { name: 'conf' } }], ...container };
  return [configuration(files?.data ?? {}), deployment(own, { volumes, ...pod })];
}

const PLAYS = Object.entries(FAULTS).flatMap(([fault, { root, ...app }]) =>
  Object.entries(VARIATIONS).map(([variation, vary]) => ({ namespace: `${fault}-${variation}`, root, app: vary(app) })),
);
const RUNS = IMAGES.flatMap((image, index) => {
  const run = usualRunOf(image);
  return run ? { ...run, name: `image-${index}` } : [];
});

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.fromTemplate();
  await lab.run('clock pause');
}, 60_000);
// The tests share a cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

describe('a fault', () => {
  beforeAll(async () => {
    await lab.apply('neighbour', service());
    for (const { namespace, app } of PLAYS) await lab.apply(namespace, ...manifestsOf(app));
    await lab.advance(50);
    // The same writer sets the label and the data, as Helm does.
    for (const { namespace, app } of PLAYS.filter((play) => play.app.isRelabelled))
      await lab.apply(namespace, configuration(app.files?.data ?? {}, { chart: 'v2' }));
    await lab.advance(1);
  }, 180_000);

  test.each(PLAYS)('keeps its root cause in $namespace', async ({ namespace, root }) => {
    await expect.poll(() => lab.rootCause(`deploy/web -n ${namespace}`), DELIVERY).toMatch(root);
  });

  test("has the program's last words beside its cause, and the cause shows its line", async () => {
    const { summary, causes } = await lab.why('deploy/web -n read-only-plain');
    const line = "sh: can't create /out: Read-only file system";
    expect(summary).toContain(`Its log says: ${line}. Container app has readOnlyRootFilesystem`);
    expect(causes.at(-1)?.evidence).toContain(line);
    expect(await lab.run('why -n read-only-plain')).toContain(line);
  });
});

describe('a healthy run with its usual configuration', () => {
  beforeAll(async () => {
    for (const { name, image, files, container } of RUNS) {
      const volumeMounts = files && [{ name: 'conf', mountPath: files.folder }];
      const pod = { volumes: [{ name: 'conf', configMap: { name } }], restartPolicy: 'Never' };
      const spec = podSpec({ image, volumeMounts, ...container }, pod);
      await lab.apply('images', manifest('ConfigMap', name, { data: files?.data }), manifest('Pod', name, { spec }));
    }
    await lab.advance(90);
  }, 180_000);

  async function linesWithCause(pod: Stored<Pod>): Promise<string[]> {
    const [container] = pod.spec!.containers;
    const log = await readLog(
      lab.cluster.client,
      { pod: refOf(pod), container: container!.name, previous: false },
      500,
    );
    const context = await lab.context.explanations.why.investigation();
    return log.split('\n').filter((line) => causeInLog(pod, container!, logLinesOf(line), context));
  }

  test.each(RUNS)('of $image has no log line that supports a cause', async ({ name }) => {
    const current = () => lab.context.explanations.objects.get<Pod>({ kind: 'Pod', namespace: 'images', name })!;
    await expect.poll(() => isReady(current()) || current().status?.phase, DELIVERY).toBeOneOf([true, 'Succeeded']);
    expect(await linesWithCause(current())).toEqual([]);
  });

  test("of the cluster's own components has none either", async () => {
    const pods = lab.context.explanations.objects.list<Pod>('Pod', 'kube-system');
    expect(pods.length).toBeGreaterThan(6);
    expect((await Promise.all(pods.map(linesWithCause))).flat()).toEqual([]);
  });
});
