import path from 'node:path';
import type { ContextFile } from '../base/files/build-context.ts';
import { decodeText } from '../base/yaml/decode-text.ts';

const SHELL_ENDINGS = ['.sh', '.bash'];
/** Such a file is a script if it begins with `#!`. */
const OTHER_ENDINGS = ['', '.cgi', '.pl', '.py', '.rb'];
const MAX_SCRIPT_BYTES = 256 * 1024;
const MAX_WARNINGS = 10;

function encodingProblem(bytes: Uint8Array): string | undefined {
  const start = Buffer.from(bytes.subarray(0, 3)).toString('hex');
  if (start === 'efbbbf') return 'begins with a byte order mark (BOM), so Linux misreads its first line';
  return /^(fffe|feff)/.test(start) ? 'is saved as UTF-16, which Linux cannot run' : undefined;
}

/** A build copies the scripts that Windows programs wrote as they are, and they fail later without naming the cause. */
export async function encodingWarnings(files: readonly ContextFile[]): Promise<string[]> {
  const warnings: string[] = [];
  for (const file of files) {
    const ending = path.posix.extname(file.path);
    const isShell = SHELL_ENDINGS.includes(ending);
    if (file.sizeBytes > MAX_SCRIPT_BYTES || !(isShell || OTHER_ENDINGS.includes(ending))) continue;
    // The build itself reports an unreadable file, if it needs that one.
    const bytes = await file.read().catch(() => new Uint8Array());
    const problem = encodingProblem(bytes);
    if (problem && (isShell || decodeText(bytes).startsWith('#!')))
      warnings.push(`Warning: ${JSON.stringify(file.path)} ${problem}. Save it as UTF-8 without a BOM.`);
  }
  return warnings.slice(0, MAX_WARNINGS);
}
