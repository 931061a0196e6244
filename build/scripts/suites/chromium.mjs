// A smoke test in the system's Chromium, which is much closer to that of the pinned Electron than the fallback's is.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { courseFigures } from '../dev/gallery-figures.mjs';
import { cache, root } from '../paths.mjs';
import { ensurePackages } from '../setup/system.mjs';
import { BOOK_IN_ANY_BROWSER } from './book-in-any-browser.mjs';
import { BOOK_TESTS } from './book-site.mjs';
import { connectHosts } from './chromium-bridge.mjs';
import { findFigureProblems } from './figure-text.mjs';
import { findTextProblems } from './gallery-text.mjs';

/** @import { Page } from '@playwright/test' */

const TIMEOUT_MS = 120_000;
/** Nothing listens there: the test answers its requests. */
const ORIGIN = 'http://localhost';

const findChromium = () =>
  process.env['PATH']
    ?.split(path.delimiter)
    .map((folder) => path.join(folder, 'chromium'))
    .find(existsSync);

/** Before any suite starts, because apt installs one thing at a time. Without Chromium, the tests count as skipped. */
export async function installChromium() {
  if (process.platform !== 'linux' || findChromium()) return;
  await ensurePackages({ '/usr/bin/chromium': 'chromium' }, 'The Chromium suite').catch((error) =>
    console.log(error.message),
  );
}

/** Serves built pages as the app does, with its content security policy. @param {Page} page @param {string} folder */
async function servePages(page, folder) {
  const { tsImport } = await import('tsx/esm/api');
  const pages = await tsImport('../../../app/main/window/pages.ts', import.meta.url);
  await page.route(`${ORIGIN}/**`, async (route) => {
    const url = route.request().url().replace(ORIGIN, pages.ORIGIN);
    /** @type {Response} */
    const response = await pages.answerPage(folder, { url, method: 'GET' });
    const body = Buffer.from(await response.arrayBuffer());
    await route.fulfill({ status: response.status, headers: Object.fromEntries(response.headers), body });
  });
}

/** @type {Promise<unknown> | undefined} */
let galleryBuilt;

/** @returns {Promise<string>} its folder */
async function buildGallery() {
  const { build } = await import('vite');
  const outDir = path.join(cache, 'gallery');
  await (galleryBuilt ??= build({
    configFile: path.join(root, 'renderer/vite.config.ts'),
    logLevel: 'warn',
    build: { outDir, sourcemap: false, rolldownOptions: { input: path.join(root, 'renderer/gallery/index.html') } },
  }));
  return outDir;
}

/** @param {Page} page @param {string} name */
const savePicture = (page, name) => page.screenshot({ path: path.join(cache, `chromium-${name}.png`) });

/** @type {Record<string, (page: Page, node: string) => Promise<void>>} */
const TESTS = {
  async 'the gallery draws every scene legibly, in four sizes and with every overlay'(page) {
    const outDir = await buildGallery();
    await servePages(page, outDir);
    // A theme changes only colours, so each size is measured in one.
    for (const [size, theme] of Object.entries({ narrow: 'light', small: 'dark', laptop: 'light', desktop: 'dark' })) {
      await page.goto(`${ORIGIN}/gallery/index.html?theme=${theme}&size=${size}`);
      await page.locator(`[data-theme="${theme}"] figure`).first().waitFor();
      assert.deepEqual(await page.evaluate(findTextProblems), []);
      for (const overlay of await page.getByRole('checkbox').all()) await overlay.check();
      assert.deepEqual(await page.evaluate(findTextProblems), []);
    }
    await savePicture(page, 'gallery');
    await page.close();
  },
  async 'every state of every figure is legible, and keeps its height'(page) {
    await servePages(page, await buildGallery());
    const json = await courseFigures();
    await page.route(`${ORIGIN}/gallery/figures.json`, (route) => route.fulfill({ json }));
    for (const [width, theme] of Object.entries({ 320: 'light', 360: 'dark', 408: 'light', 900: 'light' })) {
      await page.goto(`${ORIGIN}/gallery/index.html?figures&theme=${theme}&width=${width}`);
      await page.locator(`[data-theme="${theme}"] figure`).first().waitFor();
      assert.deepEqual(await page.evaluate(findFigureProblems), []);
    }
    await page.close();
  },
  ...BOOK_TESTS,
  ...BOOK_IN_ANY_BROWSER,
  async 'Home opens the first chapter, whose first step ticks'(page, node) {
    const data = mkdtempSync(path.join(tmpdir(), 'orrery-chromium-'));
    const stopHosts = await connectHosts(page, node, data);
    try {
      await servePages(page, path.join(root, 'out/renderer'));
      await page.goto(`${ORIGIN}/index.html`);
      await page.getByRole('button', { name: 'Start learning' }).click();
      await page.locator('main[data-live="first-app"] .xterm-rows', { hasText: /\$\s*$/ }).waitFor();
      await page
        .locator('.xterm-helper-textarea')
        .pressSequentially('kubectl create deployment hello --image=nginx:1.27\n');
      await page.locator('#step-deploy.done').waitFor();
      await page.locator('#stage-view', { hasText: 'nginx:1.27' }).waitFor();
      await savePicture(page, 'chapter');
    } finally {
      await page.close();
      await stopHosts();
      rmSync(data, { recursive: true, force: true, maxRetries: 5 });
    }
  },
};

/**
 * @param {string} node runs the hosts
 * @param {string} only a part of the wanted tests' names
 * @returns {Promise<import('./report.mjs').Result>}
 */
export async function chromiumSmoke(node, only = '') {
  const names = Object.keys(TESTS).filter((name) => name.includes(only));
  const executablePath = findChromium();
  if (!executablePath)
    return { passed: 0, failed: 0, skipped: names.map((name) => `${name} (needs chromium on PATH)`) };
  const { chromium } = await import('@playwright/test');
  const browser = await chromium.launch({
    executablePath,
    args: ['--disable-gpu', '--disable-quic'],
  });
  /** @type {string[]} */
  const failures = [];
  try {
    for (const [name, test] of Object.entries(TESTS).filter(([name]) => names.includes(name))) {
      const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
      page.setDefaultTimeout(TIMEOUT_MS);
      /** @type {string[]} */
      const errors = [];
      page.on('pageerror', (error) => errors.push(error.message));
      page.on('console', (message) => {
        if (message.type() === 'error' && !message.location().url.endsWith('/favicon.ico')) errors.push(message.text());
      });
      await test(page, node)
        .then(() => assert.equal(errors.length, 0, 'The page reported errors.'))
        .catch((error) => failures.push([`${name}: ${error.message}`, ...errors].join('\n')));
    }
  } finally {
    await browser.close();
  }
  return { passed: names.length - failures.length, failed: failures.length, output: failures.join('\n') };
}
