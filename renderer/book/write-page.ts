// Runs in Node.js, when the website is built.
import { render } from 'svelte/server';
import type { SiteMap, SitePage } from '../../app/contracts/lab/site.ts';
import { RECEIVE_CHOICES_SCRIPT } from './carry-choices.ts';
import { STORAGE_KEY } from './preferences.svelte.ts';
import Site from './Site.svelte';

/** It runs before the first paint, so that a dark page does not flash. */
const THEME_SCRIPT = `{
let theme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
try { theme = JSON.parse(localStorage.getItem('${STORAGE_KEY}')).theme ?? theme; } catch {}
document.documentElement.dataset.theme = theme;
}`;

/** The script is no module and the data stands in the page, because browsers fetch neither from a folder. */
export function writePage(map: SiteMap, page: SitePage): string {
  const { head, body } = render(Site, { props: { map, page } });
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<script>${RECEIVE_CHOICES_SCRIPT}
${THEME_SCRIPT}</script>
<link rel="icon" href="assets/icon.png">
<link rel="stylesheet" href="assets/style.css">
<script defer src="assets/book.js"></script>
${head}
</head>
<body>
<div id="site">${body}</div>
<script type="application/json" id="page-data">${JSON.stringify({ map, page }).replaceAll('<', '\\u003c')}</script>
</body>
</html>
`;
}
