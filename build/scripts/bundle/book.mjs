// Builds the book's website. The same components are compiled twice: to write the pages, and to run in them.
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import * as esbuild from 'esbuild';
import { tsImport } from 'tsx/esm/api';
import { build } from 'vite';
import { cache, root } from '../paths.mjs';

const BROWSERS = ['chrome120', 'firefox125', 'safari17'];
const FONTS = ['@fontsource-variable/inter', '@fontsource-variable/jetbrains-mono'];
/** @type {import('vite').InlineConfig} */
const VITE = { configFile: path.join(root, 'renderer/vite.config.ts'), logLevel: 'warn' };

/** @param {string} folder @returns {Promise<string[]>} the pages' file names */
export async function writeBook(folder) {
  const assets = path.join(folder, 'assets');
  try {
    mkdirSync(assets, { recursive: true });
  } catch (cause) {
    throw new Error(`${folder} is not a folder that can be written to. Name another with --out.`, { cause });
  }
  const { siteOf } = await tsImport('../../../app/cli/book/site.ts', import.meta.url);
  const { map, pages, documents, namedPages } = siteOf(path.join(root, 'labs'), process.env['ORRERY_HOMEPAGE']);
  const writePage = await pageWriter();
  const modules = [...(await bundleReader(assets)), ...(await bundleSearch(assets, documents, namedPages))];
  writeFileSync(path.join(assets, 'licenses.txt'), licencesOf(modules));
  copyFileSync(path.join(root, 'build/resources/icons/32x32.png'), path.join(assets, 'icon.png'));
  copyFileSync(path.join(root, 'build/resources/readme/window.png'), path.join(assets, 'window.png'));
  for (const page of pages) writeFileSync(path.join(folder, page.link), writePage(map, page));
  return pages.map((/** @type {{ link: string }} */ { link }) => link);
}

/** @returns {Promise<(map: unknown, page: unknown) => string>} */
async function pageWriter() {
  const outDir = path.join(cache, 'book-writer');
  await build({ ...VITE, ssr: { noExternal: true }, build: { outDir, sourcemap: false, ssr: 'book/write-page.ts' } });
  return (await import(pathToFileURL(path.join(outDir, 'write-page.js')).href)).writePage;
}

/** @param {string} outDir @returns {Promise<string[]>} the bundled modules */
async function bundleReader(outDir) {
  const result = await build({
    ...VITE,
    // As an option, they would be added to the window's target instead of replacing it.
    plugins: [{ name: 'browsers', config: (config) => void (config.build = { ...config.build, target: BROWSERS }) }],
    build: {
      outDir,
      emptyOutDir: false,
      sourcemap: false,
      cssCodeSplit: false,
      rolldownOptions: {
        input: path.join(root, 'renderer/book/main.ts'),
        // Only Vite's loader of further chunks reads it, and this bundle has none.
        transform: { define: { 'import.meta': '{}' } },
        output: { format: 'iife', entryFileNames: 'book.js', assetFileNames: '[name][extname]' },
      },
    },
  });
  return 'output' in result ? result.output[0].moduleIds : [];
}

/** @param {string} outDir @param {unknown} documents @param {unknown} pages @returns {Promise<string[]>} the bundled modules */
async function bundleSearch(outDir, documents, pages) {
  const contents = `import { siteSearch } from './app/cli/book/site-search.ts';
    globalThis.searchBook = siteSearch(${JSON.stringify(documents)}, ${JSON.stringify(pages)});`;
  const { metafile } = await esbuild.build({
    stdin: { contents, resolveDir: root },
    outfile: path.join(outDir, 'search.js'),
    target: BROWSERS,
    bundle: true,
    minify: true,
    metafile: true,
  });
  return Object.keys(metafile.inputs);
}

/** Orrery's own, and those of the packages that the site contains. @param {string[]} modules */
function licencesOf(modules) {
  const packages = modules.flatMap(
    (id) => /node_modules\/((@[^/]+\/)?[^/]+)/.exec(id.replaceAll('\\', '/'))?.[1] ?? [],
  );
  /** @param {string} title @param {string} folder */
  const textsIn = (title, folder) =>
    readdirSync(folder)
      .filter((name) => /^(licen[cs]e|notice)/i.test(name))
      .map((name) => `==== ${title}: ${name}\n\n${readFileSync(path.join(folder, name), 'utf8')}`);
  const others = [...new Set([...FONTS, ...packages])].sort();
  return [
    ...textsIn('Orrery', root),
    ...others.flatMap((name) => textsIn(name, path.join(root, 'node_modules', name))),
  ].join('\n');
}
