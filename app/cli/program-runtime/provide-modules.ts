import Module from 'node:module';
import { readOwnSource } from './own-source.ts';

interface Provided {
  /** URLs by specifier. */
  readonly urls: Readonly<Record<string, string>>;
  /** Sources by URL. */
  readonly sources: Readonly<Record<string, string>>;
}

type Next = (...args: unknown[]) => unknown;

const PACKAGE_URL = 'orrery:package';
const PACKAGE_KEY = 'orrery.package';

/** It may run in another thread, as text, so it uses nothing outside itself. */
function hooksFor({ urls, sources }: Provided, readOwn: typeof readOwnSource): object {
  return {
    resolve: (specifier: string, context: unknown, next: Next) =>
      Object.hasOwn(urls, specifier) ? { url: urls[specifier], shortCircuit: true } : next(specifier, context),
    load(url: string, context: object, next: Next) {
      if (Object.hasOwn(sources, url)) return { format: 'module', source: sources[url], shortCircuit: true };
      const own = readOwn(url);
      if (!own) return next(url, context);
      // Given its source here, CommonJS would get a `require` that cannot load the package.
      return own.format === 'commonjs' ? next(url, { ...context, format: own.format }) : { ...own, shortCircuit: true };
    },
  };
}

/** Lets `import` find a package that is loaded already, and read the learner's files. */
export function provideModules(provided: { readonly name: string; readonly exports: object }): void {
  Reflect.set(globalThis, Symbol.for(PACKAGE_KEY), provided.exports);
  const names = Object.keys(provided.exports).filter((name) => name !== 'default');
  const source = `const all = globalThis[Symbol.for('${PACKAGE_KEY}')];
export default all;
export const { ${names.join(', ')} } = all;`;
  const modules: Provided = {
    urls: { [provided.name]: PACKAGE_URL },
    sources: { [PACKAGE_URL]: source },
  };
  // The fallback Electron has only the hooks that need a thread.
  const { registerHooks } = Module as { registerHooks?: (hooks: object) => void };
  if (registerHooks) return registerHooks(hooksFor(modules, readOwnSource));
  const hooks = `export const { resolve, load } = (${hooksFor.toString()})(${JSON.stringify(modules)}, ${readOwnSource.toString()});`;
  Module.register(`data:text/javascript,${encodeURIComponent(hooks)}`);
}
