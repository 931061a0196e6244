import { expect, it } from 'vitest';
import { saveStart } from './switches.ts';

it.each<[string, string[], string[], boolean]>([
  ['linux', [], [], true],
  ['linux', [], ['no-sandbox'], true],
  ['linux', [], ['use-angle'], false],
  ['linux', ['/dev/dri'], [], false],
  ['linux', ['/dev/dxg'], [], false],
  ['darwin', [], [], false],
  ['win32', [], [], false],
])('on %s with %j and the switches %j draws without a GPU: %s', (platform, devices, passed, without) => {
  const given: string[] = [];
  saveStart(
    { appendSwitch: (name) => void given.push(name), hasSwitch: (name) => passed.includes(name) },
    platform,
    (file) => devices.includes(file),
  );
  expect([given.includes('disable-gpu'), given.includes('disable-software-rasterizer')]).toEqual([without, without]);
});
