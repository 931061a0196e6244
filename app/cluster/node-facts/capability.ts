import type { NodeParts, Readable } from '../../contracts/inspection/node-facts.ts';

export type NodeReaders = {
  readonly [Part in keyof NodeParts]: (node: string) => Promise<Readable<NodeParts[Part]>>;
};

/** Reads a machine itself, also while no API server runs. Reading leaves no process, log line or event behind. */
export interface NodeFactsCapability extends NodeReaders {
  /** For a caller that cannot wait. Only the simulator can answer at once. */
  readonly now?: <Part extends keyof NodeParts>(part: Part, node: string) => Readable<NodeParts[Part]>;
}
