// A simulated program is code, so a file that holds one is saved with a name: its path in the image, or that in its package.
import type { FileTree } from '../../linux/filesystem/file-tree.ts';
import { DirectoryNode, FileNode } from '../../linux/filesystem/inode.ts';
import type { Program } from '../../linux/processes/process.ts';
import { ALPINE_PACKAGES, DEBIAN_PACKAGES } from '../../userland/tools/installable.ts';

type NamedProgram = readonly [name: string, program: Program];

export function programName(tree: FileTree, program: Program): string | undefined {
  for (const [name, known] of programsOf(tree)) if (known === program) return name;
  return undefined;
}

export function programNamed(tree: FileTree, name: string): Program | undefined {
  for (const [known, program] of programsOf(tree)) if (known === name) return program;
  return undefined;
}

function* programsOf({ root }: FileTree): Generator<NamedProgram> {
  for (let layer = root.lower; layer; layer = layer.lower) yield* programsIn(layer, '');
  for (const [system, packages] of Object.entries({ debian: DEBIAN_PACKAGES, alpine: ALPINE_PACKAGES })) {
    for (const [packageName, { programs }] of Object.entries(packages))
      for (const [name, program] of Object.entries(programs)) yield [`${system}:${packageName}:${name}`, program];
  }
}

function* programsIn(directory: DirectoryNode, path: string): Generator<NamedProgram> {
  for (const [name, node] of directory.ownEntries) {
    if (node instanceof DirectoryNode) yield* programsIn(node, `${path}/${name}`);
    else if (node instanceof FileNode && node.program) yield [`${path}/${name}`, node.program];
  }
}
