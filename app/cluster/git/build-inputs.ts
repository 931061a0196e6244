// Decides which files of a commit Kustomize gets. models fluxcd/pkg/kustomize: Generator
import { posix } from 'node:path';
import {
  isKustomizationName,
  isRemoteReference,
  KUSTOMIZATION_NAMES,
  referencesOfField,
  rewriteKustomization,
} from '../../base/real-programs/kustomization.ts';
import { isPortablePath } from '../../base/real-programs/protocol.ts';
import { readYaml, readYamlDocuments } from '../../base/yaml/read-yaml.ts';
import { FluxError, type BuildOptions } from '../git.ts';

type Files = ReadonlyMap<string, Buffer>;
type Fields = Record<string, unknown>;

export const buildFailure = (message: string): FluxError =>
  new FluxError('BuildFailed', `kustomize build failed: ${message}`);

/** The folder to build, and only the files that its kustomization leads to. Each reference has been checked. */
export function buildInputs(files: Files, options: BuildOptions): { folder: string; inputs: Files } {
  // As in Flux, a path that climbs above the repository stops at its top.
  const folder = posix.resolve('/', options.path ?? '').slice(1) || '.';
  if (files.has(folder)) throw buildFailure(`${folder}: not a directory`);
  if (folder !== '.' && filesBelow(files, folder).length === 0)
    throw new FluxError('ArtifactFailed', `kustomization path not found: stat ${folder}: no such file or directory`);
  const inputs = new Map<string, Buffer>();
  const addKustomization = (file: string, fields: Fields): void => {
    for (const [name, text] of rewriteKustomization(posix.basename(file), fields))
      inputs.set(posix.join(posix.dirname(file), name), Buffer.from(text));
    for (const reference of referencesOf(file, fields)) visit(resolve(file, reference));
  };
  const visit = (name: string): void => {
    const file = files.has(name) ? name : kustomizationIn(files, name);
    if (!file && filesBelow(files, name).length > 0)
      throw buildFailure(
        `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${name}'`,
      );
    // Kustomize has its own words for a missing file.
    if (!file || inputs.has(file)) return;
    if (isKustomizationName(posix.basename(file))) addKustomization(file, parse(files, file));
    else inputs.set(file, files.get(file)!);
  };
  const own = kustomizationIn(files, folder);
  const fields = own ? parse(files, own) : { resources: scan(files, folder) };
  addKustomization(own ?? posix.join(folder, 'kustomization.yaml'), withOptions(fields, options));
  const unportable = [...inputs.keys()].find((file) => !isPortablePath(`/${file}`));
  if (unportable) {
    const what = `the file name ${JSON.stringify(unportable)}`;
    throw FluxError.notSimulated({ kind: 'limit', what, remedy: 'Use a name that Windows allows too.' }, 'BuildFailed');
  }
  return { folder, inputs };
}

const filesBelow = (files: Files, folder: string): string[] =>
  [...files.keys()].filter((file) => folder === '.' || file.startsWith(`${folder}/`));

const kustomizationIn = (files: Files, folder: string): string | undefined =>
  KUSTOMIZATION_NAMES.map((name) => posix.join(folder, name)).find((file) => files.has(file));

function parse(files: Files, file: string): Fields {
  try {
    return (readYaml(files.get(file)!).value ?? {}) as Fields;
  } catch (error) {
    throw buildFailure(`${file}: yaml: ${(error as Error).message}`);
  }
}

/** Without a kustomization, every YAML file below the folder counts. A subfolder that has one counts as a whole. */
function scan(files: Files, folder: string): string[] {
  const resources = filesBelow(files, folder).flatMap((file) => {
    const parts = posix.relative(`/${folder}`, `/${file}`).split('/');
    const subfolders = parts.slice(1).map((_, index) => parts.slice(0, index + 1).join('/'));
    const base = subfolders.find((subfolder) => kustomizationIn(files, posix.join(folder, subfolder)));
    if (base) return `./${base}`;
    if (!/\.ya?ml$/.test(file)) return [];
    checkManifests(file, files.get(file)!);
    return `./${parts.join('/')}`;
  });
  return [...new Set(resources)];
}

function checkManifests(file: string, bytes: Buffer): void {
  try {
    for (const document of readYamlDocuments(bytes))
      if (!(document as Fields)['kind']) throw new Error('missing Resource metadata');
  } catch (error) {
    throw new FluxError('BuildFailed', `failed to decode Kubernetes YAML from ${file}: ${(error as Error).message}`);
  }
}

function withOptions(own: Fields, options: BuildOptions): Fields {
  const { targetNamespace, namePrefix, nameSuffix, patches = [], components = [], images = [] } = options;
  const listed = (field: string): unknown[] => [own[field] ?? []].flat();
  const isReplaced = (image: unknown): boolean =>
    images.some(({ name }) => name === (image as Fields | null)?.['name']);
  return {
    // An empty folder is no error.
    resources: [],
    ...own,
    ...(targetNamespace && { namespace: targetNamespace }),
    ...(namePrefix && { namePrefix }),
    ...(nameSuffix && { nameSuffix }),
    patches: [...listed('patches'), ...patches],
    components: [...listed('components'), ...components],
    images: [...listed('images').filter((image) => !isReplaced(image)), ...images],
  };
}

function referencesOf(file: string, fields: Fields): string[] {
  return Object.entries(fields).flatMap(([key, value]) => {
    const references = referencesOfField(key, value);
    if (references === 'unknown') throw buildFailure(`${file}: invalid Kustomization: json: unknown field "${key}"`);
    if (references !== 'plugin') return references;
    throw FluxError.notSimulated({ kind: 'field', what: `the field ${key} in ${file}` }, 'BuildFailed');
  });
}

function resolve(file: string, reference: string): string {
  if (isRemoteReference(reference)) {
    const what = `the remote base ${reference} in ${file}`;
    throw FluxError.notSimulated({ kind: 'field', what, remedy: 'Copy its files into the repository.' }, 'BuildFailed');
  }
  const name = posix.join(posix.dirname(file), reference).replace(/\/$/, '');
  if (/^\/|\\/.test(reference) || /^\.\.(\/|$)/.test(name))
    throw buildFailure(`fs-security-constraint: ${file} refers to '${reference}', which is outside the repository`);
  return name;
}
