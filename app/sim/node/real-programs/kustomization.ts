import {
  isKustomizationName,
  isRemoteReference,
  KUSTOMIZATION_NAMES,
  referencesOfField,
  rewriteKustomization,
} from '../../../base/real-programs/kustomization.ts';
import { readYaml, YamlError } from '../../../base/yaml/read-yaml.ts';
import { baseOf, join, parentOf } from '../../linux/filesystem/filesystem.ts';
import type { FileCopies } from './file-copies.ts';
import { CommandError, refusal } from './refusal.ts';

/** Copies a kustomization and all that it refers to. */
export function provideKustomization(copies: FileCopies, typed: string): string {
  const directory = copies.resolve(typed);
  if (!copies.files.isDirectory(directory))
    throw new CommandError(
      `must build at directory: not a valid directory: lstat ${directory}: no such file or directory`,
    );
  visit(copies, directory, new Set());
  // Absolute: kustomize would take a relative name such as github.com/a/b for a repository.
  return copies.argumentFor(directory);
}

/** Where names ignore case, kustomize could open such a copy in place of one that is missing on the node. */
export function refuseUncheckedKustomizations(copies: FileCopies): void {
  const unchecked = copies.verbatim().find((path) => isKustomizationName(baseOf(path)));
  if (unchecked) throw refusal(`passing ${unchecked} beside a kustomization`);
}

function visit(copies: FileCopies, directory: string, seen: Set<string>): void {
  if (seen.has(directory)) return;
  seen.add(directory);
  copies.copy(directory, 0);
  for (const file of KUSTOMIZATION_NAMES.map((name) => join(directory, name))) {
    if (!copies.files.isFile(file)) continue;
    const kustomization = read(copies, file);
    for (const [name, text] of rewriteKustomization(baseOf(file), kustomization))
      copies.put(join(directory, name), text);
    for (const reference of referencesOf(kustomization)) {
      const path = resolveReference(copies, directory, reference);
      if (copies.files.isDirectory(path)) visit(copies, path, seen);
      else if (isKustomizationName(baseOf(path))) visit(copies, parentOf(path), seen);
      else copies.copy(path);
    }
  }
}

function read(copies: FileCopies, file: string): Record<string, unknown> {
  try {
    const { value = {} } = readYaml(copies.files.read(file));
    if (typeof value === 'object' && value && !Array.isArray(value)) return value as Record<string, unknown>;
    throw new CommandError('invalid Kustomization: json: cannot unmarshal into Go value of type types.Kustomization');
  } catch (error) {
    throw error instanceof YamlError ? new CommandError(`invalid Kustomization: yaml: ${error.message}`) : error;
  }
}

function referencesOf(kustomization: Record<string, unknown>): string[] {
  return Object.entries(kustomization).flatMap(([key, value]) => {
    const references = referencesOfField(key, value);
    if (references === 'plugin') throw refusal(`the kustomization field ${key}`);
    if (references === 'unknown') throw new CommandError(`invalid Kustomization: json: unknown field "${key}"`);
    return references;
  });
}

function resolveReference(copies: FileCopies, directory: string, reference: string): string {
  if (isRemoteReference(reference)) throw refusal(`the remote resource ${reference}`);
  let depth = directory.split('/').filter(Boolean).length;
  const leavesRoot = reference.split('/').some((name) => {
    if (name !== '' && name !== '.') depth += name === '..' ? -1 : 1;
    return depth < 0;
  });
  if (reference.startsWith('/') || reference.includes('\\') || leavesRoot)
    throw refusal(`the path ${reference} in a kustomization`);
  return copies.resolve(reference, directory);
}
