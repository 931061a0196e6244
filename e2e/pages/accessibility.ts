import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';

/** A known limit: the spoken name of a map's item tells its state, and leaves out its caption. */
const UNMET_RULES = { 'label-content-name-mismatch': { enabled: false } };

/**
 * What axe finds in a part of the page, one line for each element and rule.
 * @param ignore by default the terminal, whose markup is xterm.js's own
 */
export async function accessibilityProblems(page: Page, within?: string, ignore = '.xterm'): Promise<string[]> {
  // Loading axe again, and describing the elements that pass, would cost more than the check itself.
  const isLoaded = page.frames().length === 1 && (await page.evaluate(() => 'axe' in globalThis));
  const axe = new AxeBuilder({ page, ...(isLoaded ? { axeSource: ';' } : {}) })
    .options({ resultTypes: ['violations'], rules: UNMET_RULES })
    // The other mode opens a second page, which Electron does not allow.
    .setLegacyMode()
    .exclude(ignore);
  if (within) axe.include(within);
  const { violations } = await axe.analyze();
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
}
