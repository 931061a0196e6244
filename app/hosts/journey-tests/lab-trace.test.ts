import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { runLabCommand, standaloneContext } from '../../lab-server/lab-command.ts';
import type { LabContext } from '../../lab-server/command.ts';
import { SimProvider } from '../../sim/provider/sim-provider.ts';

const { signal } = new AbortController();
let folder: string;
let cluster: SimProvider;
let context: LabContext;

async function open(): Promise<void> {
  const kubeconfigPath = path.join(folder, 'kubeconfig');
  cluster = new SimProvider({ kubeconfigPath, dataFolder: folder, workers: 1, seed: 1, clock: new RealClock() });
  context = standaloneContext(cluster);
  await cluster.start({ report() {} }, signal);
}

async function close(): Promise<void> {
  context.explanations.dispose();
  await cluster[Symbol.asyncDispose]();
}

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-journeys-'));
  return open();
});

afterEach(async () => {
  await close();
  rmSync(folder, { recursive: true });
});

const lab = async (line: string): Promise<string> => (await runLabCommand(line.split(' '), context)).output;

async function createPod(name: string): Promise<void> {
  await cluster.client.raw('POST', '/api/v1/namespaces/default/pods', {
    headers: { 'user-agent': 'kubectl/v1.35.2', 'kubectl-session': name, 'kubectl-command': 'kubectl apply' },
    body: { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers: [{ name, image: 'nginx:1.27' }] } },
  });
}

it('prints a journey that restarts, rewinds and resets with its cluster', async () => {
  expect(await lab('trace')).toContain('no command has changed this cluster yet');
  expect(await lab('trace --yaml')).toContain('usage: lab trace [--json]');
  await lab('component stop kube-scheduler');
  await createPod('web');
  const object = { kind: 'Pod', namespace: 'default', name: 'web' };
  const json = await lab('trace --json');
  expect(JSON.parse(json)).toEqual({
    command: 'kubectl apply',
    hops: [
      { component: 'kubectl', summary: 'kubectl sent Pod web to the API server.', object },
      { component: 'kube-apiserver', summary: 'The API server authorized the request and validated Pod web.', object },
      { component: 'etcd', summary: 'etcd stored Pod web.', object },
      { component: 'kube-scheduler', summary: 'Waiting for kube-scheduler, which is stopped.', object },
    ],
    beats: [
      { summary: 'You created Pod web.' },
      { summary: 'kube-scheduler is stopped, so nothing can find a node for Pod web.' },
    ],
  });

  await close();
  await open();
  expect(await lab('trace --json')).toBe(json);
  expect(context.explanations.journeys.commandFor(object)?.command).toBe('kubectl apply');

  await lab('snapshot save before');
  await createPod('second');
  await lab('back before');
  expect(await lab('trace --json')).toBe(json);
  await lab('back undo');
  expect(await lab('trace')).toContain('etcd stored Pod second.');

  await cluster.reset(signal);
  expect(context.explanations.journeys.list()).toEqual([]);
});

it('tells the evictions from a lost node after going back, as Reset step does', async () => {
  for (const name of ['one', 'two']) await createPod(name);
  const untilTainted = ['clock skip 10', 'component stop kubelet/worker-1', 'clock skip 70'];
  for (const line of [...untilTainted, 'snapshot save tainted', 'back tainted', 'clock skip 330']) await lab(line);
  const { journeys } = context.explanations;
  const { beats } = journeys.get(journeys.list()[0]?.id)!;
  expect(beats.map(({ summary }) => summary).join('\n')).toMatch(/evicts Pod one.*evicts Pod two/s);
});
