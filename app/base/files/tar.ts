// Writes GNU tar archives, as the simulated `tar` must. tar-stream writes only ustar and pax, and only to a stream.

const BLOCK = 512;
const MAX_NAME_BYTES = 100;

export interface TarAttributes {
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Milliseconds since the epoch. */
  readonly mtime: number;
  readonly userName?: string | undefined;
  readonly groupName?: string | undefined;
}

export interface TarFile {
  readonly name: string;
  readonly data: Uint8Array | string;
  readonly attributes?: TarAttributes;
}

/** With a fixed time, the same files give the same archive. */
const PLAIN_FILE: TarAttributes = { mode: 0o644, uid: 0, gid: 0, mtime: Date.UTC(2026, 0) };

const padded = (bytes: Uint8Array): Buffer => Buffer.concat([bytes], Math.ceil(bytes.length / BLOCK) * BLOCK);

function headerBlock(name: string, type: string, size: number, attributes: TarAttributes, target: string): Buffer {
  const block = Buffer.alloc(BLOCK);
  const octal = (value: number, at: number, length: number): void =>
    void block.write(`${value.toString(8).padStart(length - 1, '0')}\0`, at, 'latin1');
  block.write(name, 0, MAX_NAME_BYTES, 'utf8');
  octal(attributes.mode & 0o7777, 100, 8);
  octal(attributes.uid, 108, 8);
  octal(attributes.gid, 116, 8);
  octal(size, 124, 12);
  octal(Math.floor(attributes.mtime / 1000), 136, 12);
  block.write('        ', 148, 'latin1');
  block.write(type, 156, 'latin1');
  block.write(target, 157, MAX_NAME_BYTES, 'utf8');
  block.write('ustar  \0', 257, 'latin1');
  block.write(attributes.userName ?? '', 265, 'latin1');
  block.write(attributes.groupName ?? '', 297, 'latin1');
  const sum = block.reduce((total, byte) => total + byte, 0);
  block.write(`${sum.toString(8).padStart(6, '0')}\0 `, 148, 'latin1');
  return block;
}

/** What stands before a member's content. @param type `0` for a file, `2` for a link, `5` for a directory */
export function tarHeader(name: string, type: string, size: number, attributes: TarAttributes, target = ''): Buffer {
  const header = headerBlock(name, type, size, attributes, target);
  if (Buffer.byteLength(name) <= MAX_NAME_BYTES) return header;
  const longName = Buffer.from(`${name}\0`);
  return Buffer.concat([headerBlock('././@LongLink', 'L', longName.length, attributes, ''), padded(longName), header]);
}

export function tarArchive(files: readonly TarFile[]): Buffer {
  const members = files.flatMap(({ name, data, attributes = PLAIN_FILE }) => {
    const bytes = Buffer.from(data);
    return [tarHeader(name, '0', bytes.length, attributes), padded(bytes)];
  });
  return Buffer.concat([...members, Buffer.alloc(2 * BLOCK)]);
}
