import { readFileSync } from 'node:fs';
import path from 'node:path';

const COMMITTED = path.join(import.meta.dirname, '../../../e2e/conformance/recordings');
/** The recordings of a real API server: the repository's, unless ORRERY_RECORDINGS names others. */
export const factsFolder = `${process.env['ORRERY_RECORDINGS'] || COMMITTED}/kubernetes/`;

export type Json = Record<string, any>;

export function readFacts<T = Json>(name: string): T {
  return JSON.parse(readFileSync(`${factsFolder}${name}`, 'utf8')) as T;
}

/** One comparison: a name that stays, what was recorded, what we answer. */
export interface Item {
  readonly name: string;
  readonly real: unknown;
  readonly ours: unknown;
}
