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
const BEAT_MS = 2_600;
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
      'playground',
      '--force-renderer-accessibility',
      ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    ],
    env: { ...env, HOME: folder, SHELL: '/bin/bash', ORRERY_WARM_UP: 'off', ORRERY_DATA: path.join(folder, 'data') },
  });
  const page = await app.firstWindow();
  page.setDefaultTimeout(120_000);
  await frame(app, WIDTH, HEIGHT);
  await page.getByRole('heading', { level: 1 }).waitFor();
  // Nobody types before there is a prompt, and the start-up's own messages have ended.
  await page
    .locator('.xterm-accessibility-tree')
    .filter({ hasText: /\$\s*$/ })
    .waitFor();
  await page.locator('.xterm-helper-textarea').focus();
  await page.keyboard.type('k create deploy web --image=nginx:1.26 -r 3; k expose deploy web --port 80; clear\n');
  await page.waitForTimeout(8_000);
  await page.getByRole('button', { name: /^Deployment web.*wants 3, has 3$/ }).waitFor();
  /** Runs a command, and then goes through its beats. */
  async function show(command, waitMs) {
    await page.locator('.xterm-helper-textarea').focus();
    await page.keyboard.type(`${command}\n`, { delay: 35 });
    await page.waitForTimeout(waitMs);
    const replay = page.getByRole('region', { name: 'Replay' });
    await replay.getByRole('button', { name: 'Replay' }).click();
    await replay.getByRole('button', { name: 'Pause' }).click();
    const beats = Number(await page.getByRole('slider', { name: 'Beat' }).getAttribute('aria-valuemax'));
    await page.waitForTimeout(BEAT_MS);
    for (let beat = 1; beat < beats; beat++) {
      await replay.getByRole('button', { name: 'Next' }).click();
      await page.waitForTimeout(BEAT_MS);
    }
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
  const filmed = new Promise((resolve) => camera.once('exit', resolve));
  await page.waitForTimeout(1_500);
  const pod = await page
    .getByRole('button', { name: /^Pod web/ })
    .first()
    .getAttribute('aria-label');
  await show(`kubectl delete pod ${pod.split(/[ ,]/)[1]}`, 6_000);
  await page.getByRole('button', { name: 'Show live' }).click();
  await page.getByRole('button', { name: 'Traffic', exact: true }).click();
  await page.getByRole('switch', { name: 'Visitors' }).click();
  await page.locator('.xterm-helper-textarea').focus();
  await page.keyboard.type('kubectl set image deployment/web nginx=nginx:1.27\n', { delay: 70 });
  await page.waitForTimeout(12_000);
  camera.stdin.end('q');
  await filmed;

  await app.close();
  // Frames that are like the one before are left out: the film is as long as life, and small.
  await run('ffmpeg', [
    '-loglevel',
    'error',
    '-y',
    '-i',
    raw,
    '-vf',
    'mpdecimate=max=15,scale=1100:-1:flags=lanczos',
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
