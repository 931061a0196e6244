import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { siteSearch } from './site-search.ts';
import { siteOf } from './site.ts';

/** What only the app's window has. "A map" is left out, because it also tells of the app, and of YAML. */
const WINDOW_ONLY = [
  /\b[Tt]he map\b/,
  /\bPreview\b/,
  /\b(Components|Traffic|Resources|Storage)(<\/strong>)? overlay\b/,
  /\b([Ii]ts|[Ee]ither|A) switch (is|only|starts|appears)\b/,
  /\b(title bar|inspector|the Editor|Check now|Catch up|Reset (chapter|playground|step)|Objects view)\b/,
  /\b([Pp]ress|[Cc]lick|[Cc]hoose) <strong>/,
];

let site: ReturnType<typeof siteOf>;
beforeAll(() => {
  site = siteOf(path.join(import.meta.dirname, '../../../labs'), undefined);
}, 120_000);

const textsIn = (value: unknown): string[] => {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
};

test('no page sends its reader to something that only the window has', () => {
  const found = site.pages.flatMap((page) =>
    textsIn(page)
      .flatMap((text) => text.split(/(?<=[.?!])\s+/))
      .filter((sentence) => WINDOW_ONLY.some((pattern) => pattern.test(sentence)))
      .map((sentence) => `${page.link}: ${sentence}`),
  );
  expect(found, 'Mark it with :lab[…], or reword it').toEqual([]);
});

test.each([
  ['exam', 'plan-cka.html'],
  ['mock exam', 'plan-cks.html'],
  ['five steps of kubectl apply', 'architecture.html'],
])('a search for "%s" finds %s', (query, link) => {
  const hits = siteSearch(site.documents, site.namedPages)(query);
  expect(hits.slice(0, 3).map((hit) => hit.link)).toContain(link);
});

test('the search finds each situation by its title', () => {
  const search = siteSearch(site.documents, site.namedPages);
  const situations = site.pages.flatMap(({ content }) =>
    content.type === 'what-if' ? content.rounds.flatMap((round) => round.situations) : [],
  );
  const missed = situations.filter(({ id, title }) => !search(title).some(({ link }) => link === `what-if.html#${id}`));
  expect(situations).not.toEqual([]);
  expect(missed.map(({ title }) => title)).toEqual([]);
});
