// The files that a learner writes, as checks read them.
import { existsSync, lstatSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { parseAllDocuments } from 'yaml';
import { readInside } from './files.ts';

/** A learner may have unpacked anything into the folder. */
const MAX_FILES = 500;

export const isManifestName = (name: string): boolean => /\.(ya?ml|json)$/i.test(name);

function* namesBelow(folder: string, name: string): Generator<string> {
  const full = path.join(folder, name);
  if (!existsSync(full)) return;
  if (!lstatSync(full).isDirectory()) return yield name;
  for (const entry of readdirSync(full)) {
    if (!entry.startsWith('.')) yield* namesBelow(folder, path.posix.join(name, entry));
  }
}

/** The text of a file in the learner's folder, or of the files below a directory there, by relative path. */
export function readFolder(folder: string, name: string): Map<string, string> {
  const texts = new Map<string, string>();
  for (const file of namesBelow(folder, name)) {
    try {
      // kubectl reads a manifest whose comments are in another encoding.
      texts.set(file, readInside(folder, file, { replacesBadBytes: isManifestName(file) }));
    } catch {
      // A binary or huge file, or a link that leaves the folder, is no answer.
    }
    if (texts.size >= MAX_FILES) break;
  }
  return texts;
}

/** The YAML or JSON documents of a text. None if it is malformed. */
export function parseDocuments(text: string): unknown[] {
  try {
    const documents = parseAllDocuments(text, { uniqueKeys: false });
    if (documents.some(({ errors }) => errors.length > 0)) return [];
    return documents.map((document): unknown => document.toJS()).filter((value) => value !== null);
  } catch {
    // An alias without its anchor.
    return [];
  }
}
