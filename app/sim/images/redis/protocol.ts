import type { BytePipe } from '../../machinery/streams.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import { billSteps } from '../../linux/processes/step-budget.ts';
import { splitWords } from './split-words.ts';

const MAX_INLINE_BYTES = 64 * 1024;

/**
 * RESP, what Redis and its clients speak. Strings are sequences of bytes here: each character is one (latin-1), so that any
 * content survives.
 */
export type Reply =
  | { readonly status: string }
  | { readonly error: string }
  | number
  | bigint
  | string
  | null
  | typeof NO_LIST
  | readonly Reply[];

/** Nil where a list was expected. It has an encoding of its own, and is read as null. */
export const NO_LIST = Symbol('no list');

export const OK: Reply = { status: 'OK' };

export const toBytes = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'latin1'));
export const fromUtf8 = (text: string): string => Buffer.from(text, 'utf8').toString('latin1');
export const toUtf8 = (text: string): string => Buffer.from(text, 'latin1').toString('utf8');

export function isError(reply: Reply): reply is { readonly error: string } {
  return typeof reply === 'object' && reply !== null && 'error' in reply;
}

export function encode(reply: Reply): string {
  if (reply === null) return '$-1\r\n';
  if (reply === NO_LIST) return '*-1\r\n';
  if (typeof reply === 'number' || typeof reply === 'bigint') return `:${reply}\r\n`;
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`;
  if ('status' in reply) return `+${reply.status}\r\n`;
  if ('error' in reply) return `-${reply.error.replace(/[\r\n]/g, ' ')}\r\n`;
  return `*${reply.length}\r\n${reply.map(encode).join('')}`;
}

/** Reads commands and replies off a connection. */
export class RespReader {
  readonly #input: BytePipe;
  #buffered = '';
  /** Why `command` ended before the connection did. */
  protocolError: string | undefined;

  constructor(input: BytePipe) {
    this.#input = input;
  }

  /** The words of the next command, as an array or as a line typed by hand; undefined at the end. */
  async command(): Promise<string[] | undefined> {
    const line = await this.#line();
    if (line === undefined) return undefined;
    if (!line.startsWith('*')) {
      const isTooBig = line.length > MAX_INLINE_BYTES;
      const inline = isTooBig ? undefined : splitWords(line);
      if (!inline) this.protocolError = isTooBig ? 'too big inline request' : 'unbalanced quotes in request';
      return inline;
    }
    const words: string[] = [];
    if (!/^\*-?\d+$/.test(line)) return this.#refuse('invalid multibulk length');
    for (let left = Number(line.slice(1)); left > 0; left--) {
      const head = await this.#line();
      if (head === undefined) return undefined;
      if (!head.startsWith('$')) return this.#refuse(`expected '$', got '${head[0] ?? ' '}'`);
      if (!/^\$\d+$/.test(head)) return this.#refuse('invalid bulk length');
      words.push(await this.#bytes(Number(head.slice(1))));
      if (words.at(-1)!.length < Number(head.slice(1))) return undefined;
    }
    return words;
  }

  #refuse(error: string): undefined {
    this.protocolError = error;
    return undefined;
  }

  /** The next reply. Rejects when the connection ends before it does. */
  async reply(): Promise<Reply> {
    const line = await this.#line();
    if (line === undefined) throw new Error('Server closed the connection');
    const rest = line.slice(1);
    switch (line[0]) {
      case '+':
        return { status: rest };
      case '-':
        return { error: rest };
      case ':':
        return /^-?\d+$/.test(rest) ? BigInt(rest) : Number(rest);
      case '*': {
        if (rest === '-1') return null;
        const items: Reply[] = [];
        for (let left = Number(rest); left > 0; left--) items.push(await this.reply());
        return items;
      }
      case '$':
        return rest === '-1' ? null : this.#bytes(Number(rest));
      default:
        throw new Error(`Protocol error, got ${JSON.stringify(line[0] ?? '\r')} as reply type byte`);
    }
  }

  async #line(): Promise<string | undefined> {
    for (;;) {
      const end = this.#buffered.indexOf('\n');
      if (end >= 0) {
        const line = this.#buffered.slice(0, end).replace(/\r$/, '');
        this.#buffered = this.#buffered.slice(end + 1);
        return line;
      }
      if (!(await this.#more())) return undefined;
    }
  }

  async #bytes(length: number): Promise<string> {
    while (this.#buffered.length < length + 2 && (await this.#more()));
    const text = this.#buffered.slice(0, length);
    this.#buffered = this.#buffered.slice(length + 2);
    return text;
  }

  async #more(): Promise<boolean> {
    if (this.#buffered.length > 1 << 24) throw new NotSimulatedError('limit', 'a Redis value over 16 MiB');
    billSteps(this.#buffered.length / 16);
    const chunk = await this.#input.read();
    if (chunk) this.#buffered += Buffer.from(chunk).toString('latin1');
    return chunk !== undefined;
  }
}
