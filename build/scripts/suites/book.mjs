import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { capture } from '../run.mjs';
import { lowPriority } from './priority.mjs';

/** Every page is rendered without a browser, so a component that touches the DOM outside an effect fails here.
 * @returns {Promise<import('./report.mjs').Result>} */
export async function bookBuilds() {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-book-'));
  try {
    const { code, output } = await capture(
      ...lowPriority(process.execPath, ['build/scripts/book.mjs', '--out', folder]),
    );
    return code === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1, output };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
