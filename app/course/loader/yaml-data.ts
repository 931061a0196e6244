// Reads an author's YAML into data that later code can walk without running out of stack.
import { isNode, parseDocument, type Document, type LineCounter } from 'yaml';

const MAX_DEPTH = 64;
const TOO_DEEP = `is nested more than ${MAX_DEPTH} levels deep; make it flatter`;

type Reading = { document: Document; data: unknown } | { offset: number; problem: string };

interface NestingProblem {
  readonly path: readonly string[];
  readonly problem: string;
}

function nestingProblem(value: unknown, parents: readonly object[]): NestingProblem | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (parents.includes(value)) return { path: [], problem: 'this alias is inside its own anchor; write the value out' };
  if (parents.length >= MAX_DEPTH) return { path: [], problem: TOO_DEEP };
  const withValue = [...parents, value];
  for (const [key, inner] of Object.entries(value)) {
    const found = nestingProblem(inner, withValue);
    if (found) return { ...found, path: [key, ...found.path] };
  }
  return undefined;
}

/** Where a value begins in the text, or else the nearest value that contains it. */
export function offsetOf(document: Document, keys: readonly PropertyKey[]): number {
  const node = document.getIn(keys, true);
  if (isNode(node) && node.range) return node.range[0];
  return keys.length === 0 ? 0 : offsetOf(document, keys.slice(0, -1));
}

export function yamlData(source: string, lineCounter: LineCounter): Reading {
  try {
    const document = parseDocument(source, { lineCounter, prettyErrors: false });
    const [syntax] = document.errors;
    if (syntax)
      return { offset: syntax.pos[0], problem: syntax.code === 'RESOURCE_EXHAUSTION' ? TOO_DEEP : syntax.message };
    const data: unknown = document.toJS();
    const found = nestingProblem(data, []);
    return found ? { offset: offsetOf(document, found.path), problem: found.problem } : { document, data };
  } catch (error) {
    // Besides running out of stack, the library throws for an unknown alias and for too many of them.
    return { offset: 0, problem: error instanceof RangeError ? TOO_DEEP : (error as Error).message };
  }
}
