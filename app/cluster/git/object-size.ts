// A huge file can be small on disk, and the library tells its size only by unpacking it. See gitformat-pack(5).
import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';

/** Enough of a compressed object to hold its header. */
const HEADER_BYTES = 512;
const OID_BYTES = 20;
/** An index has its version and 256 running counts, then every object's id, checksum and offset. */
const INDEX_IDS_AT = 8 + 256 * 4;
const OFFSET_DELTA = 6;
const REF_DELTA = 7;

/** The size of a blob in bytes, read from its header. Zero if it is missing. */
export function blobSize(gitdir: string, oid: string): number {
  const loose = path.join(gitdir, 'objects', oid.slice(0, 2), oid.slice(2));
  if (fs.existsSync(loose))
    return Number(/^blob (\d+)/.exec(inflateStart(headerAt(loose, 0)).toString('latin1'))?.[1] ?? 0);
  const packs = path.join(gitdir, 'objects', 'pack');
  for (const name of fs.readdirSync(packs).filter((file) => file.endsWith('.idx'))) {
    const offset = offsetIn(fs.readFileSync(path.join(packs, name)), oid);
    if (offset !== undefined) return packedSize(headerAt(path.join(packs, name.replace(/idx$/, 'pack')), offset));
  }
  return 0;
}

function offsetIn(index: Buffer, oid: string): number | undefined {
  const count = index.readUInt32BE(INDEX_IDS_AT - 4);
  const at = index.subarray(INDEX_IDS_AT, INDEX_IDS_AT + count * OID_BYTES).indexOf(oid, 0, 'hex');
  const offsetsAt = INDEX_IDS_AT + count * (OID_BYTES + 4);
  return at < 0 ? undefined : index.readUInt32BE(offsetsAt + (at / OID_BYTES) * 4);
}

function packedSize(entry: Buffer): number {
  const type = (entry[0]! >> 4) & 7;
  const { value, rest } = readNumber(entry);
  // The type takes three bits out of the number's first byte.
  if (type !== OFFSET_DELTA && type !== REF_DELTA) return (value % 16) + Math.floor(value / 128) * 16;
  const delta = inflateStart(type === REF_DELTA ? rest.subarray(OID_BYTES) : readNumber(rest).rest);
  const afterBaseSize = readNumber(delta).rest;
  return readNumber(afterBaseSize).value;
}

/** Seven bits a byte, lowest first. The eighth says that another byte follows. */
function readNumber(bytes: Buffer): { value: number; rest: Buffer } {
  const length = bytes.findIndex((byte) => byte < 128) + 1;
  const value = bytes.subarray(0, length).reduceRight((higher, byte) => higher * 128 + (byte % 128), 0);
  return { value, rest: bytes.subarray(length) };
}

function headerAt(file: string, position: number): Buffer {
  const header = Buffer.alloc(HEADER_BYTES);
  const descriptor = fs.openSync(file, 'r');
  try {
    return header.subarray(0, fs.readSync(descriptor, header, { position }));
  } finally {
    fs.closeSync(descriptor);
  }
}

const inflateStart = (bytes: Buffer): Buffer => zlib.inflateSync(bytes, { finishFlush: zlib.constants.Z_SYNC_FLUSH });
