import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../paths.mjs';
import { ensurePackages } from '../setup/system.mjs';

/**
 * Installs what a window test with a desktop of its own needs. Without these packages, that test counts as skipped.
 * @param {'laptop' | 'orca'} name of the spec, and of its list in e2e/fixtures
 */
export async function installDesktop(name) {
  if (process.platform !== 'linux') return;
  const packages = JSON.parse(readFileSync(path.join(root, `e2e/fixtures/${name}-packages.json`), 'utf8'));
  await ensurePackages(packages, `The window test "${name}"`).catch((error) => console.log(error.message));
}
