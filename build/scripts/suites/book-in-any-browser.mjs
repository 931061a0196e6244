// The book's tests that run in both Chromium and Firefox.
import assert from 'node:assert/strict';
import { open } from './book-site.mjs';

/** @import { Tab } from './firefox-tab.mjs' */

const THEME_BUTTON = '[aria-label="Switch the theme"]';
const UNFOLD_ALL = '[role=banner] [type=checkbox]';

/** @param {string} selector */
const element = (selector) => `document.querySelector(${JSON.stringify(selector)})`;
/** @param {Tab} tab @param {string} selector */
const click = (tab, selector) => tab.evaluate(`${element(selector)}.click()`);
/** @param {Tab} tab @param {string} script */
const navigate = (tab, script) =>
  Promise.all([tab.waitForEvent('load'), tab.evaluate(`void setTimeout(() => ${script})`)]);
/** @param {Tab} tab @param {string} link */
const follow = (tab, link) => navigate(tab, `${element(link)}.click()`);
/** The page, its theme and Unfold all. @param {Tab} tab */
const stateOf = (tab) =>
  tab.evaluate(
    `[location.href.split('/').pop(), ${element('html')}.dataset.theme, ${element(UNFOLD_ALL)}.checked].join(' ')`,
  );

/** @type {Record<string, (tab: Tab) => Promise<void>>} */
export const BOOK_IN_ANY_BROWSER = {
  async 'the book keeps the plan, the theme and Unfold all from page to page'(tab) {
    await open(tab, 'plan-ship.html');
    await click(tab, THEME_BUTTON);
    await follow(tab, 'main a[href="two-halves.html"]');
    assert.equal(await stateOf(tab), 'two-halves.html dark false');
    await click(tab, UNFOLD_ALL);
    await follow(tab, 'a[rel=next]');
    assert.equal(await stateOf(tab), 'pods-and-debugging.html dark true');
    await click(tab, THEME_BUTTON);
    await navigate(tab, 'location.reload()');
    await follow(tab, 'a[rel=prev]');
    assert.equal(await stateOf(tab), 'two-halves.html light true');
  },
  async 'the architecture diagram is wide on a small laptop, and fits a phone'(tab) {
    for (const name of ['architecture.html', 'path-of-apply.html']) {
      await open(tab, name);
      for (const width of [360, 1024, 1280, 1366]) {
        await tab.setViewportSize({ width, height: 720 });
        const isWide = await tab.evaluate(`${element('.poster .wide.drawing')}.checkVisibility()`);
        const overflow = await tab.evaluate(`${element('html')}.scrollWidth - ${element('html')}.clientWidth`);
        assert.deepEqual({ name, width, isWide, overflow }, { name, width, isWide: width >= 1280, overflow: 0 });
      }
    }
  },
  async 'the book colours the YAML of its text, files and solutions'(tab) {
    await open(tab, 'manifests.html');
    /** @param {string} selector */
    const colourOf = (selector) => tab.evaluate(`getComputedStyle(${element(selector)}).color`);
    for (const place of ['.listing', '.file', '.exercise .command'])
      assert.notEqual(await colourOf(`${place} [data-yaml=key]`), await colourOf(`${place} code`));
  },
};
