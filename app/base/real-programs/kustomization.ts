// What kustomize would read for a kustomization, so that it can be given copies of just those files.
import { readYaml } from '../yaml/read-yaml.ts';

export const KUSTOMIZATION_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

const fields = (names: string): ReadonlySet<string> => new Set(names.toLowerCase().split(' '));
const PLAIN_FIELDS = fields(
  'apiVersion kind metadata namespace namePrefix nameSuffix commonLabels labels commonAnnotations images imageTags ' +
    'replicas vars generatorOptions sortOptions buildMetadata',
);
/** Lists of paths. */
const PATH_FIELDS = fields('resources bases components configurations patchesStrategicMerge');
/** Lists of objects, which name files in {@link PATH_KEYS}. */
const ENTRY_FIELDS = fields('patches patchesJson6902 replacements configMapGenerator secretGenerator');
const PATH_KEYS = fields('path files envs env');
/** Plug-ins and schemas name further files, URLs and programs in formats of their own. */
const PLUGIN_FIELDS = fields(
  'generators transformers validators helmCharts helmGlobals helmChartInflationGenerator openapi crds',
);

/** Go matches JSON keys without regard to case, also for letters such as the long s. */
const folded = (key: string): string => key.normalize('NFKC').toLowerCase();
const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
const strings = (value: unknown): string[] => [value].flat().filter((item) => typeof item === 'string');

/** Disks that ignore case also take the dotless i for an i, and HFS+ skips invisible characters. */
const onAnyDisk = (name: string): string => folded(name.replace(/\p{DI}/gu, '')).toUpperCase();

export const isKustomizationName = (name: string): boolean =>
  KUSTOMIZATION_NAMES.map(onAnyDisk).includes(onAnyDisk(name));
export const isRemoteReference = (reference: string): boolean => /[:@?]|^github\.com/i.test(reference);

/** The paths that a field names. They cannot be told for a plug-in's field or an unknown one. */
export function referencesOfField(key: string, value: unknown): string[] | 'plugin' | 'unknown' {
  const field = folded(key);
  if (PLAIN_FIELDS.has(field)) return [];
  if (field === 'patchesstrategicmerge') return strings(value).filter((patch) => !isInlinePatch(patch));
  if (PATH_FIELDS.has(field)) return strings(value);
  if (ENTRY_FIELDS.has(field)) return [value].flat().filter(isRecord).flatMap(pathsOfEntry);
  return PLUGIN_FIELDS.has(field) ? 'plugin' : 'unknown';
}

/**
 * The files to give kustomize for a kustomization, by their names in its folder. As JSON, it reads exactly what was
 * checked. Inline patches become files, because kustomize loads one that it cannot parse as a path or a URL.
 */
export function rewriteKustomization(name: string, kustomization: object): Map<string, string> {
  const files = new Map<string, string>();
  const toFile = (patch: unknown): unknown => {
    if (typeof patch !== 'string' || !isInlinePatch(patch)) return patch;
    const file = `.inline-patch-${files.size + 1}.yaml`;
    files.set(file, patch);
    return file;
  };
  const entries = Object.entries(kustomization).map(([key, value]: [string, unknown]) =>
    folded(key) === 'patchesstrategicmerge' && Array.isArray(value) ? [key, value.map(toFile)] : [key, value],
  );
  return files.set(name, JSON.stringify(Object.fromEntries(entries)));
}

function isInlinePatch(patch: string): boolean {
  try {
    return patch.includes('\n') && isRecord(readYaml(patch).value);
  } catch {
    return false;
  }
}

function pathsOfEntry(entry: Record<string, unknown>): string[] {
  return Object.entries(entry).flatMap(([key, value]) => {
    if (!PATH_KEYS.has(folded(key))) return [];
    return strings(value).map((path) => (folded(key) === 'files' ? path.replace(/^[^=]*=/, '') : path));
  });
}
