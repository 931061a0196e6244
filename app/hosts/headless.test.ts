import { describe, expect, it } from 'vitest';
import { readSettings } from './headless.ts';

describe('flags of npm run cluster', () => {
  it('has defaults', () =>
    expect(readSettings([])).toEqual({
      dataDir: undefined,
      controlPlanes: 1,
      etcdMembers: 1,
      kubeconfig: undefined,
      nodes: 2,
      speed: 1,
      port: 0,
      seed: 1,
      addons: ['all'],
    }));
  it('reads them', () =>
    expect(readSettings(['--nodes', '5', '--speed', '2.5', '--port', '7443', '--addons', 'none'])).toMatchObject({
      nodes: 5,
      speed: 2.5,
      port: 7443,
    }));
  it('explains itself', () => expect(readSettings(['--help'])).toBe('help'));
  it.each([
    [['--nodes', 'two'], '--nodes must be a whole number from 0 to 1000, not two.'],
    [['--zones', '0'], '--zones must be a whole number from 1 to 6, not 0.'],
    [['--control-planes', '5'], '--control-planes must be a whole number from 1 to 3, not 5.'],
    [['--control-planes', '3', '--etcd-members', '3'], 'cannot be combined'],
    [['--port', '70000'], '--port must be a whole number from 0 to 65535, not 70000.'],
    [['--addons', 'coffee'], '--addons does not know coffee.'],
    [['--data-dir', ''], '--data-dir needs a folder.'],
    [['--nope'], "Unknown option '--nope'"],
  ])('refuses %j', (argv, message) => expect(() => readSettings(argv)).toThrow(message));
});
