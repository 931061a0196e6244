import type { SimulatedShape } from '../../workspaces/workspace-kind.ts';

/** The shapes of the tasks' clusters. They are named here, because finding them would read every task's file at every start. */
export const TASK_SHAPES: readonly SimulatedShape[] = [
  {},
  { etcdMembers: 3 },
  { workers: 1 },
  { workers: 1, controlPlanes: 3 },
];
