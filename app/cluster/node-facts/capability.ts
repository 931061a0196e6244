import type { NodeParts, Readable } from '../../contracts/inspection/node-facts.ts';

/** Reads a machine itself, also while no API server runs. Reading leaves no process, log line or event behind. */
export type NodeFactsCapability = {
  readonly [Part in keyof NodeParts]: (node: string) => Promise<Readable<NodeParts[Part]>>;
};
