// The files that a learner writes, as checks read them.
import { existsSync, lstatSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { parseAllDocuments } from 'yaml';
import { asStandardYaml } from '../base/yaml/read-manifest-file.ts';
import { readInside } from './files.ts';

/** A learner may have unpacked anything into the folder. */
const MAX_FILES = 500;

export const isManifestName = (name: string): boolean => /\.(ya?ml|json)$/i.test(name);

export interface FolderOptions {
  /** Also names that start with a dot, which kubectl and Helm read. */
  readonly withHidden?: boolean;
  /** Only YAML and JSON files near the top, for a look at the whole folder in every round. */
  readonly onlyManifests?: boolean;
}

/** As deep as `chart/templates/tests/pod.yaml`. Whatever a package manager unpacks is mostly deeper. */
const MANIFEST_DEPTH = 4;

const isHidden = (entry: string): boolean => entry.startsWith('.');

function entriesOf(directory: string): string[] {
  try {
    return readdirSync(directory);
  } catch {
    // It may not be read, or was removed just now.
    return [];
  }
}

function* namesBelow(folder: string, name: string, options: FolderOptions): Generator<string> {
  const full = path.join(folder, name);
  if (!existsSync(full)) return;
  if (!lstatSync(full, { throwIfNoEntry: false })?.isDirectory()) {
    if (!options.onlyManifests || isManifestName(name)) yield name;
    return;
  }
  if (options.onlyManifests && (name.split('/').length >= MANIFEST_DEPTH || name.endsWith('node_modules'))) return;
  const entries = entriesOf(full);
  // They come last, so that a tool's cache does not use up the number of files.
  const hidden = options.withHidden ? entries.filter((entry) => isHidden(entry) && entry !== '.git') : [];
  for (const entry of [...entries.filter((one) => !isHidden(one)), ...hidden])
    yield* namesBelow(folder, path.posix.join(name, entry), options);
}

/** The text of a file in the learner's folder, or of the files below a directory there, by relative path. */
export function readFolder(folder: string, name: string, options: FolderOptions = {}): Map<string, string> {
  const texts = new Map<string, string>();
  for (const file of namesBelow(folder, name, options)) {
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
    const documents = parseAllDocuments(asStandardYaml(text), { uniqueKeys: false });
    if (documents.some(({ errors }) => errors.length > 0)) return [];
    return documents.map((document): unknown => document.toJS()).filter((value) => value !== null);
  } catch {
    // An alias without its anchor.
    return [];
  }
}
