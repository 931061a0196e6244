import { expect, test } from 'vitest';
import { forElectron } from './open-app.mjs';

test('NODE_OPTIONS is kept from Electron, and set aside for the terminals', () => {
  const given = { HOME: '/home/you', ELECTRON_RUN_AS_NODE: '1', NODE_OPTIONS: '--openssl-legacy-provider' };
  expect(forElectron(given)).toEqual({ HOME: '/home/you', ORRERY_NODE_OPTIONS: '--openssl-legacy-provider' });
});
