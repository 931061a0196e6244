// The objects that a learner's folder defines, in each of the ways in which it could be applied.
import { posix } from 'node:path';
import { isKustomizationName } from '../../base/real-programs/kustomization.ts';
import { readManifestFile } from '../../base/yaml/read-manifest-file.ts';
import { YamlError } from '../../base/yaml/read-yaml.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { groupBy } from '../../shared/diagram/group-by.ts';
import type { CheckContext } from '../checks/check.ts';
import { isManifestName } from '../host-files.ts';
import { readLearnerFiles } from '../learner-files.ts';
import { OverlayError, render, sourcesOf } from '../render-overlay.ts';
import { valueAt } from './field-differences.ts';
import { remembered } from './remembered.ts';

export interface Definition {
  /** The manifest, or the kustomization that renders the object. */
  readonly file: string;
  readonly object: KubeObject & { readonly apiVersion: string; readonly kind: string };
}

export interface Unreadable {
  readonly file: string;
  readonly reason: string;
  /** Of a plain file. */
  readonly text?: string;
}

/** What one `kubectl apply` would send. Of two definitions of an object, the later one takes effect. */
export interface Reading {
  readonly definitions: readonly Definition[];
  readonly unreadable: readonly Unreadable[];
  /** The manifests with a document that lacks its version, kind or name. */
  readonly incomplete?: readonly string[];
  /** The files that a kustomization reads, with itself. */
  readonly uses?: readonly string[];
}

export interface ManifestFolder {
  /** The first is that of the folder itself, and the others add what its subfolders hold. */
  readonly readings: readonly Reading[];
  /** The YAML and JSON files, by path. */
  readonly texts: ReadonlyMap<string, string>;
}

/** `Service/db` */
export const keyOf = ({ kind, metadata }: KubeObject): string => `${kind}/${metadata.name}`;

export const namespaceOf = ({ metadata }: KubeObject, byDefault: string): string =>
  String(metadata.namespace || byDefault);

/** The definitions of each object, in their order. */
export function byObject(definitions: readonly Definition[], defaultNamespace: string): Definition[][] {
  return [
    ...groupBy(definitions, ({ object }) => `${namespaceOf(object, defaultNamespace)} ${keyOf(object)}`).values(),
  ];
}

interface Kustomization extends Reading {
  readonly file: string;
  readonly uses: readonly string[];
}

/**
 * The files do not say whether they are applied with `-f`, `-R` or `-k`, or which overlay is meant, so each way is a
 * reading. What the folder itself defines counts in all of them: a backup in a subfolder cannot stand in for it.
 */
export async function readManifests(folder: string, context: CheckContext): Promise<ManifestFolder> {
  const all = readLearnerFiles(context, folder, { withHidden: true }).sort(([one], [other]) => (one < other ? -1 : 1));
  const names = all.map(([file]) => file).filter((file) => isKustomizationName(posix.basename(file)));
  const kustomizations = await Promise.all(names.map((file) => readKustomization(file, context)));
  const used = new Set(kustomizations.flatMap(({ uses }) => uses));
  const texts = new Map(all.filter(([file]) => isManifestName(file)));
  const plain = [...texts].filter(([file]) => !used.has(file));
  const directoryOf = (file: string): string => (file === folder ? folder : posix.dirname(file));
  const plainIn = (directory: string): Reading =>
    readPlainFiles(
      plain.filter(([file]) => directoryOf(file) === directory),
      context,
    );
  const ownKustomization = kustomizations.find(({ file }) => directoryOf(file) === folder);
  const own = ownKustomization ?? plainIn(folder);
  const directories = new Set(plain.map(([file]) => directoryOf(file)));
  if (!ownKustomization) directories.delete(folder);
  const loose = [...directories].map(plainIn);
  const others = kustomizations.filter((one) => one !== ownKustomization);
  const outermost = others.filter(
    (one) => !kustomizations.some((user) => user !== one && user.uses.includes(one.file)),
  );
  // An editor may keep old versions in a hidden folder, which only `-R` would apply.
  const visible = [...directories].filter((directory) => !directory.slice(folder.length).includes('/.')).map(plainIn);
  const trees = visible.length < loose.length ? [visible, loose] : [loose];
  const additions = [...others, ...loose, ...trees.map((tree) => joined([...tree, ...outermost]))];
  return { readings: [own, ...additions.map((addition) => joined([addition, own]))], texts };
}

/** What these files, given by path and text, define. A file is parsed again only when it has changed. */
export function readPlainFiles(files: readonly (readonly [string, string])[], context: CheckContext): Reading {
  return joined(files.map(([file, text]) => remembered(context, `read ${file}`, text, () => readFile(file, text))));
}

function joined(readings: readonly Reading[]): Reading {
  return {
    definitions: readings.flatMap(({ definitions }) => definitions),
    unreadable: readings.flatMap(({ unreadable }) => unreadable),
    incomplete: readings.flatMap(({ incomplete = [] }) => incomplete),
  };
}

function readFile(file: string, text: string): Reading {
  try {
    const documents = readManifestFile(text);
    // A file of notes is no manifest at all.
    const isManifest = documents.some((document) => valueAt(document, ['metadata']) !== undefined);
    const incomplete = isManifest && !documents.every(isComplete) ? [file] : [];
    return { definitions: definitionsIn(file, documents), unreadable: [], incomplete };
  } catch (error) {
    if (error instanceof YamlError) return { definitions: [], unreadable: [{ file, reason: error.message, text }] };
    throw error;
  }
}

export async function readKustomization(file: string, context: CheckContext): Promise<Kustomization> {
  const folder = posix.dirname(file);
  const refused = (reason: string, uses = [file]): Kustomization => ({
    file,
    uses,
    definitions: [],
    unreadable: [{ file, reason }],
  });
  const reasonOf = (error: unknown): string => {
    if (error instanceof OverlayError) return error.message;
    throw error;
  };
  try {
    const sources = sourcesOf(folder, context);
    const uses = [...sources.files.keys()];
    // Rendering it could fetch a URL.
    if (sources.usesPlugin) return refused('this check does not run plug-ins or Helm charts of Kustomize', uses);
    const rendered = await remembered(context, `render ${file}`, JSON.stringify([...sources.files]), () =>
      render(folder, sources, context).catch(reasonOf),
    );
    if (typeof rendered !== 'string') return { file, uses, definitions: definitionsIn(file, rendered), unreadable: [] };
    const malformed = [...sources.files].filter(([name]) => isManifestName(name)).map((source) => readFile(...source));
    return {
      ...joined([...malformed, refused(`${rendered}. Run that command to see why`)]),
      definitions: [],
      file,
      uses,
    };
  } catch (error) {
    return refused(reasonOf(error));
  }
}

function isComplete(document: unknown): boolean {
  const { apiVersion, kind, metadata, items } = document as Record<string, unknown>;
  const { name, generateName } = (metadata ?? {}) as Record<string, unknown>;
  return Boolean(apiVersion && kind && (name || generateName || items));
}

/** A document that is no object of Kubernetes, such as a list of notes, defines nothing. */
export function definitionsIn(file: string, documents: readonly unknown[]): Definition[] {
  return documents.flatMap((document) => {
    const { apiVersion, kind, metadata, items } = (document ?? {}) as Record<string, unknown>;
    if (typeof apiVersion !== 'string' || typeof kind !== 'string') return [];
    if (kind.endsWith('List') && Array.isArray(items)) return definitionsIn(file, items);
    const hasName = typeof (metadata as { name?: unknown } | null | undefined)?.name === 'string';
    return hasName ? [{ file, object: document as Definition['object'] }] : [];
  });
}
