import { OrreryError } from '../errors/index.ts';
import { withLineEndsOf } from './line-ends.ts';

/** How a text file is stored. Saving keeps it. */
export interface TextFormat {
  readonly encoding: 'utf-8' | 'utf-16le' | 'utf-16be';
  readonly hasBom: boolean;
  /** The text with its own line ends, which may be mixed. */
  readonly stored: string;
}

const BOM = '\ufeff';
/** Windows PowerShell's `>` writes UTF-16. */
const ENCODING_BY_BOM: Readonly<Record<string, TextFormat['encoding']>> = { fffe: 'utf-16le', feff: 'utf-16be' };

/** Undefined for bytes that are not text: saving them as text would damage the file. */
export function decodeText(bytes: Buffer): { text: string; format: TextFormat } | undefined {
  const encoding = ENCODING_BY_BOM[bytes.toString('hex', 0, 2)] ?? 'utf-8';
  let raw: string;
  try {
    raw = new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
  if (raw.includes('\0')) return undefined;
  const hasBom = raw.startsWith(BOM);
  const stored = raw.slice(hasBom ? 1 : 0);
  return { text: stored.replaceAll(/\r\n?/g, '\n'), format: { encoding, hasBom, stored } };
}

/** As `decodeText`. @throws `not-text`, naming the file and what its encoding seems to be */
export function decodeTextFile(name: string, bytes: Buffer): { text: string; format: TextFormat } {
  const decoded = decodeText(bytes);
  if (decoded) return decoded;
  throw new OrreryError('not-text', `${name} is not UTF-8 text: ${otherEncoding(bytes)}.`, {
    remedy: 'Save it as UTF-8, and try again.',
  });
}

function otherEncoding(bytes: Buffer): string {
  if (bytes.includes(0)) return 'it is binary, UTF-32, or UTF-16 without a byte order mark';
  const garbled = bytes.toString();
  const line = garbled.slice(0, garbled.indexOf('\uFFFD')).split('\n').length;
  return `line ${line} has a character in another encoding, such as Windows-1252`;
}

export function encodeText(text: string, format: TextFormat | undefined): Buffer {
  if (!format) return Buffer.from(text);
  const raw = (format.hasBom ? BOM : '') + withLineEndsOf(format.stored, text);
  if (format.encoding === 'utf-8') return Buffer.from(raw);
  const littleEndian = Buffer.from(raw, 'utf16le');
  return format.encoding === 'utf-16le' ? littleEndian : littleEndian.swap16();
}
