#!/usr/bin/env node
// `node build/scripts/film.mjs`: takes the README's film from the real app. Needs ffmpeg on PATH.
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { bootstrap, ensureApp, ensureRuntime } from './bootstrap.mjs';
import { withDisplay } from './display.mjs';
import { root } from './paths.mjs';
import { run } from './run.mjs';

const FRAMES_A_SECOND = 15;
const [WIDTH, HEIGHT] = [1366, 768];
const BEAT_MS = 2_000;
/** The chapter's steps, each with its component and the command that confirms its work. */
const SWITCHES = [
  ['controllers', 'kube-controller-manager', 'kubectl get pods -o wide'],
  ['scheduler', 'kube-scheduler', 'kubectl get pods -o wide'],
  ['runtime', 'container runtime', 'kubectl get pods -o wide'],
  ['kubelet', 'kubelet', 'kubectl get pods -o wide'],
  ['proxy', 'kube-proxy', 'lab http hello.default'],
  ['cloud', 'cloud-controller-manager', 'kubectl get services'],
];
const target = path.join(root, 'build/resources/readme');

/** The window in the corner of the screen, its content as large as said: what the camera looks at. */
const frame = (app, width, height) =>
  app.evaluate(({ BrowserWindow }, bounds) => BrowserWindow.getAllWindows()[0].setContentBounds(bounds), {
    x: 0,
    y: 0,
    width,
    height,
  });

await bootstrap({ withTools: true });
const { executable } = await ensureRuntime({ display: true });
await ensureApp();
const { _electron } = await import('@playwright/test');
const folder = mkdtempSync(path.join(tmpdir(), 'orrery-film-'));
await withDisplay(async (env) => {
  const app = await _electron.launch({
    executablePath: executable,
    args: [
      root,
      '--open',
      'switch-it-on',
      '--force-renderer-accessibility',
      ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    ],
    env: { ...env, HOME: folder, SHELL: '/bin/bash', ORRERY_WARM_UP: 'off', ORRERY_DATA: path.join(folder, 'data') },
  });
  const page = await app.firstWindow();
  page.setDefaultTimeout(60_000);
  await frame(app, WIDTH, HEIGHT);
  await page.getByRole('heading', { level: 1 }).waitFor();
  // Nobody types before there is a prompt, and the start-up's own messages have ended.
  await page
    .locator('.xterm-accessibility-tree')
    .filter({ hasText: /\$\s*$/ })
    .waitFor();
  await page.getByRole('status', { name: 'State of the cluster' }).getByText('0 of 8').waitFor();
  async function type(command) {
    await page.locator('.xterm-helper-textarea').focus();
    await page.keyboard.type(`${command}\n`, { delay: 35 });
    await page.waitForTimeout(BEAT_MS);
    await page.locator('.xterm-accessibility-tree', { hasText: /\$\s*$/ }).waitFor();
  }
  /** Presses a component's switch, and waits until the map has told its work. */
  async function start(component) {
    await page.locator(`.map-switch[aria-label^="Start ${component}"]`).first().click();
    await page.mouse.move(WIDTH - 40, HEIGHT - 40);
    await page.waitForTimeout(BEAT_MS / 2);
    await page.keyboard.press('Enter');
    await page.getByText('Slowed down').waitFor();
    await page.getByText('Slowed down').waitFor({ state: 'hidden' });
  }
  async function arriveAt(step) {
    const card = page.locator(`#step-${step}[aria-current]`);
    await card.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    await card.getByText('Your turn').click();
  }
  const raw = path.join(folder, 'film.mkv');
  const camera = spawn(
    'ffmpeg',
    [
      '-loglevel',
      'error',
      '-y',
      '-f',
      'x11grab',
      '-framerate',
      String(FRAMES_A_SECOND),
      '-video_size',
      `${WIDTH}x${HEIGHT}`,
      '-draw_mouse',
      '0',
      '-i',
      env.DISPLAY,
      '-c:v',
      'libx264rgb',
      '-preset',
      'ultrafast',
      '-qp',
      '0',
      raw,
    ],
    { stdio: ['pipe', 'inherit', 'inherit'] },
  );
  // A take that fails must not leave the camera running.
  process.once('exit', () => camera.kill('SIGKILL'));
  const filmed = new Promise((resolve) => camera.once('exit', resolve));
  await page.waitForTimeout(1_500);
  await arriveAt('api');
  await start('etcd');
  await start('kube-apiserver');
  await type('kubectl get nodes');
  await arriveAt('apply');
  await type('kubectl apply -f app.yaml');
  await type('kubectl get deployments');
  for (const [step, component, check] of SWITCHES) {
    await arriveAt(step);
    await start(component);
    await type(check);
  }
  await arriveAt('stop');
  await page.waitForTimeout(2 * BEAT_MS);
  await type('lab component stop control-plane');
  await type('kubectl get pods');
  await page.waitForTimeout(4 * BEAT_MS);
  camera.stdin.end('q');
  await filmed;

  await app.close();
  // It plays twice as fast, and frames that are like the one before are left out.
  await run('ffmpeg', [
    '-loglevel',
    'error',
    '-y',
    '-i',
    raw,
    '-vf',
    'setpts=PTS/2,fps=10,mpdecimate=max=15,scale=1100:-1:flags=lanczos',
    '-fps_mode',
    'vfr',
    '-c:v',
    'libwebp_anim',
    '-lossless',
    '0',
    '-q:v',
    '70',
    '-compression_level',
    '6',
    '-loop',
    '0',
    path.join(target, 'film.webp'),
  ]);
});
rmSync(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
