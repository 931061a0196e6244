/// <reference lib="dom" />
// Opens the book's website from its folder, as a reader would.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { cache, root } from '../paths.mjs';

/** @import { Page } from '@playwright/test' */

const FOLDER = path.join(cache, 'book');
const MAX_FIRST_LOAD = 500_000;
const PHONE = { width: 360, height: 740 };
const CHAPTER = 'change-the-shop.html';
/** It stands in a folded explanation of that chapter. */
const FIGURE = '#figure-shutdown-race figure';

/** @type {Promise<string[]> | undefined} */
let written;

/** @returns {Promise<string[]>} the pages' file names */
function build() {
  if (!written) rmSync(FOLDER, { recursive: true, force: true });
  return (written ??= import('../bundle/book.mjs').then(({ writeBook }) => writeBook(FOLDER)));
}

/** @param {import('./firefox-tab.mjs').Tab} page @param {string} name */
export async function open(page, name) {
  await build();
  await page.goto(pathToFileURL(path.join(FOLDER, name)).href);
}

/** It runs in the page. */
async function inspect() {
  for (const fold of Array.from(document.querySelectorAll('details'))) fold.open = true;
  await document.fonts.ready;
  return {
    width: document.documentElement.scrollWidth,
    ids: Array.from(document.querySelectorAll('[id]'), ({ id }) => id),
    links: Array.from(document.links, ({ href }) => href).filter((href) => !href.startsWith('https://')),
  };
}

/** @param {Page} page @returns {Promise<string[]>} */
async function axeProblems(page) {
  await page.addScriptTag({ path: path.join(root, 'node_modules/axe-core/axe.min.js') });
  /** @type {{ id: string, nodes: { html: string }[] }[]} */
  const violations = await page.evaluate('axe.run({ preload: false }).then(({ violations }) => violations)');
  return violations.map(({ id, nodes }) => `${path.basename(page.url())}: ${id}: ${nodes[0]?.html}`);
}

