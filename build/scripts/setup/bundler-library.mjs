// Vite needs Rolldown's native library, which is not signed. When Windows refuses it, Rolldown blames a bug in npm and
// advises a reinstallation that cannot help.
import { createRequire } from 'node:module';

/**
 * @param {string} library the folder of the library's package
 * @param {string} platform
 * @param {(library: string) => unknown} load
 * @returns {string | undefined} why the library cannot be used, and what to do
 */
export function bundlerProblem(library, platform = process.platform, load = createRequire(import.meta.url)) {
  if (platform !== 'win32') return undefined;
  try {
    load(library);
    return undefined;
  } catch (error) {
    const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
    if (code !== 'ERR_DLOPEN_FAILED') return undefined;
    // Windows gives its reason in the user's language, so it is quoted and not interpreted.
    return [
      'Windows did not load the library of Rolldown, the bundler that builds Orrery. It says:',
      `  ${message.split(/\r?\n/)[0]}`,
      "If that names a policy, Smart App Control or your company's rules have blocked the library, which is not signed.",
      'Clone and start Orrery in WSL 2 instead, or ask your administrator to allow the library.',
      'You can also turn Smart App Control off in Windows Security, but turning it on again may need a reset of Windows.',
    ].join('\n');
  }
}
