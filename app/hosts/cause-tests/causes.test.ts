// Injects each fault into a healthy app, beside look-alikes that a seed draws. CAUSE_SEEDS=2,3,4 draws others.
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { SeededRandom } from '../../base/clock/index.ts';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import { captureCluster, playScenario } from '../../explain/rehearsal/play.ts';
import { helpWith } from '../../lab-server/error-command.ts';
import { DELIVERY, TestLab } from '../../lab-server/testing.ts';
import { typeOnNode } from '../../sim/addons/control-plane/testing.ts';
import { CONTROL_PLANE_FAULTS } from './control-plane-faults.ts';
import { drawLookAlikes, manifestsOf, type Change } from './design.ts';
import { LASTING_FAULTS } from './lasting-faults.ts';
import { REHEARSAL_FAULTS, type Fault } from './rehearsal-faults.ts';

const SEEDS = (process.env['CAUSE_SEEDS'] ?? '1').split(',').map(Number);
const FAULTS = Object.entries({ ...LASTING_FAULTS, ...REHEARSAL_FAULTS });
const CORE = { group: '', version: 'v1' };
/**
 * Together, two look-alikes are a fault of the Pod: a sidecar logs that it cannot reach a Service that has no Pods.
 * Why tells that about Service web only if it has no fault of its own.
 */
const OF_SIDECAR = 'The selector app=decoy of Service decoy matches no Pod';

interface Observation {
  readonly works: boolean;
  /** Undefined if it is admitted to be unknown. */
  readonly cause: string | undefined;
  readonly everythingSaid: string;
}

let lab: TestLab;
let experiments = 0;

beforeAll(async () => {
  lab = await TestLab.start();
  await lab.run('clock pause');
  await lab.run('image add busy:v1');
  await lab.run('image add slow:v1');
});
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

async function observe({ scenario }: Fault, namespace: string): Promise<Observation> {
  if (!scenario) {
    const { healthy, verdict, causes } = await lab.why(`service/web -n ${namespace}`);
    const cause = verdict === 'unknown' ? undefined : causes.at(-1)?.summary;
    const works = healthy || cause?.startsWith(OF_SIDECAR) === true;
    return { works, cause, everythingSaid: causes.map(({ summary }) => summary).join(' ') };
  }
  const { result } = await playScenario(scenario, {
    openCopy: captureCluster(lab.cluster),
    target: { to: `service/${namespace}/web`, rate: 1 },
    signal: new AbortController().signal,
  });
  const said = `${result.summary} ${result.advice ?? ''}`;
  return {
    works: result.verdict === 'survived',
    cause: said.includes('The cause is not known') ? undefined : said,
    everythingSaid: [said, ...result.evidence.map(({ afterMs, text }) => `${afterMs} ${text}`)].join('\n'),
  };
}

async function experiment(fault: Fault, changes: Change[]): Promise<Observation> {
  const namespace = `experiment-${++experiments}`;
  const manifests = manifestsOf(...changes);
  await lab.apply(namespace, ...manifests);
  await lab.advance(25);
  for (const line of changes.flatMap(({ commands = [] }) => commands)) expect(await lab.run(line)).not.toMatch(/^lab:/);
  await lab.advance(2);
  const observation = await observe(fault, namespace);
  const { client } = lab.cluster;
  await client.delete({ ...CORE, resource: 'namespaces' }, namespace);
  for (const { metadata } of manifests.filter(({ kind }) => kind === 'PersistentVolume'))
    await client.delete({ ...CORE, resource: 'persistentvolumes' }, metadata.name);
  await lab.advance(30);
  return observation;
}

describe.each(SEEDS)('with the look-alikes of seed %i', (seed) => {
  const random = new SeededRandom(seed);
  const cases = FAULTS.map(([name, fault]) => ({ name, fault, lookAlikes: drawLookAlikes(random) }));

  test.each(cases)('$name is named, and the advice cures it', async ({ fault, lookAlikes }) => {
    const broken = await experiment(fault, [...lookAlikes, fault.inject]);
    const cured = await experiment(fault, [...lookAlikes, fault.inject, fault.cure]);
    expect(broken.works).toBe(false);
    expect(broken.everythingSaid).not.toMatch(/decoy/i);
    expect(broken.cause ?? 'unknown').toMatch(fault.says);
    expect(cured.works, cured.everythingSaid).toBe(true);
  });

  const outages = Object.entries(CONTROL_PLANE_FAULTS).map(([name, fault]) => ({
    name,
    fault,
    app: manifestsOf(...drawLookAlikes(random)),
  }));

  test.each(outages)('$name is named, and the advice brings the control plane back', async ({ fault, app }) => {
    const own = await TestLab.fromTemplate();
    onTestFinished(() => own.close());
    await own.run('clock pause');
    if (fault.error) await own.apply('default', ...app);
    for (const line of fault.inject) await typeOnNode(own.cluster.sim, line, 0, 45_000);
    if (!fault.error) await own.apply('default', ...app);
    await own.advance(10);
    await expect.poll(() => own.rootCause('service/web'), DELIVERY).toMatch(fault.says);
    if (fault.error) {
      const help = await helpWith({ commandLine: 'kubectl get pods', output: fault.error }, own.context);
      expect(help?.explanation).toMatch(fault.says);
    }
    await typeOnNode(own.cluster.sim, fault.cure, 0, 120_000);
    await expect.poll(() => own.rootCause('service/web'), DELIVERY).toMatch(new RegExp(`^(healthy$|${OF_SIDECAR})`));
  });
});
