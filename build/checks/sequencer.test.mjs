import path from 'node:path';
import { expect, it } from 'vitest';
import { ByEnvironment } from './sequencer.mjs';

it('runs the files for Node first, and those of each environment in the usual order', async () => {
  const seconds = {
    'renderer/shell/exam-screens.test.ts': 2,
    'build/checks/rules.test.mjs': 1,
    'renderer/shell/app.test.ts': 4,
    'app/sim/assembly/sim-cluster.test.ts': 3,
  };
  const project = { name: '', config: { sequence: { groupOrder: 0 } } };
  const cache = {
    getTestSpecificationResult: ({ moduleId }) => ({
      duration: seconds[path.relative('.', moduleId).replaceAll(path.sep, '/')],
    }),
  };
  const sequencer = new ByEnvironment({ config: { root: process.cwd() }, cache });
  const sorted = await sequencer.sort(Object.keys(seconds).map((file) => ({ project, moduleId: path.resolve(file) })));
  expect(sorted.map(({ moduleId }) => path.basename(moduleId))).toEqual([
    'sim-cluster.test.ts',
    'rules.test.mjs',
    'app.test.ts',
    'exam-screens.test.ts',
  ]);
});
