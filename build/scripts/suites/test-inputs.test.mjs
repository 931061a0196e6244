import { afterEach, expect, it, vi } from 'vitest';
import { systemDigest } from './test-inputs.mjs';

afterEach(() => vi.unstubAllEnvs());

it('shares passes between the full run, which alone has flux, and other runs', () => {
  const plain = systemDigest();
  vi.stubEnv('ORRERY_FLUX', 'another/checkout/flux');
  expect(systemDigest()).toBe(plain);
  vi.stubEnv('ORRERY_LIMITS', 'pods=1');
  expect(systemDigest()).not.toBe(plain);
}, 60_000);
