#!/usr/bin/env node
// npm run tables [-- FOLDER]
//
// Writes the tables in app/sim/resources from the recording in FOLDER, and from Kubernetes' Go modules in FOLDER/source.
// docs/contributing/new-kubernetes.md says how to get both. Without FOLDER, it reads the repository's recording.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { readArguments } from '../arguments.mjs';
import { ensureGenerated, ensurePackages } from '../bootstrap.mjs';
import { fail } from '../fail.mjs';
import { committedRecordings, root } from '../paths.mjs';
import { generateTables } from './tables/index.mjs';

async function main() {
  const [folder = committedRecordings] = readArguments(import.meta.url, { most: 1 }).positionals;
  await ensurePackages();
  const tables = generateTables(path.resolve(process.env['INIT_CWD'] ?? '.', folder));
  for (const [name, text] of Object.entries(tables)) {
    const file = path.join(root, name);
    const isSame = existsSync(file) && readFileSync(file, 'utf8') === text;
    if (!isSame) writeFileSync(file, text);
    console.log(`${isSame ? 'same   ' : 'changed'}  ${name}`);
  }
  await ensureGenerated();
}

await main().catch(fail);
