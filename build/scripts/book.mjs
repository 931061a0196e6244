#!/usr/bin/env node
// npm run book [-- --out DIR]
//
// Writes the course as a website: index.html, CHAPTER-ID.html, the plans, the reference and the glossary.
// The pages work from a folder, without a network. If ORRERY_HOMEPAGE is set, they link to it for the app.
// --out DIR  default: dist/book. Files of the same names are replaced, and no others are touched.
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { readArguments } from './arguments.mjs';
import { checkBundler, ensureGenerated, ensurePackages } from './bootstrap.mjs';
import { fail } from './fail.mjs';
import { root } from './paths.mjs';

const { values } = readArguments(import.meta.url, { options: { out: { type: 'string' } } });

/** @param {{ out?: string, help?: boolean }} options */
async function main({ out }) {
  if (out === '') throw new Error('--out takes the name of a folder.');
  const folder = out ? path.resolve(process.env['INIT_CWD'] ?? '', out) : path.join(root, 'dist/book');
  await ensurePackages();
  checkBundler();
  await ensureGenerated();
  const { writeBook } = await import('./bundle/book.mjs');
  const pages = await writeBook(folder);
  console.log(`Wrote ${pages.length} pages. Open ${pathToFileURL(path.join(folder, 'index.html'))}`);
}

await main(values).catch(fail);
