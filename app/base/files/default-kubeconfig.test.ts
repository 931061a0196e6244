import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { defaultKubeconfig } from './default-kubeconfig.ts';

it.each([
  ['win32', ['home', 'drive', 'profile'], 'home'],
  ['win32', ['drive', 'profile'], 'drive'],
  ['win32', ['profile'], 'profile'],
  ['win32', [], 'home'],
  ['linux', ['drive', 'profile'], 'home'],
])('on %s, with a kubeconfig in %j, takes that of %s', (platform, homes, expected) => {
  const root = mkdtempSync(path.join(tmpdir(), 'orrery-home-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const fileIn = (home: string): string => path.join(root, home, '.kube', 'config');
  for (const home of homes) {
    mkdirSync(path.dirname(fileIn(home)), { recursive: true });
    writeFileSync(fileIn(home), '');
  }
  const environment = {
    HOME: path.join(root, 'home'),
    HOMEDRIVE: root,
    HOMEPATH: `${path.sep}drive`,
    USERPROFILE: path.join(root, 'profile'),
  };
  expect(defaultKubeconfig(environment, platform)).toBe(fileIn(expected));
});
