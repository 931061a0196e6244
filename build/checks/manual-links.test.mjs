// The manual's links, and the length of its guide.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { expect, test } from 'vitest';

/** @import { Nodes } from 'mdast' */

const ROOT = path.join(import.meta.dirname, '../..');
const MAX_GUIDE_WORDS = 10_000;
const MAX_MANUAL_WORDS = 52_500;

/** @param {string} page relative to the repository @returns {string} */
const read = (page) => readFileSync(path.join(ROOT, page), 'utf8');

/** @param {Nodes} node @returns {Nodes[]} */
const withDescendants = (node) => [node, ...('children' in node ? node.children.flatMap(withDescendants) : [])];

/** The anchor that GitHub gives a heading. @param {Nodes} heading @returns {string} */
const anchorOf = (heading) =>
  withDescendants(heading)
    .map((node) => ('value' in node ? node.value : ''))
    .join('')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

/** @param {string} markdown @returns {{ anchors: string[], links: string[] }} */
function outlineOf(markdown) {
  const nodes = withDescendants(fromMarkdown(markdown));
  return {
    anchors: nodes.filter(({ type }) => type === 'heading').map(anchorOf),
    links: nodes.flatMap((node) => ('url' in node && !/^[a-z]+:/.test(node.url) ? [node.url] : [])),
  };
}

const docs = readdirSync(path.join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.md'))
  .map((file) => `docs/${file.replaceAll(path.sep, '/')}`);
const outlines = new Map(
  ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'labs/README.md', ...docs].map((page) => [
    page,
    outlineOf(read(page)),
  ]),
);

/** @param {string} page @param {string} link @returns {boolean} */
function leadsSomewhere(page, link) {
  const [file, anchor] = link.split('#');
  const target = file ? path.posix.join(path.posix.dirname(page), file) : page;
  if (anchor === undefined) return existsSync(path.join(ROOT, target));
  return outlines.get(target)?.anchors.includes(anchor) ?? false;
}

test('a missing file and a missing anchor count as broken', () => {
  const { links } = outlineOf('[a](tour.md#go-back) [b](tour.md#nowhere) [c](#nowhere) ![d](nowhere.png) `[e](f)`');
  expect(links.map((link) => leadsSomewhere('docs/install.md', link))).toEqual([true, false, false, false]);
});

test('every link leads to a file, and to a heading in it', () => {
  const broken = [...outlines].flatMap(([page, { links }]) =>
    links.filter((link) => !leadsSomewhere(page, link)).map((link) => `${page}: ${link}`),
  );
  expect(broken).toEqual([]);
});

test('the README lists every page', () => {
  expect(docs.filter((page) => !outlines.get('README.md')?.links.includes(page))).toEqual([]);
});

test('the guide stays short', () => {
  const guide = docs.filter((page) => path.posix.dirname(page) === 'docs');
  const words = guide.flatMap((page) => read(page).trim().split(/\s+/));
  expect(words.length, 'Move details to docs/reference').toBeLessThanOrEqual(MAX_GUIDE_WORDS);
});

test('the whole manual stays short', () => {
  const words = docs.flatMap((page) => read(page).trim().split(/\s+/));
  expect(words.length, 'Cut what repeats the screen, a test or another page').toBeLessThan(MAX_MANUAL_WORDS);
});