/** @type {Record<string, (page: Page) => Promise<void>>} */
export const BOOK_TESTS = {
  async 'every page of the book fits a phone, is light, stays in its folder and has no broken link'(page) {
    await page.setViewportSize(PHONE);
    /** @type {Set<string>} */
    const requested = new Set();
    page.on('request', (request) => requested.add(request.url()));
    const problems = [];
    const places = new Set();
    const links = new Set();
    for (const name of await build()) {
      requested.clear();
      await open(page, name);
      const found = await page.evaluate(inspect);
      assert.deepEqual(
        [...requested].filter((url) => !url.startsWith(pathToFileURL(FOLDER).href)),
        [],
      );
      const bytes = [...requested].reduce((sum, url) => sum + gzipSync(readFileSync(fileURLToPath(url))).length, 0);
      // The index also has a picture of the app.
      if (bytes > MAX_FIRST_LOAD && name !== 'index.html') problems.push(`${name} loads ${bytes} bytes`);
      if (found.width > PHONE.width) problems.push(`${name} is ${found.width} px wide`);
      for (const id of found.ids) {
        if (places.has(`${page.url()}#${id}`)) problems.push(`${name} has the id ${id} twice`);
        places.add(`${page.url()}#${id}`);
      }
      for (const link of found.links) links.add(link);
    }
    const broken = [...links].filter((link) => !(link.includes('#') ? places.has(link) : existsSync(new URL(link))));
    assert.deepEqual([...problems, ...broken], []);
    await page.close();
  },
  async 'the book is searched, read in the order of a plan and printed, with the keyboard'(page) {
    await open(page, 'plan-ship.html');
    await page.locator('main a[href="two-halves.html"]').press('Enter');
    await page.waitForURL('**/two-halves.html');
    await page.keyboard.press('ArrowRight');
    await page.waitForURL('**/pods-and-debugging.html');

    await page.keyboard.press('/');
    await page.keyboard.type('why does a rollout lose requests');
    await page.locator('dialog a').first().waitFor();
    await page.keyboard.press('Enter');
    await page.locator(':focus > figure').waitFor();
    const top = (await page.locator(FIGURE).boundingBox())?.y ?? -1;
    assert.ok(top > 0 && top < 200, `The figure is at ${top} px.`);
    const before = await page.locator(FIGURE).innerText();
    await page.keyboard.press('Tab');
    await page.keyboard.press('ArrowRight');
    assert.notEqual(await page.locator(FIGURE).innerText(), before);

    await page.getByRole('checkbox', { name: 'Unfold all' }).press('Space');
    await open(page, 'probes.html');
    await page.locator('.exercise details .command').first().waitFor();
    await page.getByRole('checkbox', { name: 'Unfold all' }).press('Space');
    await open(page, CHAPTER);
    const isDrawn = () => page.locator(FIGURE).evaluate((figure) => figure.checkVisibility());
    assert.equal(await isDrawn(), false);
    await page.emulateMedia({ media: 'print' });
    assert.equal(await isDrawn(), true);
    assert.equal(await page.getByRole('navigation').count(), 0);
    await page.close();
  },
  async 'the search finds a plan, What if and the glossary by name'(page) {
    await open(page, 'index.html');
    await page.keyboard.press('/');
    for (const [query, link] of Object.entries({ CKA: 'plan-cka', 'what if': 'what-if', glossary: 'glossary' })) {
      await page.getByRole('textbox', { name: 'Search the book' }).fill(query);
      await page.locator(`dialog a:first-of-type[href="${link}.html"]`).waitFor();
    }
    await page.close();
  },
  async 'the large diagram can be closed on a phone, also after scrolling sideways'(page) {
    await page.setViewportSize(PHONE);
    await open(page, 'architecture.html');
    await page.getByRole('button', { name: 'Open large' }).click();
    for (const left of [0, 1000]) {
      await page.getByRole('dialog').evaluate((sheet, to) => sheet.scrollTo(to, 0), left);
      const box = await page.getByRole('button', { name: 'Close', exact: true }).boundingBox();
      assert.ok(box && box.x >= 0 && box.x + box.width <= PHONE.width, `Close is at ${box?.x} px.`);
    }
    await page.close();
  },
  async 'a chapter says that it ends the chosen plan, or is not in it'(page) {
    const turning = page.getByRole('navigation', { name: 'Previous and next chapter' });
    await open(page, 'plan-ship.html');
    await page.locator('main a[href$=".html"]').last().click();
    await turning.getByText('This is the last chapter of the plan “Ship my app”.').waitFor();
    await open(page, 'kubeadm.html');
    await turning.getByText('This chapter is not in the plan “Ship my app”').waitFor();
    await page.getByRole('combobox', { name: 'Reading order' }).selectOption('');
    await turning.locator('p').waitFor({ state: 'detached' });
    await page.close();
  },
  async 'the five questions print on the two sides of one sheet'(page) {
    await open(page, 'troubleshooting.html');
    for (const format of ['A4', 'Letter']) {
      const pdf = await page.pdf({ format, landscape: true });
      assert.equal(pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length, 2, format);
    }
    await page.close();
  },
  async 'the five questions lead to an entry, to their second side and to the search'(page) {
    await open(page, 'troubleshooting.html');
    await page.getByRole('link', { name: 'search the reference' }).press('Enter');
    await page.getByRole('dialog', { name: 'Search' }).press('Escape');
    await page.getByRole('link', { name: "the cluster's side" }).press('Enter');
    await page.locator('h2:focus', { hasText: 'For the cluster' }).waitFor();
    await page.getByRole('link', { name: 'OOMKilled' }).press('Enter');
    await page.locator('h2:target', { hasText: 'OOMKilled' }).waitFor();
    await page.close();
  },
  async 'each kind of page of the book passes axe, light on a laptop and dark on a phone'(page) {
    const problems = [];
    for (const colorScheme of /** @type {const} */ (['light', 'dark'])) {
      await page.emulateMedia({ colorScheme });
      if (colorScheme === 'dark') await page.setViewportSize(PHONE);
      for (const name of [
        'index.html',
        CHAPTER,
        'plan-cka.html',
        'reference-primers.html',
        'glossary.html',
        'troubleshooting.html',
      ]) {
        await open(page, name);
        assert.equal(await page.locator('html').getAttribute('data-theme'), colorScheme);
        await page.evaluate(inspect);
        problems.push(...(await axeProblems(page)));
      }
    }
    assert.deepEqual(problems, []);
    await page.close();
  },
  async 'without JavaScript, the book has its contents, its text and its figures'(scripted) {
    const page = await scripted.context().browser()?.newPage({ javaScriptEnabled: false, viewport: PHONE });
    assert.ok(page);
    await open(page, 'index.html');
    await page.getByRole('button', { name: 'Contents' }).press('Enter');
    await page.locator(`nav a[href="${CHAPTER}"]`).press('Enter');
    await page.locator(`details:has(${FIGURE}) summary`).press('Enter');
    assert.match(await page.locator(FIGURE).innerText(), /requests are refused/);
    assert.match(await page.locator('article').innerText(), /orrery --open change-the-shop[^]*SIGTERM/);
    await page.close();
  },
};
