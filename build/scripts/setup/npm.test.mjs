import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { capture } from '../run.mjs';
import { npmInstallCommand } from './npm.mjs';

it("installs a native package despite the user's npm settings", async () => {
  const cwd = mkdtempSync(path.join(tmpdir(), 'orrery-npm-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const project = { engines: { node: '1' }, optionalDependencies: { native: 'file:native' } };
  const native = { name: 'native', version: '1.0.0', os: [process.platform] };
  mkdirSync(path.join(cwd, 'native'));
  writeFileSync(path.join(cwd, 'package.json'), JSON.stringify(project));
  writeFileSync(path.join(cwd, 'native/package.json'), JSON.stringify(native));
  const env = {
    ...process.env,
    npm_config_allow_scripts: 'esbuild',
    npm_config_omit: 'optional',
    npm_config_engine_strict: 'true',
    npm_config_package_lock_only: 'true',
    npm_config_os: 'aix',
  };
  const { code, output } = await capture(...npmInstallCommand(['install', '--offline'], { cwd, env }));
  expect(code, output).toBe(0);
  expect(existsSync(path.join(cwd, 'node_modules/native'))).toBe(true);
}, 60_000);
