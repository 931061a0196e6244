import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';

const LABEL_IN_NAME = 'label-content-name-mismatch';
/** axe takes all of a card's text for its label. A diagram's card is spoken with its kind, full name and state instead. */
const CARDS = '.view-item';

/**
 * What axe finds in a part of the page, one line for each element and rule.
 * @param ignore by default the terminal, whose markup is xterm.js's own
 */
export async function accessibilityProblems(page: Page, within?: string, ignore = '.xterm'): Promise<string[]> {
  const ofOtherRules = (await axeFor(page, within, ignore)).disableRules(LABEL_IN_NAME);
  const { violations } = await ofOtherRules.analyze();
  const ofLabels = (await axeFor(page, within, `${ignore}, ${CARDS}`)).withRules(LABEL_IN_NAME);
  violations.push(...(await ofLabels.analyze()).violations);
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
}

async function axeFor(page: Page, within: string | undefined, ignore: string): Promise<AxeBuilder> {
  // Loading axe again, and describing the elements that pass, would cost more than the check itself.
  const isLoaded = page.frames().length === 1 && (await page.evaluate(() => 'axe' in globalThis));
  const axe = new AxeBuilder({ page, ...(isLoaded ? { axeSource: ';' } : {}) })
    .options({ resultTypes: ['violations'] })
    // The other mode opens a second page, which Electron does not allow.
    .setLegacyMode()
    .exclude(ignore);
  return within ? axe.include(within) : axe;
}
