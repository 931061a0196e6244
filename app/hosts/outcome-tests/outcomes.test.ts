import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import type { OpenCopy } from '../../cluster/copies.ts';
import { captureCluster, playScenario } from '../../explain/rehearsal/play.ts';
import { manifest, TestLab, type Manifest } from '../../lab-server/testing.ts';

const read = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');
const APPS = parseAllDocuments(read('apps.yaml')).map((document) => document.toJS() as Manifest);
const RECORDED = read('kind.txt')
  .split(/\r?\n/)
  .map((line) => line.split(' '))
  .map(([scenario, app = '', , failed, seconds]) => ({
    scenario,
    app,
    failed: Number(failed),
    seconds: Number(seconds),
  }));
/** Fewer seconds with a failure are races, and no outage. */
const LEAST_OUTAGE_SECONDS = 4;

const CAUSES: Readonly<Record<string, RegExp>> = {
  'no-prestop': /^failed: .*no preStop hook/,
  recreate: /^failed: The strategy Recreate/,
  'slow-start': /^failed: .*no readiness probe/,
  'no-probe': /^failed: .*no readiness probe\. Broken Pods counted as ready/,
  single: /^failed: .*has one Pod/,
  'lost-single': /^failed: .*ran only on worker-1/,
};

describe.each(['rollout', 'bad-release', 'drain', 'node-loss'] as const)('%s', (id) => {
  const recorded = RECORDED.filter(({ scenario }) => scenario === id);
  let openCopy: OpenCopy;

  beforeAll(async () => {
    const lab = await TestLab.start();
    await lab.run('clock pause');
    await lab.apply('default', { kind: 'Node', metadata: { name: 'worker-1', labels: { victim: 'yes' } } });
    for (const { app } of recorded) {
      const service = manifest('Service', app, { spec: { selector: { app }, ports: [{ port: 80 }] } });
      await lab.apply('default', service, ...APPS.filter(({ metadata }) => metadata.name === app));
    }
    await lab.advance(30);
    openCopy = captureCluster(lab.cluster);
    await lab.close();
  });

  test.each(recorded)('costs $app what it cost on kind', async ({ app, failed, seconds }) => {
    const { result, frames } = await playScenario(id, {
      openCopy,
      target: { to: `service/${app}` },
      signal: new AbortController().signal,
    });
    expect(`${result.verdict}: ${result.summary}`).toMatch(CAUSES[app] ?? /^survived/);
    expect(result.failed > 0).toBe(failed > 0);
    if (id === 'node-loss') expect(frames.map(({ caption }) => caption).join()).toContain('which has no power');
    // The outage of a broken release lasts for as long as it is watched.
    if (seconds < LEAST_OUTAGE_SECONDS || id === 'bad-release') return;
    const failures = result.chart!.requests.filter((request) => request.failed);
    const simulated = new Set(failures.map(({ at }) => Math.floor(at / 1_000))).size;
    expect(simulated).toBeGreaterThanOrEqual(seconds / 2);
    expect(simulated).toBeLessThanOrEqual(seconds * 2);
  });
});
