import { Content, zeros } from './content.ts';
import { DeviceNode, FileNode, type DirectoryNode } from './inode.ts';

/** A disk without a file system: as many bytes as it has, to be read and written anywhere. */
export class BlockNode extends DeviceNode {
  /** Where the bytes are. */
  readonly file: FileNode;

  constructor(file: FileNode) {
    super(
      file.tree,
      { mode: 0o660, uid: 0, gid: 6, mtime: file.mtime },
      { device: { major: 8, minor: 16, isBlock: true } },
    );
    this.file = file;
  }
}

const NAME = 'block';

/** The device of a volume, made when it is first asked for; what is on it stays with the volume. */
export function blockDeviceOf(root: DirectoryNode, bytes: number): BlockNode {
  const known = root.get(NAME);
  if (known instanceof FileNode) {
    const { size } = known;
    for (const chunk of zeros(bytes - size)) known.content.append(chunk);
    if (bytes > size) root.tree.changed(known, [size, bytes]);
    return new BlockNode(known);
  }
  const content = new Content();
  for (const chunk of zeros(bytes)) content.append(chunk);
  const file = new FileNode(root.tree, { mode: 0o660, uid: 0, gid: 6, mtime: root.tree.now() }, content);
  root.set(NAME, file);
  return new BlockNode(file);
}
