// Each chapter brings its own copy of the shop, so a fix to one must reach the others.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { expect, it } from 'vitest';

/** By chapter number: the files that are meant to differ, and the variant that each belongs to. */
const VARIANTS = {
  '016': { Dockerfile: 'static page' },
  '048': { Dockerfile: 'static page' },
  '050': { 'page.sh': 'no orders', 'www/cgi-bin/index.cgi': 'banner' },
  '051': { 'page.sh': 'no orders', 'www/cgi-bin/index.cgi': 'prices', Dockerfile: 'prices' },
};

it('keeps the copies of the shop equal', () => {
  const originals = new Map();
  for (const entry of readdirSync('labs', { recursive: true })) {
    const file = `labs/${entry.replaceAll('\\', '/')}`;
    const [, chapter, name] = /^labs\/(\d+)-.*?\/shop\/(.+)/.exec(file) ?? [];
    if (!name || !statSync(file).isFile()) continue;
    const variant = `${name} ${VARIANTS[chapter]?.[name] ?? 'common'}`;
    if (!originals.has(variant)) originals.set(variant, file);
    const original = originals.get(variant);
    expect(readFileSync(file, 'utf8'), `${file} and ${original}`).toBe(readFileSync(original, 'utf8'));
  }
  expect([...originals.keys()]).toContain('start.sh common');
});
