// Injects each fault into a healthy app, beside look-alikes that a seed draws. CAUSE_SEEDS=2,3,4 draws others.
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { SeededRandom } from '../../base/clock/index.ts';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import { captureCluster, playScenario } from '../../explain/rehearsal/play.ts';
import { TestLab } from '../../lab-server/testing.ts';
import { drawLookAlikes, manifestsOf, type Change } from './design.ts';
import { LASTING_FAULTS } from './lasting-faults.ts';
import { REHEARSAL_FAULTS, type Fault } from './rehearsal-faults.ts';

const SEEDS = (process.env['CAUSE_SEEDS'] ?? '1').split(',').map(Number);
const FAULTS = Object.entries({ ...LASTING_FAULTS, ...REHEARSAL_FAULTS });
const LEAST_SHARE_FOUND = 0.9;
const CORE = { group: '', version: 'v1' };

interface Observation {
  readonly works: boolean;
  /** Undefined if it is admitted to be unknown. */
  readonly cause: string | undefined;
  readonly everythingSaid: string;
}

let lab: TestLab;
let experiments = 0;
const found: boolean[] = [];

beforeAll(async () => {
  lab = await TestLab.start();
  await lab.run('clock pause');
  await lab.run('image add busy:v1');
  await lab.run('image add slow:v1');
});
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(async () => {
  await lab.close();
  const count = found.filter(Boolean).length;
  console.info(`The cause was found in ${count} of ${found.length} experiments.`);
  expect(count).toBeGreaterThanOrEqual(found.length * LEAST_SHARE_FOUND);
});

async function observe({ scenario }: Fault, namespace: string): Promise<Observation> {
  if (!scenario) {
    const { healthy, verdict, causes } = await lab.why(`service/web -n ${namespace}`);
    const cause = verdict === 'unknown' ? undefined : causes.at(-1)?.summary;
    return { works: healthy, cause, everythingSaid: causes.map(({ summary }) => summary).join(' ') };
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
    found.push(broken.cause !== undefined && fault.says.test(broken.cause));
    expect(broken.works).toBe(false);
    expect(broken.everythingSaid).not.toMatch(/decoy/i);
    if (broken.cause !== undefined) expect(broken.cause).toMatch(fault.says);
    expect(cured.works, cured.everythingSaid).toBe(true);
  });
});
