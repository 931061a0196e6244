import { decodeText, encodingOf } from '../../base/yaml/decode-text.ts';
import { readYamlDocuments, YamlError } from '../../base/yaml/read-yaml.ts';
import type { NotSimulated } from '../../contracts/explain/not-simulated.ts';

/**
 * Kustomize looks for `---` in a file's bytes, so it reads only the first document of a UTF-16 file, and Flux then
 * prunes the others. Such a file is passed on as UTF-8, so that the warning comes before any loss.
 */
export function withAllDocuments(file: string, bytes: Buffer, warn?: (warning: NotSimulated) => void): Buffer {
  if (encodingOf(bytes) === 'utf-8' || countManifests(bytes) < 2) return bytes;
  warn?.({
    kind: 'limit',
    what: `losing documents of the UTF-16 file ${file}`,
    remedy: 'Kustomize reads only its first one, so real Flux may leave out or prune the others. Save it as UTF-8.',
  });
  return Buffer.from(decodeText(bytes));
}

function countManifests(bytes: Buffer): number {
  try {
    return readYamlDocuments(bytes).filter((document) => (document as { kind?: unknown }).kind).length;
  } catch (error) {
    if (error instanceof YamlError) return 0;
    throw error;
  }
}
