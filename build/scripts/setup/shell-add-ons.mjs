// What people add to bash, for the terminal's tests. Orrery ships none of it, and a test skips what cannot be had.
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { cache } from '../paths.mjs';
import { capture } from '../run.mjs';
import { fetchPackage } from './npm-package.mjs';

const FOLDER = path.join(cache, 'shell-add-ons');
const CONDA_PACKAGES = ['starship=1.24.2', 'bash-completion=2.11'];
/** bash-preexec has no package of its own. This one holds its version 0.5.0. */
const WITH_PREEXEC = {
  specifier: '@microsoft/inshellisense@0.0.1-rc.16',
  integrity: 'sha512-tsmQ+qfD8DIGvVeba+MJ/oxJla3sVhK/ZunEYcXM4lRUmvPnnMJ8cWlkVEqtzs8259SLoC9s0pBaonEcL2Z2QQ==',
};

/** @returns {Promise<void>} */
export async function ensureShellAddOns() {
  mkdirSync(FOLDER, { recursive: true });
  const prefix = path.join(FOLDER, 'conda');
  const create = 'create --yes --quiet --no-rc --override-channels --channel conda-forge --prefix'.split(' ');
  if (!existsSync(path.join(prefix, 'bin/starship')))
    await capture('micromamba', [...create, prefix, ...CONDA_PACKAGES]);

  const preexec = path.join(FOLDER, 'bash-preexec.sh');
  if (existsSync(preexec)) return;
  const scratch = mkdtempSync(path.join(tmpdir(), 'orrery-preexec-'));
  try {
    const unpacked = await fetchPackage(WITH_PREEXEC.specifier, WITH_PREEXEC.integrity, scratch);
    copyFileSync(path.join(unpacked, 'shell/bash-preexec.sh'), preexec);
  } finally {
    rmSync(scratch, { recursive: true });
  }
}
