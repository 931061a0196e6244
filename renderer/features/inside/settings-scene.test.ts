import { expect, it } from 'vitest';
import type { PodSetting } from '../../../app/contracts/explain/pod-settings.ts';
import { settingsScene } from './settings-scene.ts';

const variable: PodSetting = {
  type: 'variable',
  source: { kind: 'ConfigMap', name: 'app' },
  key: 'mode',
  state: 'current',
};
const file: PodSetting = { ...variable, type: 'file', follows: true };
const old = { state: 'outdated' } as const;
const sceneOf = (settings: PodSetting[], isUnfolded = false) =>
  settingsScene(settings, { isSimulated: true, isUnfolded });

it.each<[string, PodSetting[]]>([
  ['matches its source', [variable, file]],
  [
    'will update the file',
    [
      { ...variable, ...old },
      { ...file, ...old },
    ],
  ],
  ['The file has followed the change. The variable stays', [{ ...variable, ...old }, file]],
  ['has changed. A subPath file stays', [{ ...file, ...old, follows: false }]],
  ['has no key mode, so the container cannot start', [{ ...variable, missing: 'key', state: 'unknown' }]],
  ['does not exist, so a new Pod could not start', [{ ...variable, ...old, missing: 'object' }]],
  ['matches its source', [{ ...variable, missing: 'object', isOptional: true, state: 'absent' }]],
])('says "%s"', (words, settings) => expect(sceneOf(settings).sentence).toContain(words));

it('folds many settings, but not the one that differs', () => {
  const settings = [...Array.from({ length: 40 }, () => variable), { ...file, ...old }];
  expect(sceneOf(settings).foldedCount).toBe(30);
  expect(sceneOf(settings).sources[0]!.rows.at(-1)).toMatchObject({ type: 'file', tone: 'differs' });
  expect(sceneOf(settings, true).foldedCount).toBe(0);
});

it('folds what is healthy and beside a step’s point', () => {
  const settings: PodSetting[] = [variable, { ...file, ...old }, { ...variable, type: 'dns' }];
  const { sources } = settingsScene(settings, { isSimulated: true, isUnfolded: false, focus: 'dns' });
  expect(sources[0]!.rows.map(({ type }) => type)).toEqual(['file', 'dns']);
});
