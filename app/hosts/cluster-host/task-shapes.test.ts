import path from 'node:path';
import { expect, test } from 'vitest';
import { TaskLibrary } from '../../practice/tasks/library.ts';
import { fullShape } from '../../sim/assembly/cluster-templates.ts';
import type { SimulatedShape } from '../../workspaces/workspace-kind.ts';
import { TASK_SHAPES } from './task-shapes.ts';

const keysOf = (shapes: readonly SimulatedShape[]): Set<string> =>
  new Set(shapes.map((shape) => JSON.stringify(fullShape({ workers: 2, ...shape }))));

test('every task has its template built ahead', () => {
  const library = new TaskLibrary(path.resolve(import.meta.dirname, '../../../labs'));
  const shapes = library.summaries.map(({ id }) => library.draw(id, 0).shape);
  expect(keysOf(shapes)).toEqual(keysOf(TASK_SHAPES));
});
