import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { manifest } from '../manifest.mjs';
import { npmCommand } from '../setup/npm.mjs';
import { root } from '../paths.mjs';
import { run } from '../run.mjs';
import { checksChallenges } from './challenge-command.mjs';
import { selfTest } from './smoke.mjs';

/** Installs the package from `npm pack` and from the last commit, and uses each outside the checkout.
 * @returns {Promise<import('./report.mjs').Result>} */
export async function npmInstalls() {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-install-'));
  try {
    await run(...npmCommand(['pack', '--silent', '--pack-destination', folder]));
    const sources = [path.join(folder, `orrery-${manifest.version}.tgz`), `git+${pathToFileURL(root).href}`];
    for (const source of sources) {
      const prefix = mkdtempSync(path.join(folder, 'prefix-'));
      await run(...npmCommand(['install', '--prefix', prefix, '--no-audit', '--loglevel=error', source]), {
        cwd: prefix,
      });
      const orrery = path.join(prefix, 'node_modules/.bin/orrery');
      const tested = await selfTest(orrery);
      if (tested.failed > 0) return tested;
      for (const args of [['doctor'], ['lab', '--help'], ['cluster', '--help']])
        await run(orrery, args, { cwd: prefix });
      checksChallenges(orrery);
    }
    return { passed: sources.length, failed: 0 };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
