// Containers are merged by name, so a patch with a wrong name adds one. The API server only says that it has no image.
import path from 'node:path';
import { isMap, isScalar, isSeq, visit } from 'yaml';
import { keyName, kindOf, manifestsOf, parseDocuments } from '../../../manifest/manifest.ts';
import type { Command } from '../command/command.ts';
import { helpAt, type ManifestSource } from '../command/manifest-sources.ts';
import { containerNames, objectNamed } from '../command/targets.ts';
import type { Files } from '../surroundings.ts';
import { listOf } from '../wording.ts';
import type { Advice, Rules } from './rule.ts';

/** Kustomizations can list each other. */
const MAX_DEPTH = 4;

interface NamedContainer {
  readonly name: string;
  readonly hasImage: boolean;
  readonly source: ManifestSource;
  readonly offset: number;
}

/** The files and inline patches that a kustomization lists, also through its bases. */
function sourcesOf(files: Files, file: string, depth = 0): ManifestSource[] {
  if (!files.isFolder(file)) return [{ file, text: files.read(file) ?? '' }];
  const [document] = parseDocuments(files.read(`${file}/kustomization.yaml`) ?? '');
  const sources: ManifestSource[] = [];
  if (!document || depth === MAX_DEPTH) return sources;
  visit(document, {
    Scalar(place, { value }) {
      if (place === 'key' || typeof value !== 'string' || !value) return;
      if (value.includes('\n')) sources.push({ file: undefined, text: value });
      else sources.push(...sourcesOf(files, path.posix.join(file, value), depth + 1));
    },
  });
  return sources;
}

/** @param fullName the object's, with any prefix and suffix that Kustomize gave it */
function containersIn(source: ManifestSource, kind: string, fullName: string): NamedContainer[] {
  const found: NamedContainer[] = [];
  for (const manifest of parseDocuments(source.text).flatMap(manifestsOf)) {
    const ownName = keyName(manifest.getIn(['metadata', 'name'], true));
    if ((kindOf(manifest).kind || kind) !== kind || !fullName.includes(ownName)) continue;
    visit(manifest, {
      Pair(_, { key, value }) {
        if (keyName(key) !== 'containers' || !isSeq(value)) return;
        for (const container of value.items.filter(isMap)) {
          const name: unknown = container.get('name', true);
          if (isScalar(name))
            found.push({ name: keyName(name), hasImage: container.has('image'), source, offset: name.range?.[0] ?? 0 });
        }
      },
    });
  }
  return found;
}

function addedContainer(command: Command, kind: string, name: string): Advice {
  const file = command.flag('kustomize', 'patch-file')?.value;
  const sources = file ? sourcesOf(command.around.files, file) : [{ file, text: command.flag('patch')?.value ?? '' }];
  const written = sources.flatMap((source) => containersIn(source, kind, name));
  const existing = command.flag('kustomize')
    ? written.filter(({ hasImage }) => hasImage).map((one) => one.name)
    : containerNames(objectNamed(command, name, [kind]));
  const added = written.find((one) => !one.hasImage && !existing.includes(one.name));
  if (!added || existing.length === 0) return undefined;
  const message = `The patch names the container ${added.name}, but the ${kind} has only ${listOf([...new Set(existing)])}. Containers are merged by name, so this adds one without an image. Correct the name.`;
  return added.source.file ? helpAt(command, added.source, added.offset, message) : message;
}

export const PATCHED_CONTAINER: Rules = {
  'patch-adds-container': {
    program: 'kubectl',
    when: /(\w+)(?:\.[\w.]+)? "([^"]*)" is invalid:[^]*\.containers\[\d+\]\.image: Required/,
    say: addedContainer,
  },
};
