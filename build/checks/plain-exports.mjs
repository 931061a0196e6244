import { ssrModuleExportsKey } from 'vite/module-runner';

/**
 * Runs in the test's worker, at the end of a module.
 * @param {Record<string, unknown>} exported
 */
function replaceGetters(exported) {
  for (const [name, value] of Object.entries(exported)) {
    // In a cycle of imports, a re-exported name may have no value yet.
    if (value !== undefined) Object.defineProperty(exported, name, { value, writable: true });
  }
  // V8 keeps the object as a hash table until a property is looked up through it as a prototype.
  const heir = Object.create(exported);
  for (const name in heir) void heir[name];
}

/**
 * Vitest turns each use of an imported name into a call of a getter, and into two through an `index.ts`. The simulator
 * makes millions of these calls. A constant needs no getter once its module has run.
 * @returns {import('vite').Plugin}
 */
export function plainExports() {
  return {
    name: 'plain-exports',
    enforce: 'post',
    transform: {
      filter: { id: /\/app\/.*\.ts$/, code: { exclude: /\bexport (let|var)\b/ } },
      handler: (code) => ({ code: `${code}\n;(${replaceGetters.toString()})(${ssrModuleExportsKey});`, map: null }),
    },
  };
}
