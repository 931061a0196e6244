// How each of the app's programs is bundled, for the build and for `npm run dev`.
import { cpSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { root } from '../paths.mjs';
import { LAB_COMMAND, LABS_TOOL } from '../suites/proof-program.mjs';
import { bundleProgram } from './program.mjs';

/** @type {import('esbuild').BuildOptions} */
const common = {
  bundle: true,
  metafile: true,
  platform: 'node',
  target: 'node20',
  sourcemap: true,
  logLevel: 'error',
  external: ['electron', '@lydell/node-pty', 'cpu-features', '*.node'],
};
/** @type {import('esbuild').BuildOptions} */
export const asModule = {
  ...common,
  format: 'esm',
  banner: {
    js: "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url); const __dirname = import.meta.dirname;",
  },
};

const RESOURCES = 'app/sim/resources';
/** The files that the simulator reads at run time. */
export const RESOURCE_FILES = [
  'columns.json',
  'internal-types.json',
  'protobuf.json',
  'rbac/bootstrap.json',
  'flowcontrol/bootstrap.json',
  'schemas/openapi.json',
  'schemas/parameters.json',
  'schemas/unserved.json',
  'schemas/generated/structure.json',
  'schemas/generated/descriptions.json',
].map((file) => `${RESOURCES}/${file}`);

/** @param {string} data */
export function copyResources(data) {
  mkdirSync(data, { recursive: true });
  for (const file of RESOURCE_FILES) cpSync(path.join(root, file), path.join(data, path.relative(RESOURCES, file)));
}

/** @param {string} out @param {string} main @returns {Record<string, () => Promise<import('esbuild').BuildResult>>} */
export function processBuilds(out, main = 'app/main/main.ts') {
  /** @param {string} entry @param {string} file */
  const script = (entry, file) => () =>
    build({
      ...(file.endsWith('.mjs') ? asModule : { ...common, format: 'cjs' }),
      entryPoints: [path.join(root, entry)],
      outfile: path.join(out, file),
    });
  /** @param {string} entry */
  const program = (entry) => () => bundleProgram(entry, path.join(out, 'hosts'), path.basename(entry, '.ts'));
  return {
    main: script(main, 'main/main.cjs'),
    updates: script('app/main/updates/electron.ts', 'main/updates.cjs'),
    preload: script('app/preload/preload.ts', 'preload/preload.cjs'),
    'cluster-host': program('app/hosts/cluster-host/cluster-host.ts'),
    'build-templates': program('app/hosts/templates/build-templates.ts'),
    challenge: program('app/hosts/challenge.ts'),
    'client-node': program('app/cli/program-runtime/client-node.ts'),
    'program-runtime': script('app/cli/program-runtime/main.ts', 'hosts/program-runtime.mjs'),
    'pty-host': script('app/hosts/pty-host/pty-host.ts', 'hosts/pty-host.mjs'),
    'labs-tool': script(LABS_TOOL, 'hosts/labs-tool.mjs'),
    'self-test': script('app/cli/self-test/main.ts', 'hosts/self-test.mjs'),
    lab: script(LAB_COMMAND, 'hosts/lab.mjs'),
  };
}
