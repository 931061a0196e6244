import {
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
  type Node,
  type Scalar,
  type YAMLError,
  type YAMLMap,
} from 'yaml';
import { limit, limitMessage } from '../limits/index.ts';
import { decodeText } from './decode-text.ts';
import { plainScalar } from './plain-scalar.ts';
import { inStandardSpelling } from './standard-spelling.ts';

/** The message is worded like go-yaml's, without its `yaml: ` prefix. */
export class YamlError extends Error {}

export interface YamlDocument {
  /** Undefined for an empty file. */
  readonly value: unknown;
  /** The last value of a repeated key wins; only strict validation complains. */
  readonly duplicates: readonly { readonly key: string; readonly line: number }[];
}

/** Aliases may add as much as one request can hold. */
const MAX_ALIASED_BYTES = 3 * 1024 ** 2;
const BYTES_PER_NODE = 16;

/** The first document that is not empty, as kubectl and the Kubernetes components read it. @throws YamlError */
export function readYaml(source: string | Uint8Array): YamlDocument {
  const [first] = documentsIn(source);
  return first ?? { value: undefined, duplicates: [] };
}

/** The values of all documents that are not empty. @throws YamlError */
export function readYamlDocuments(source: string | Uint8Array): unknown[] {
  return Array.from(documentsIn(source), ({ value }) => value);
}

function* documentsIn(source: string | Uint8Array): Generator<YamlDocument> {
  const decoded = typeof source === 'string' ? source : decodeText(source);
  const text = decoded.replace(/^\uFEFF/, '').replaceAll(/\r\n?/g, '\n');
  const asWritten = parseDocuments(text);
  const isStandard = asWritten.documents.every(({ errors }) => errors.length === 0);
  const { documents, lineCounter } = isStandard ? asWritten : parseDocuments(inStandardSpelling(text));
  for (const { errors, contents } of documents) {
    if (errors[0]) throw new YamlError(describeError(errors[0], lineCounter));
    const converter = new Converter(lineCounter);
    const value = converter.convert(contents, 1);
    if (value !== null) yield { value, duplicates: converter.duplicates };
  }
}

interface Parsed {
  readonly documents: readonly { errors: YAMLError[]; contents: unknown }[];
  readonly lineCounter: LineCounter;
}

function parseDocuments(text: string): Parsed {
  const lineCounter = new LineCounter();
  try {
    const documents = parseAllDocuments(text, {
      schema: 'failsafe',
      resolveKnownTags: false,
      uniqueKeys: false,
      prettyErrors: false,
      lineCounter,
    });
    return { documents, lineCounter };
  } catch (error) {
    throw error instanceof RangeError ? new YamlError(limitMessage('nesting')) : error;
  }
}

function describeError({ code, message, pos }: YAMLError, lines: LineCounter): string {
  if (code === 'RESOURCE_EXHAUSTION') return limitMessage('nesting');
  const { line } = lines.linePos(pos[0]);
  if (/[Tt]abs? /.test(message)) return `line ${line}: found character that cannot start any token`;
  const problem = message.startsWith('Nested mappings') ? 'mapping values are not allowed in this context' : message;
  return line > 1 ? `line ${line}: ${problem}` : problem;
}

/** Turns nodes into JSON values. The library's `toJS` counts aliases, but not how much they expand to. */
class Converter {
  readonly duplicates: { key: string; line: number }[] = [];
  readonly #lines: LineCounter;
  readonly #anchors = new Map<string, { value: unknown; bytes: number; height: number } | 'open'>();
  #bytes = 0;
  #aliasedBytes = 0;
  #deepest = 0;

  constructor(lines: LineCounter) {
    this.#lines = lines;
  }

  convert(node: unknown, depth: number): unknown {
    if (isAlias(node)) return this.#expand(node.source, depth);
    const anchor = (node as Node | null)?.anchor;
    if (!anchor) return this.#valueOf(node, depth);
    const before = { bytes: this.#bytes, deepest: this.#deepest };
    this.#anchors.set(anchor, 'open');
    this.#deepest = depth;
    const value = this.#valueOf(node, depth);
    this.#anchors.set(anchor, { value, bytes: this.#bytes - before.bytes, height: this.#deepest - depth });
    this.#deepest = Math.max(this.#deepest, before.deepest);
    return value;
  }

  #expand(name: string, depth: number): unknown {
    const anchor = this.#anchors.get(name);
    if (!anchor) throw new YamlError(`unknown anchor '${name}' referenced`);
    if (anchor === 'open') throw new YamlError(`anchor '${name}' value contains itself`);
    this.#reach(depth + anchor.height);
    this.#bytes += anchor.bytes;
    this.#aliasedBytes += anchor.bytes;
    if (this.#aliasedBytes > MAX_ALIASED_BYTES) throw new YamlError('document contains excessive aliasing');
    return structuredClone(anchor.value);
  }

  #reach(depth: number): void {
    if (depth > limit('nesting')) throw new YamlError(limitMessage('nesting'));
    this.#deepest = Math.max(this.#deepest, depth);
  }

  #valueOf(node: unknown, depth: number): unknown {
    this.#bytes += BYTES_PER_NODE;
    if (isScalar(node)) return this.#scalar(node);
    this.#reach(depth);
    if (isSeq(node)) return node.items.map((item) => this.convert(item, depth + 1));
    return isMap(node) ? this.#map(node, depth) : null;
  }

  #scalar({ source = '', type, tag }: Scalar): unknown {
    this.#bytes += source.length;
    if (tag?.endsWith(':binary')) return Buffer.from(source, 'base64').toString();
    const isTyped = tag ? /:(int|float|bool|null)$/.test(tag) : type === 'PLAIN';
    return isTyped ? plainScalar(source) : source;
  }

  #map({ items }: YAMLMap, depth: number): object {
    const fields = new Map<string, unknown>();
    const written = new Set<string>();
    for (const pair of items) {
      const keyNode = pair.key as Scalar | null;
      const { line } = this.#lines.linePos(keyNode?.range?.[0] ?? 0);
      const name = this.convert(keyNode, depth + 1) as string | number | boolean | object | null;
      if (typeof name === 'object') throw new YamlError(`line ${line}: invalid map key`);
      const key = String(name);
      const value = this.convert(pair.value, depth + 1);
      if (key === '<<' && keyNode?.type === 'PLAIN') {
        mergeInto(fields, value);
        continue;
      }
      if (written.has(key)) this.duplicates.push({ key, line });
      written.add(key);
      fields.set(key, value);
    }
    return Object.fromEntries(fields);
  }
}

/** Of several maps, the first wins. */
function mergeInto(fields: Map<string, unknown>, sources: unknown): void {
  for (const source of [sources].flat().reverse()) {
    if (typeof source !== 'object' || source === null || Array.isArray(source)) {
      throw new YamlError('map merge requires map or sequence of maps as the value');
    }
    for (const [key, value] of Object.entries(source)) fields.set(key, value);
  }
}
