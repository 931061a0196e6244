import { readFileSync } from 'node:fs';
import path from 'node:path';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';
import { writeWhole } from '../../base/files/index.ts';

export interface StartedProgram {
  /** What V8 had compiled at an earlier start was used. */
  readonly reused: boolean;
  /** Writes down what is compiled by now, for later starts; holds the program up for some 40 ms. */
  keep(): void;
}

/**
 * Runs a program, a file that holds one function `(exports, require, module, __filename, __dirname)`, with what V8 compiled at
 * an earlier start: compiling megabytes of source anew is a quarter of a start's work.
 *
 * @param compiled where that is kept; a missing, damaged or outdated file costs time, nothing else
 */
export function startProgram(file: string, compiled: string, scope: NodeModule): StartedProgram {
  const source = readFileSync(file);
  // `keep` needs only the checksum, so the source's megabytes can be freed.
  const sourceChecksum = crc32(source);
  const cachedData = readCompiled(compiled, sourceChecksum);
  const script = new Script(source.toString('latin1'), { filename: file, ...(cachedData ? { cachedData } : {}) });
  const run = script.runInThisContext() as (...names: unknown[]) => void;
  run(scope.exports, scope.require, scope, file, path.dirname(file));
  return {
    reused: cachedData !== undefined && !script.cachedDataRejected,
    keep: () => keepCompiled(compiled, sourceChecksum, script),
  };
}

/** V8 refuses what another version or other options compiled, and believes the rest: so a checksum over source and code stands first. */
function readCompiled(file: string, sourceChecksum: number): Buffer | undefined {
  try {
    const bytes = readFileSync(file);
    const compiled = bytes.subarray(4);
    return bytes.readUInt32LE(0) === crc32(compiled, sourceChecksum) ? compiled : undefined;
  } catch {
    return undefined;
  }
}

function keepCompiled(file: string, sourceChecksum: number, script: Script): void {
  const compiled = script.createCachedData();
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32LE(crc32(compiled, sourceChecksum));
  try {
    writeWhole(file, Buffer.concat([checksum, compiled]));
  } catch {
    // No room or no permission: the next start takes a little longer, nothing else.
  }
}
