#!/usr/bin/env node
// node build/scripts/pictures.mjs
//
// Takes the pictures in docs/pictures, and the README's, from the real window.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { readArguments } from './arguments.mjs';
import { bootstrap, ensureApp, ensureRuntime } from './bootstrap.mjs';
import { withDisplay } from './display.mjs';
import { root } from './paths.mjs';

/** @import { Page } from '@playwright/test' */

const target = path.join(root, 'docs/pictures');
/** For transitions to end. */
const SETTLE_MS = 800;

/** @param {Page} page */
async function takePictures(page) {
  const sentence = page.getByRole('region', { name: 'Replay' }).getByRole('status');
  /** @param {string | RegExp} name */
  const press = (name) => page.getByRole('button', { name, exact: true }).first().click();
  /** @param {string} line */
  const type = async (line) => {
    await page.locator('.xterm-helper-textarea').focus();
    await page.keyboard.type(`${line}\n`);
  };
  /** @param {string} name @param {string} [selector] */
  const save = async (name, selector = 'body') => {
    await page.mouse.move(0, 0);
    await page.waitForTimeout(SETTLE_MS);
    await page.locator(selector).screenshot({ path: path.join(target, `${name}.png`) });
  };
  /** @param {RegExp} wanted */
  const replayUntil = async (wanted) => {
    while (!wanted.test(await sentence.innerText())) {
      const before = await sentence.innerText();
      await press('Next hop');
      await sentence.filter({ hasNotText: before }).waitFor();
    }
  };

  await page.locator('.xterm-accessibility-tree', { hasText: /\$\s*$/ }).waitFor();
  await type('kubectl create deployment web --image=nginx:1.27 --replicas=2');
  await page.getByRole('button', { name: /wants 2, has 2$/ }).waitFor();
  await type('kubectl expose deployment web --port=80');
  await sentence.getByText(/^kubectl expose/).waitFor();
  await type('kubectl scale deployment web --replicas=3');
  await sentence.getByText(/^kubectl scale/).waitFor();
  await page.getByRole('button', { name: /wants 3, has 3$/ }).waitFor();
  await save('tour');
  await press('Replay');
  await press('Pause');
  await press('Details');

  await replayUntil(/^kube-proxy on/);
  await save('journey', '#stage-view');

  await press('Show live');
  await type(`kubectl patch deployment web -p '{"spec":{"minReadySeconds":20}}'; lab traffic start service/web`);
  await sentence.getByText(/last 60 requests/).waitFor();
  await type('clear; kubectl set image deployment/web nginx=nginx:1.28');
  await sentence.getByText(/[5-9] by nginx:1.28/).waitFor();
  await save('map', '#stage-view');
  await page.screenshot({ path: path.join(root, 'build/resources/readme/window.png') });
  await type('lab traffic stop');

  await type('clear; kubectl set image deployment/web nginx=nginx:1.277');
  await page.getByRole('tab', { name: 'Objects' }).click();
  await page.getByRole('button', { name: /^Pod web.*(ErrImagePull|ImagePullBackOff)/ }).waitFor();
  await page.getByRole('button', { name: /^Deployment web/ }).click();
  await page
    .getByRole('tab', { name: /^Why/ })
    .or(page.getByRole('button', { name: /^Why/ }))
    .first()
    .click();
  await page.getByText('Root cause').first().waitFor();
  await save('why');

  await page.keyboard.press('ControlOrMeta+Shift+H');
  await press(/^Pass the CKA$/);
  await press(/CKA mock exam/);
  await press('Start the exam');
  await page.locator('.xterm-accessibility-tree', { hasText: /#\s*$/ }).waitFor();
  await save('exam');
}

readArguments(import.meta.url);
await bootstrap({ withTools: true });
const { executable } = await ensureRuntime({ display: true });
await ensureApp();
const { _electron } = await import('@playwright/test');
const home = mkdtempSync(path.join(tmpdir(), 'orrery-pictures-'));
mkdirSync(target, { recursive: true });
await withDisplay(async (/** @type {Record<string, string>} */ env) => {
  const asRoot = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  const app = await _electron.launch({
    executablePath: executable,
    args: [root, '--open', 'playground', '--force-renderer-accessibility', ...asRoot],
    env: { ...env, HOME: home, SHELL: '/bin/bash', ORRERY_WARM_UP: 'off', ORRERY_DATA: path.join(home, 'data') },
  });
  try {
    const page = await app.firstWindow();
    page.setDefaultTimeout(120_000);
    await page.setViewportSize({ width: 1366, height: 768 });
    await takePictures(page);
  } finally {
    await app.close();
  }
});
rmSync(home, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
