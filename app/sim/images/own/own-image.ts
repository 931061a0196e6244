import { DirectoryNode, FileNode } from '../../linux/filesystem/inode.ts';
import { recordInode, restoreDirectory, type InodeRecord } from '../../linux/filesystem/tree-record.ts';
import type { FileTree } from '../../linux/filesystem/file-tree.ts';
import { baseOf, parentOf } from '../../linux/filesystem/filesystem.ts';
import type { Program } from '../../linux/processes/process.ts';
import { toolsOf } from '../../userland/tools/index.ts';
import { ALPINE_PACKAGES, DEBIAN_PACKAGES } from '../../userland/tools/installable.ts';
import { splitReference, type ImageFinder } from '../catalogue.ts';
import { image, type Image } from '../image.ts';
import { standInImage } from '../stand-in/image.ts';
import { standInProgram } from '../stand-in/program.ts';

export type ImageConfig = Partial<
  Pick<Image, 'entrypoint' | 'command' | 'env' | 'workingDir' | 'user' | 'stopSignal' | 'exposedPorts' | 'volumes'>
>;

/** What one build step changed. */
export interface Layer {
  readonly files?: InodeRecord | undefined;
  /** Programs are code, so they are stored by name. */
  readonly programs: readonly (readonly [path: string, name: string])[];
}

/** An image that the learner built, tagged or added, as it is stored. */
export interface OwnImage {
  /** `scratch`, or a public image. One that is not in the catalogue is a stand-in. */
  readonly base: string;
  readonly layers: readonly Layer[];
  readonly config: ImageConfig;
  readonly sizeBytes: number;
  /** Its build skipped something that is not simulated. */
  readonly isIncomplete?: boolean;
}

export function assemble({ base, layers, config, isIncomplete }: OwnImage, findImage: ImageFinder): Image {
  const lower = baseImage(base, findImage);
  return {
    ...lower,
    ...config,
    ...(config.user === undefined ? {} : { isUserGuessed: false }),
    ...(isIncomplete ? { standIn: {}, missingProgram: standInProgram } : {}),
    layers: layers.map((layer) => (tree) => applyLayer(tree, layer, lower)),
  };
}

function baseImage(base: string, findImage: ImageFinder): Image {
  if (base === 'scratch') return image({ repository: base, tags: {} });
  const { repository, tag = 'latest' } = splitReference(base);
  return findImage(base)?.image ?? standInImage(repository, tag);
}

function programsOf(base: Image): Map<string, Program> {
  const packages = [...Object.values(DEBIAN_PACKAGES), ...Object.values(ALPINE_PACKAGES)];
  return new Map([
    ...packages.flatMap(({ programs }) => Object.entries(programs)),
    ...toolsOf(base),
    ...Object.entries(base.programs),
  ]);
}

function applyLayer(tree: FileTree, { files, programs }: Layer, base: Image): void {
  if (files) restoreDirectory(tree.root, files);
  for (const [path, name] of programs) {
    const attributes = { mode: 0o755, uid: 0, gid: 0, mtime: tree.now() };
    const program = programsOf(base).get(name) ?? standInProgram;
    tree.directory(parentOf(path)).set(baseOf(path), new FileNode(tree, attributes, new Uint8Array(64), program));
  }
}

export function recordLayer({ root }: FileTree, base: Image): Layer {
  const names = new Map([...programsOf(base)].map(([name, program]) => [program, name]));
  const programsIn = (directory: DirectoryNode, path: string): Layer['programs'] =>
    directory.ownEntries.flatMap(([name, node]) => {
      if (node instanceof DirectoryNode) return programsIn(node, `${path}/${name}`);
      return node instanceof FileNode && node.program
        ? [[`${path}/${name}`, names.get(node.program) ?? name] as const]
        : [];
    });
  return { files: recordInode(root), programs: programsIn(root, '') };
}
