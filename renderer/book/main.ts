// Brings a written page of the website to life.
import '../styles/tokens.css';
import '../styles/base.css';
import '../styles/overlays.css';
import './site.css';
import { flushSync, hydrate } from 'svelte';
import type { SiteMap, SitePage } from '../../app/contracts/lab/site.ts';
import { leaveKeysToInputMethod } from '../ui/composition.ts';
import { showPassage } from '../ui/find/passage.ts';
import { carryChoices } from './carry-choices.ts';
import { keepNames } from './keep-names.ts';
import { preferences } from './preferences.svelte.ts';
import Site from './Site.svelte';

function showLinkedPassage(): void {
  const sentence = new URLSearchParams(location.search).get('at') ?? undefined;
  showPassage(document.querySelector('main')!, { anchor: location.hash.slice(1), sentence });
}

/** For browsers whose print styles cannot unfold anything. */
function unfoldForPrint(): void {
  const folded = [...document.querySelectorAll<HTMLDetailsElement>('.fold:not([open])')];
  for (const fold of folded) fold.open = true;
  addEventListener('afterprint', () => folded.forEach((fold) => (fold.open = false)), { once: true });
}

const props = JSON.parse(document.querySelector('#page-data')!.textContent) as { map: SiteMap; page: SitePage };
leaveKeysToInputMethod(window);
hydrate(Site, { target: document.querySelector('#site')!, props });
// Only now, because the page was written without them.
preferences.load();
flushSync();
keepNames(document.body);
addEventListener('beforeprint', unfoldForPrint);
for (const type of ['click', 'auxclick', 'contextmenu']) addEventListener(type, carryChoices);

// After Back or a reload, the browser returns to where the reader was.
const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
if (visit?.type === 'navigate') addEventListener('load', () => void document.fonts.ready.then(showLinkedPassage));
