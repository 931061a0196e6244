// What electron-builder.yml promises for systems whose installers cannot be made here.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { builderOverrides } from './builder-overrides.mjs';
import { root } from '../paths.mjs';

const require = createRequire(import.meta.url);
const { getConfig, validateConfiguration } = require('app-builder-lib/out/util/config/config');
const config = parse(readFileSync(path.join(root, 'electron-builder.yml'), 'utf8'));

it('is a configuration that this electron-builder understands', async () => {
  await validateConfiguration(config, { isEnabled: false });
  await expect(validateConfiguration({ ...config, nonsense: true }, { isEnabled: false })).rejects.toThrow(/nonsense/);
}, 60_000);

it.each([
  ['linux', ['AppImage', 'deb', 'rpm', 'tar.gz'], ['x64', 'arm64']],
  ['mac', ['dmg', 'zip'], ['x64', 'arm64']],
  ['win', ['nsis', 'portable'], ['x64']],
])('%s: each installer for each machine', (system, targets, machines) => {
  expect(config[system].target).toEqual(targets.map((target) => ({ target, arch: machines })));
});

it('is signed and notarized by the environment alone, and hardened', () => {
  expect(JSON.stringify(config)).not.toMatch(/identity|certificate|password|"notarize":false/i);
  expect(config.mac).toMatchObject({ hardenedRuntime: true, entitlements: 'build/resources/entitlements.plist' });
  expect(readFileSync(path.join(root, config.mac.entitlements), 'utf8')).toContain('com.apple.security.cs.allow-jit');
  expect(config.electronFuses).toMatchObject({
    enableNodeOptionsEnvironmentVariable: false,
    enableNodeCliInspectArguments: false,
    enableEmbeddedAsarIntegrityValidation: true,
    resetAdHocDarwinSignature: true,
    onlyLoadAppFromAsar: true,
    grantFileProtocolExtraPrivileges: false,
  });
});

it('copies each extra file once, and on macOS only into Resources', async () => {
  const merged = await getConfig(root, null, builderOverrides({ version: '45.0.0', fallback: false }, {}, {}));
  const names = (files) => (files ?? []).map(({ to }) => to);
  expect(merged.electronDist).toBeUndefined();
  expect(names(merged.extraResources)).toEqual(['tools']);
  expect([...names(merged.extraFiles), ...names(merged.mac.extraFiles)]).toEqual([]);
  for (const files of [merged.mac.extraResources, merged.win.extraFiles, merged.linux.extraFiles])
    expect(names(files)).toEqual([
      'NOTICE.orrery.txt',
      'LICENSE.orrery.txt',
      'third-party-licences.txt',
      'sbom.cdx.json',
    ]);
});

it.each([
  [{}, false],
  [{ 'for-tests': true }, true],
])('on the official Electron with %o, the inspector and the mark of a test build are %s', async (flags, isOn) => {
  const merged = await getConfig(root, null, builderOverrides({ version: '45.0.0', fallback: false }, flags, {}));
  expect(merged.electronFuses.enableNodeCliInspectArguments).toBe(isOn);
  expect(merged.artifactName.includes('not-for-distribution')).toBe(isOn);
  expect(merged.electronDist).toBeUndefined();
});

it('lets macOS refuse a version on which Electron does not start', () => {
  expect(config.mac.minimumSystemVersion).toBe('13.0');
});

it("keeps node-pty's ConPTY outside the archive, where Windows can load it", () => {
  const { FileMatcher } = require('app-builder-lib/out/fileMatcher');
  const isUnpacked = new FileMatcher(root, root, (pattern) => pattern, config.asarUnpack).createFilter();
  const folder = path.join(root, 'node_modules/@lydell/node-pty-win32-x64/prebuilds/win32-x64');
  for (const file of ['conpty.node', 'conpty/conpty.dll', 'conpty/OpenConsole.exe'])
    expect(isUnpacked(path.join(folder, file), { isDirectory: () => false }), file).toBe(true);
});

it('has an icon of its own, large enough for every system', () => {
  const width = readFileSync(path.join(root, config.icon)).readUInt32BE(16); // of a PNG's header
  expect(width).toBeGreaterThanOrEqual(512);
});

it('unpacks each launch of the portable app into a folder of its own', () => {
  expect(config.portable.unpackDirName).toBe(true);
});
