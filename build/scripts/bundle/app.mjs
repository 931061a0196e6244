#!/usr/bin/env node
// Bundles the desktop app: main and preload (CommonJS, as Electron's sandbox wants it) and the utility processes.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { writeParts } from './parts.mjs';
import { root } from '../paths.mjs';
import { asModule, copyResources, processBuilds, RESOURCE_FILES } from './processes.mjs';
import { PROOF_SOURCES, proofSources } from '../suites/proof-program.mjs';

const out = (...parts) => path.join(root, 'out', ...parts);

rmSync(out('hosts'), { recursive: true, force: true });
const data = out('hosts/data');
copyResources(data);
// The chapters as JSON, read by the app's own loader: a start need not read their YAML and Markdown.
const loader = path.join(data, 'loader.mjs');
await build({
  ...asModule,
  sourcemap: false,
  entryPoints: [path.join(root, 'app/course/loader/loader.ts')],
  outfile: loader,
});
const { fingerprint, loadChapter } = await import(pathToFileURL(loader).href);
rmSync(loader);
const chapters = readdirSync(path.join(root, 'labs'))
  .filter((name) => /^\d{3}-/.test(name))
  .flatMap((name) => {
    const folder = path.join(root, 'labs', name);
    try {
      const { chapter, blocks } = loadChapter(folder);
      return [[fingerprint(readFileSync(path.join(folder, 'chapter.md'), 'utf8')), { chapter, blocks }]];
    } catch {
      return []; // the app says what is wrong with it, and where
    }
  });
writeFileSync(path.join(data, 'chapters.json'), JSON.stringify(Object.fromEntries(chapters)));
const results = await Promise.all(Object.values(processBuilds(out())).map((bundle) => bundle()));
const modules = Object.assign({}, ...results.map(({ metafile }) => metafile.inputs));
writeFileSync(path.join(root, PROOF_SOURCES), JSON.stringify(proofSources(modules, RESOURCE_FILES)));
// Whose work ended up inside: for the list of licences and the bill of materials.
writeParts(out('parts.json'), [
  ...results.flatMap((result) => Object.keys(result?.metafile?.inputs ?? {})),
  'node_modules/@lydell/node-pty/index.js',
]);
