import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';
import { plainExports } from './build/checks/plain-exports.mjs';
import { ByEnvironment } from './build/checks/sequencer.mjs';

// A Vite build in an earlier suite leaves `production` here, with which the window's tests cannot import Node's modules.
process.env['NODE_ENV'] = 'test';

export default defineConfig({
  // Svelte is for the window's tests, which run in happy-dom. Tests in Node resolve packages by the `ssr` conditions.
  plugins: [svelte({ configFile: 'renderer/svelte.config.js' }), plainExports()],
  resolve: { conditions: ['browser'] },
  ssr: { resolve: { conditions: ['node'] } },
  test: {
    include: ['app/**/*.test.ts', 'build/**/*.test.ts', 'build/**/*.test.mjs', 'renderer/**/*.test.ts'],
    setupFiles: [
      'build/checks/leaks.setup.ts',
      'build/checks/buffers.setup.ts',
      'build/checks/seed.setup.ts',
      'build/checks/computer-programs.setup.mjs',
    ],
    pool: 'threads',
    // Importing the simulator takes longer than most test files: each worker does it once. Tests restore what they change.
    isolate: false,
    sequence: { sequencer: ByEnvironment },
    // Transforming the simulator's source is most of a short run.
    fsModuleCache: true,
    maxWorkers: '100%',
    env: { KUBE_CACHE_MUTATION_DETECTOR: 'true' },
    // These only end a test that hangs. Speed is measured by npm run bench.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 30_000 } },
  },
});
