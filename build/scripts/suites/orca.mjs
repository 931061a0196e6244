import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../paths.mjs';
import { ensurePackages } from '../setup/system.mjs';

/** For `e2e/specs/orca.spec.ts`. Without the screen reader, its test counts as skipped. */
export async function installOrca() {
  if (process.platform !== 'linux') return;
  const packages = JSON.parse(readFileSync(path.join(root, 'e2e/fixtures/orca-packages.json'), 'utf8'));
  await ensurePackages(packages, 'The test with a screen reader').catch((error) => console.log(error.message));
}
