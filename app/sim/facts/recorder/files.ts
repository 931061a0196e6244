import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { factsFolder } from '../facts.ts';

export const CONFORMANCE = path.join(import.meta.dirname, '../../../../e2e/conformance');

/** The requests to send, one a line. */
export function readRequests<T>(name: string): T[] {
  const text = readFileSync(path.join(CONFORMANCE, 'requests', `${name}.jsonl`), 'utf8');
  return text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as T);
}

export function saveText(name: string, text: string): void {
  const file = path.join(factsFolder, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, `${text}\n`);
}

export const save = (name: string, value: unknown): void => saveText(name, JSON.stringify(value));

export const saveLines = (name: string, values: readonly unknown[]): void =>
  saveText(name, values.map((value) => JSON.stringify(value)).join('\n'));

/** An array or an object with one entry a line, so that two recordings can be compared with `diff`. */
export function saveEntries(name: string, value: object): void {
  const isArray = Array.isArray(value);
  const lines = Object.entries(value).map(
    ([key, entry]) => `${isArray ? '' : `${JSON.stringify(key)}:`}${JSON.stringify(entry)}`,
  );
  saveText(name, `${isArray ? '[' : '{'}\n${lines.join(',\n')}\n${isArray ? ']' : '}'}`);
}
