// Both views with 500 objects and 100 or 300 messages a second, alone and beside other things, and the map with 20 nodes
// and 1,000 Pods: frames a second, the longest one, and what a frame costs the window's main thread, in processor time.
//
// A cluster's events are recorded first, and then played to the window at a fixed rate.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from '@playwright/test';
import { SECONDS, watchFrames } from './frames.ts';
import { manyObjects, type Workload } from './many-objects.ts';
import { main, type Figures } from './measure.ts';
import { record, withoutPushes } from './replay.ts';
import { withApp, type OpenApp } from './window.ts';

interface Size extends Workload {
  readonly workers: number;
}

/** 504 objects, counting ReplicaSets and Pods. */
const BUSY: Size = { workers: 2, apps: 63, replicas: 3 };
const LARGE: Size = { workers: 19, apps: 50, replicas: 20 };
const CHURN =
  'while true; do kubectl delete --wait=false $(kubectl get pod -l app=app-0 -o name | shuf -n 3); sleep 1; done >/dev/null 2>&1 &';
const END_CHURN = 'kill $(jobs -p)';
const COUNT_READY_PODS = `orrery.request('cluster:snapshot')
  .then(({ value }) => value.pods.filter((pod) => pod.ready && pod.namespace === 'default').length)`;

const folder = mkdtempSync(path.join(tmpdir(), 'orrery-bench-objects-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

/** Opens a playground of that size, and records its events while Pods are deleted every second. */
async function fillPlayground({ app, window }: OpenApp, size: Size): Promise<void> {
  const { page, terminal } = window;
  const manifest = path.join(folder, 'objects.json');
  writeFileSync(manifest, manyObjects(size));
  const playground = { name: 'Bench', workers: size.workers, addons: ['dns'] };
  await page.evaluate(`orrery.request('playground:create', ${JSON.stringify(playground)})`);
  await terminal.type('lab open Bench');
  await window.isOpen(/^playground/);
  await window.isCalm();
  await terminal.isReady();
  await window.showAllComponents();
  await withoutPushes(app, async () => {
    await terminal.type(`kubectl create -f "${manifest}" >/dev/null`);
    await expect
      .poll(() => page.evaluate(COUNT_READY_PODS), { timeout: 600_000, intervals: [3_000] })
      .toBe(size.apps * size.replicas);
  });
  await terminal.type(CHURN);
  await record(app, SECONDS);
}

async function busyViews(open: OpenApp): Promise<Figures> {
  const { page, terminal } = open.window;
  await fillPlayground(open, BUSY);

  // The Objects view asks for its graph, so the cluster keeps changing while it is measured.
  await page.locator('#stage-tab-objects').click();
  await page.locator('.objects .view-item').first().waitFor();
  const objectsDrawn = await page.locator('.objects .view-item').count();
  const objects = await watchFrames(open);
  await terminal.type(END_CHURN);

  await page.locator('#stage-tab-architecture').click();
  await terminal.type('lab traffic start service/app-1');
  await terminal.shows('Visitors request');
  const traffic = page.getByRole('button', { name: 'Traffic', exact: true });
  if ((await traffic.getAttribute('aria-pressed')) === 'false') await traffic.click();
  const plain = await watchFrames(open);
  const flooded = await watchFrames(open, 300);
  await terminal.type('yes "$(seq -s " " 40)" | head -100000');
  const printing = await watchFrames(open);
  await page.locator('[data-item="kube-apiserver"]').click();
  const inspecting = await watchFrames(open);
  return {
    objectsDrawn,
    objectsFramesPerSecond: objects.perSecond,
    objectsLongestFrameMs: objects.longestMs,
    objectsFrameCostMs: objects.costMs,
    framesPerSecond: plain.perSecond,
    longestFrameMs: plain.longestMs,
    framesOver50Ms: plain.over50Ms,
    frameCostMs: plain.costMs,
    frameCost300Ms: flooded.costMs,
    frameCostPrintingMs: printing.costMs,
    frameCostInspectorMs: inspecting.costMs,
  };
}

async function largeMap(open: OpenApp): Promise<Figures> {
  await fillPlayground(open, LARGE);
  await open.window.terminal.type(END_CHURN);
  const { perSecond, longestMs, costMs } = await watchFrames(open);
  return { largeFramesPerSecond: perSecond, largeLongestFrameMs: longestMs, largeFrameCostMs: costMs };
}

main(async () => ({ ...(await withApp(busyViews)), ...(await withApp(largeMap)) }));
