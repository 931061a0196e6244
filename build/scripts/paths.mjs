// Where things are, for all scripts.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..');
/** An installed package has no sources, and its folder may be read-only. */
export const isCheckout = existsSync(path.join(root, 'app/main'));
export const cache = isCheckout
  ? path.join(root, '.cache')
  : (await import('env-paths')).default('orrery', { suffix: '' }).cache;
export const tools = path.join(cache, 'tools');
export const headlessBundle = path.join(root, 'out/cluster/headless.cjs');
export const committedRecordings = path.join(root, 'e2e/conformance/recordings');
