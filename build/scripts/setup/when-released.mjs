import { setTimeout as delay } from 'node:timers/promises';

const HELD = ['EPERM', 'EACCES', 'EBUSY', 'ENOTEMPTY'];
const TRIES = 50;
const PAUSE_MS = 200;

/**
 * Repeats a rename or removal while a virus scanner holds the new program. The set-up runs before the app is built, so it
 * cannot use app/base/files.
 * @param {() => void} change
 */
export async function whenReleased(change) {
  for (let tries = 1; ; tries++) {
    try {
      return change();
    } catch (error) {
      const { code = '' } = /** @type {NodeJS.ErrnoException} */ (error);
      if (!HELD.includes(code) || tries === TRIES) throw error;
      await delay(PAUSE_MS);
    }
  }
}
