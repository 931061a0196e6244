import { getPriority } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { buildTemplate, fullShape, type TemplateSpec } from '../../sim/assembly/cluster-templates.ts';
import { SimCluster } from '../../sim/assembly/sim-cluster.ts';
import type { Image } from '../../sim/durability/image.ts';
import { Timeline } from '../../sim/durability/timeline.ts';
import { TemplateProcess } from './template-process.ts';

const PROGRAM = ['--import', 'tsx', path.join(import.meta.dirname, 'build-templates.ts')];

const specWith = (workers: number): TemplateSpec => ({
  shape: fullShape({ workers, addons: ['kube-proxy', 'kindnet', 'dns'], cloud: false }),
  seed: 7,
  startAt: Date.UTC(2026, 0, 1),
});

async function collect(images: AsyncIterable<Image>): Promise<Image[]> {
  const all: Image[] = [];
  for await (const image of images) all.push(image);
  return all;
}

/** The first seconds of a cluster that starts from the template. */
async function traceFrom(template: Image, { shape }: TemplateSpec): Promise<string[]> {
  const timeline = new Timeline({ startAt: template.at });
  timeline.startFrom(template);
  const startAt = template.at + 60_000;
  const cluster = await SimCluster.create({ ...shape, seed: 1, speed: 1, paused: true, startAt, timeline });
  try {
    await cluster.clock.advance(15_000);
    return [...cluster.trace.since(0)].map(({ at, from, label }) => `${at} ${from} ${label}`);
  } finally {
    await cluster.close();
  }
}

it('builds templates from which a cluster runs as from those of this thread', async () => {
  const specs = [specWith(0), specWith(1)];
  // At a low priority, the other tests could starve it.
  const templates = await collect(new TemplateProcess(process.execPath, PROGRAM, getPriority()).build(specs));

  expect(templates.map(({ items }) => items.has('/registry/minions/worker-1'))).toEqual([false, true]);
  const trace = await traceFrom(templates[1]!, specs[1]!);
  expect(trace.length).toBeGreaterThan(100);
  expect(trace).toEqual(await traceFrom(await buildTemplate(specs[1]!), specs[1]!));
});

it('reports a process that fails or cannot start', async () => {
  const failing = new TemplateProcess(process.execPath, ['--eval', 'process.exit(3)']);
  await expect(collect(failing.build([specWith(0)]))).rejects.toThrow('exited with 3');

  const missing = new TemplateProcess(process.execPath + '-missing', []);
  await expect(collect(missing.build([specWith(0)]))).rejects.toThrow('ENOENT');
});

it('ends its process without an error when it is disposed, and starts no other', async () => {
  const endless = new TemplateProcess(process.execPath, ['--eval', 'setInterval(() => {}, 1000)']);
  const building = collect(endless.build([specWith(0)]));
  endless.dispose();

  expect(await building).toEqual([]);
  expect(await collect(endless.build([specWith(0)]))).toEqual([]);
});
