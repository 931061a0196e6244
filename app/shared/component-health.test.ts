import { expect, test } from 'vitest';
import { healthIn, healthOf } from './component-health.ts';

test.each([
  [{ running: true }, 'working'],
  [{ running: true, role: 'leader' }, 'working'],
  [{ running: true, role: 'standby' }, 'awaiting-lease'],
  [{ running: true, role: 'standby', isLockedOut: true }, 'refused'],
  [{ running: true, role: 'leader', isLockedOut: true }, 'refused'],
  [{ running: false }, 'stopped'],
  [{ running: false, role: 'electing' }, 'electing'],
  [{ running: false, isCrashing: true }, 'crashing'],
  [{ running: false, lacksCri: true }, 'silent'],
  [{ running: false, isCrashing: true, isNodeOff: true }, 'off'],
  [{ running: false, isCrashing: true, absence: 'not set up' }, 'absent'],
] as const)('%j is %s', (part, health) => {
  expect(healthOf(part)).toBe(health);
});

test('a component that is not listed is not judged', () => {
  const parts = [{ id: 'etcd', running: false, now: '' }];
  expect([healthIn(parts, 'etcd'), healthIn(parts, 'kube-scheduler')]).toEqual(['stopped', undefined]);
});
