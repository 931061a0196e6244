/** Where a command belongs: one of these two, or the name of a node. */
export type Machine = string;

/** The learner's own shell. Under exam conditions, which have none, the task's host. */
export const LOCAL = 'local';
/** A node that the text does not name. */
export const ANY_NODE = 'any-node';
