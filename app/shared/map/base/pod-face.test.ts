import { expect, it } from 'vitest';
import { clusterOf, itemIn, replica, sceneOf, wordsOf } from '../testing.ts';

const APPS = ['balancereader', 'loadgenerator', 'userservice', 'transactions', 'frontend', 'contacts'];

it('says that a Pod is Terminating where there is no room for its suffix too', () => {
  const pods = APPS.map((app) => replica(app, 1, 1, { deleting: true, ready: false, status: 'Terminating' }));
  const scene = sceneOf(clusterOf(3, pods));
  for (const { name } of pods) expect(wordsOf(itemIn(scene, `pod/default/${name}`))).toMatch(/Terminating|deleting/);
});
