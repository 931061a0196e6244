import { tools } from '../paths.mjs';
import { ensureProgram } from '../setup/programs.mjs';

/** @typedef {{ file: string, version: string, source: string, sha256: string }} Program */

/**
 * An installed app downloads nothing, so a release needs all three programs as their makers released them.
 * Only a build on the fallback runtime, which is for tests, may do without kind.
 * @param {{ fallback: boolean }} runtime @param {(name: string) => Promise<Program>} ensure
 * @returns {Promise<Record<string, Program>>}
 */
export async function bundledPrograms({ fallback }, ensure = ensureProgram) {
  /** @type {Record<string, Program>} */
  const programs = { kubectl: await ensure('kubectl'), helm: await ensure('helm') };
  try {
    programs['kind'] = await ensure('kind');
  } catch (error) {
    if (!fallback) throw error;
    console.warn(`kind is not inside: ${/** @type {Error} */ (error).message.split('\n')[0]}`);
  }
  for (const [name, { source }] of Object.entries(programs)) {
    if (source === 'conda-forge' && !fallback)
      throw new Error(
        `${name} is conda-forge's build, which is for tests only. Remove ${tools}, check the network and run this again.`,
      );
  }
  return programs;
}
