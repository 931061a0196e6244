#!/usr/bin/env node
// node build/scripts/record/adopt.mjs FOLDER
//
// Copies the API's recordings from FOLDER into e2e/conformance/recordings, without descriptions and tokens.
// A part that FOLDER lacks, such as the audit logs, stays as it is.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { readArguments } from '../arguments.mjs';
import { fail } from '../fail.mjs';
import { committedRecordings } from '../paths.mjs';
import { factsOnly } from './facts-only.mjs';

/** What the tests and the generators read. */
const PARTS = [
  'audit',
  'bootstrap',
  'defaults',
  'discovery',
  'openapi',
  'protobuf-fields.json',
  'status-errors.json',
  'tables.json',
  'watch.jsonl',
];

/** @param {string | undefined} folder */
function adopt(folder) {
  if (!folder || !existsSync(path.join(folder, 'kubernetes'))) throw new Error('Name the folder of a recording.');
  const [from, to] = [path.join(folder, 'kubernetes'), path.join(committedRecordings, 'kubernetes')];
  const files = readdirSync(from, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(path.sep, '/'))
    .filter((name) => /\.jsonl?$/.test(name) && PARTS.includes(name.split('/')[0] ?? ''))
    .map((name) => ({ name, text: factsOnly(name, readFileSync(path.join(from, name), 'utf8')) }));
  for (const part of PARTS.filter((name) => existsSync(path.join(from, name))))
    rmSync(path.join(to, part), { recursive: true, force: true });
  for (const { name, text } of files) {
    mkdirSync(path.dirname(path.join(to, name)), { recursive: true });
    writeFileSync(path.join(to, name), text);
  }
  console.log(`Wrote ${files.length} files.`);
}

try {
  adopt(readArguments(import.meta.url, { most: 1 }).positionals[0]);
} catch (error) {
  fail(/** @type {Error} */ (error));
}
