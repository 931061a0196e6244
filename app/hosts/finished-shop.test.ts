// The shop as the solutions of "Ship an app" leave it. docs/contributing/testing-on-kind.md has the verdicts from kind.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Clock } from '../base/clock/index.ts';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import { readYaml } from '../base/yaml/read-yaml.ts';
import type { Pod, Stored } from '../contracts/k8s/index.ts';
import { loadChapter } from '../course/loader/loader.ts';
import { layOutProject } from '../course/project-files.ts';
import { playLine } from '../course/run/solution.ts';
import { runCheck } from '../grading/checks/index.ts';
import { KeptLists } from '../grading/checks/kept-lists.ts';
import { runImageCommand } from '../lab-server/image-command.ts';
import { manifest, TestLab, type Manifest } from '../lab-server/testing.ts';

const TIMEOUT_MS = 300_000;
const PODS = { group: '', version: 'v1', resource: 'pods', namespace: 'default' };
let lab: TestLab;
let manifests: Manifest[];

/** @param without a kind or a field to leave out, or the field to replace */
async function deploy(without?: string, replacement?: object): Promise<void> {
  const { client } = lab.cluster;
  const text = JSON.stringify(manifests, (key, value: unknown) => (key === without ? replacement : value));
  await lab.apply('default', ...(JSON.parse(text) as Manifest[]));
  await lab.advance(45);
  for (const { kind, metadata } of manifests.filter((one) => one.kind === without))
    await client.delete({ ...(await client.resolveKind(undefined, kind)), namespace: 'default' }, metadata.name);
}

/** @returns the nodes of the shop's Pods while `worker-2` was away */
async function maintainNode(): Promise<(string | undefined)[]> {
  const { client } = lab.cluster;
  const cordon = (unschedulable: boolean): Promise<void> =>
    lab.apply('default', manifest('Node', 'worker-2', { spec: { unschedulable } }));
  await cordon(true);
  await lab.advance(2);
  const { items } = await client.list<Stored<Pod>>(PODS, { fieldSelector: 'spec.nodeName=worker-2' });
  for (const { metadata } of items) await client.delete(PODS, metadata.name);
  await lab.advance(10);
  const shop = await client.list<Stored<Pod>>(PODS, { labelSelector: 'app=shop' });
  await cordon(false);
  await lab.advance(30);
  return shop.items.map(({ spec }) => spec?.nodeName);
}

async function rehearse(scenario: string, target = 'service/shop'): Promise<string> {
  const output = await lab.run(`rehearse ${target} --only ${scenario} --json`);
  const [result] = (JSON.parse(output) as { scenarios: { verdict: string; summary: string }[] }).scenarios;
  return `${result?.verdict}: ${result?.summary}`;
}

beforeAll(async () => {
  lab = await TestLab.start();
  const files = lab.folder;
  const loaded = loadChapter(path.join(import.meta.dirname, '../../labs/041-keep-the-shop-up'));
  layOutProject(loaded, files);
  const skip = (): Promise<number> => Promise.resolve(0);
  for (const line of loaded.chapter.steps.flatMap(({ solve }) => solve))
    await playLine(line, { files, run: skip, wait: skip });
  manifests = readdirSync(path.join(files, 'deploy'))
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => readYaml(readFileSync(path.join(files, 'deploy', name))).value as Manifest);
  await runImageCommand(['build', '-t', 'shop:v1', path.join(files, 'shop')], lab.cluster);
  lab.cluster.capability('time').pause();
  await deploy();
  await lab.advance(30);
}, TIMEOUT_MS);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

describe('the finished shop', { timeout: TIMEOUT_MS }, () => {
  it.each(['rollout', 'bad-release', 'drain', 'upgrade', 'node-loss', 'load'])('survives %s', async (scenario) => {
    expect(await rehearse(scenario)).toMatch(/^survived/);
  });

  it("takes no orders while the database's node is drained", async () => {
    expect(await rehearse('drain', 'http://shop.default/cgi-bin/orders')).toMatch(/^failed.*\bdb\b/);
  });

  it("answers the internet under its route's host", async () => {
    expect(await lab.run('http shop.example/cgi-bin/orders internet')).toContain('No orders yet');
    expect(await lab.run('http other.example internet')).toContain('not known');
  });

  it('keeps both Pods while a worker is away, and is not spread afterwards', async () => {
    expect(await maintainNode()).toEqual(['worker-1', 'worker-1']);
    expect(await rehearse('node-loss')).toMatch(/^failed.*ran only on worker-1/);
  });

  it.each([
    [{ exec: { command: ['wget', '-qO-', 'http://127.0.0.1:8080/healthz'] } }, true, ''],
    [{ exec: { command: ['pidof', 'httpd'] } }, false, 'was not restarted'],
    [{ tcpSocket: { port: 8080 } }, false, 'was not restarted'],
    [{ exec: { command: ['false'] }, periodSeconds: 40 }, false, 'although nothing in it hung'],
  ])('is frozen to judge the liveness probe %j', async (probe, passed, observed) => {
    await deploy('livenessProbe', probe);
    const { signal } = new AbortController();
    // As in the window, where the original's watches report no change while its copy is tried.
    const keptLists = new KeptLists({ now: () => 0 } as Clock, () => ({ version: 1, isWatching: () => true }));
    const round = { lists: new Map(), keptLists, memory: new Map() };
    const context = { cluster: lab.cluster, signal, traceFrom: 0, given: undefined, now: 0, ...round };
    const result = await runCheck({ hang: { namespace: 'default', deployment: 'shop', process: 'httpd' } }, context);
    expect(result).toMatchObject({ passed, observed: expect.stringContaining(observed) as string });
  });

  it.each([
    ['readinessProbe', 'bad-release', 'no readiness probe'],
    ['readinessProbe', 'rollout', 'no readiness probe'],
    ['lifecycle', 'rollout', 'no preStop hook'],
    ['PodDisruptionBudget', 'upgrade', 'No PodDisruptionBudget'],
    ['HorizontalPodAutoscaler', 'load', 'no autoscaler'],
  ])('without its %s fails %s', async (protection, scenario, cause) => {
    await deploy(protection);
    await lab.advance(30);
    expect(await rehearse(scenario)).toMatch(new RegExp(`^failed.*${cause}`));
  });
});
