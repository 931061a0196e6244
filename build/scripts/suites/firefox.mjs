// The book in Debian's Firefox, which gives each local file a storage of its own.
import { existsSync } from 'node:fs';
import { ensurePackages } from '../setup/system.mjs';
import { BOOK_IN_ANY_BROWSER } from './book-in-any-browser.mjs';
import { withFirefox } from './firefox-tab.mjs';

const FIREFOX = '/usr/bin/firefox-esr';

/** Before any suite starts, because apt installs one thing at a time. Without Firefox, the tests count as skipped. */
export async function installFirefox() {
  if (process.platform !== 'linux') return;
  await ensurePackages({ [FIREFOX]: 'firefox-esr' }, 'The Firefox suite').catch((error) => console.log(error.message));
}

/** @returns {Promise<import('./report.mjs').Result>} */
export async function bookInFirefox() {
  const tests = Object.entries(BOOK_IN_ANY_BROWSER);
  // Ubuntu has no ESR, but GitHub's runners have Firefox.
  const executable = [FIREFOX, ...(process.env['CI'] ? ['/usr/bin/firefox'] : [])].find(existsSync);
  if (!executable) return { passed: 0, failed: 0, skipped: tests.map(([name]) => `${name} (needs firefox-esr)`) };
  /** @type {string[]} */
  const failures = [];
  await withFirefox(executable, async (tab, errors) => {
    for (const [name, test] of tests) {
      await test(tab).catch((error) => errors.push(error.message));
      if (errors.length > 0) failures.push(`${name}: ${errors.splice(0).join('\n')}`);
    }
  });
  return { passed: tests.length - failures.length, failed: failures.length, output: failures.join('\n') };
}
