#!/usr/bin/env node
// npm run dist [-- --dir] [--target LIST] [--as VERSION] [--quick] [--for-tests]
//
// Installers of this machine's system by electron-builder, into dist/. Where Electron's own download is blocked, the app is built
// around the runtime for tests and is marked as not for distribution, in its name and inside.
//
//   --dir            an unpacked app only
//   --target LIST    some installers only: deb,AppImage
//   --as VERSION     another version than package.json's
//   --quick          hardly compressed, for tests
//   --for-tests      with the inspector on, so that tests can drive it, and marked as not for distribution
import { createHash } from 'node:crypto';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { ensureAppImageTools } from './installers/appimage/tools.mjs';
import { readArguments } from './arguments.mjs';
import { bootstrap, ensureApp } from './bootstrap.mjs';
import { builderOverrides, NOT_FOR_DISTRIBUTION } from './installers/builder-overrides.mjs';
import { ensureElectron } from './setup/electron.mjs';
import { packedFolder } from './installers/packed-layout.mjs';
import { billOfMaterials, licences, listParts } from './bundle/parts.mjs';
import { cache, root } from './paths.mjs';
import { bundledPrograms } from './installers/bundled-programs.mjs';
import { capture } from './run.mjs';

const staging = path.join(cache, 'package');
const output = path.join(root, 'dist');
const readJson = (file) => JSON.parse(readFileSync(path.join(root, file), 'utf8'));
const sha256 = (file) => createHash('sha256').update(readFileSync(file)).digest('hex');

async function stageTools(runtime) {
  const target = path.join(staging, 'tools');
  mkdirSync(target, { recursive: true });
  const programs = await bundledPrograms(runtime);
  return Object.entries(programs).map(([name, { file, version, sha256: wanted }]) => {
    const sum = sha256(file);
    if (sum !== wanted) throw new Error(`${file} is not the one that was fetched: its checksum is sha256-${sum}.`);
    copyFileSync(file, path.join(target, path.basename(file)));
    chmodSync(path.join(target, path.basename(file)), 0o755);
    return { name, sha256: sum, version };
  });
}

async function stage(runtime, isForTests) {
  rmSync(staging, { recursive: true, force: true });
  mkdirSync(staging, { recursive: true });
  const staged = await stageTools(runtime);
  writeFileSync(
    path.join(staging, 'tools/checksums.json'),
    `${JSON.stringify(Object.fromEntries(staged.map(({ name, version, sha256: sum }) => [name, { version, sha256: sum }])), null, 1)}\n`,
  );
  const parts = listParts({ electronVersion: runtime.version, tools: staged });
  const { name, version } = readJson('package.json');
  writeFileSync(path.join(staging, 'third-party-licences.txt'), licences(parts));
  writeFileSync(path.join(staging, 'sbom.cdx.json'), await billOfMaterials(parts, { name, version }));
  if (runtime.fallback || isForTests)
    writeFileSync(
      path.join(staging, 'NOT-FOR-DISTRIBUTION.txt'),
      'This build of Orrery is made for tests. It is unfit for use by others: do not hand it on.\n',
    );
}

/** The runtime to build around: the official Electron, or the one for tests. */
async function chooseRuntime() {
  const { executable, fallback } = await ensureElectron();
  const wanted = readJson('node_modules/electron/package.json').version;
  if (!fallback) return { version: wanted, fallback };
  const { output: version } = await capture(executable, ['-p', 'process.versions.electron'], {
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1', NODE_OPTIONS: undefined },
  });
  return { folder: path.dirname(executable), version: version.trim(), fallback };
}

/** The installers that electron-builder.yml lists for this system. */
async function defaultTargets() {
  const { parse } = await import('yaml');
  const system = { linux: 'linux', darwin: 'mac', win32: 'win' }[process.platform];
  return parse(readFileSync(path.join(root, 'electron-builder.yml'), 'utf8'))[system].target.map(
    ({ target }) => target,
  );
}

/** What is in a folder: checksum and size of each file, in order. The same sources give the same list. */
function fileList(folder) {
  const lines = [];
  const visit = (at) => {
    for (const entry of readdirSync(at, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const file = path.join(at, entry.name);
      if (entry.isDirectory()) visit(file);
      else if (entry.isFile())
        lines.push(`${sha256(file)} ${String(statSync(file).size).padStart(10)} ${path.relative(folder, file)}`);
    }
  };
  visit(folder);
  return `${lines.join('\n')}\n`;
}

/** `latest*.yml`, where the app finds newer versions. electron-builder writes it anew for each target; all of them belong into it. */
class Feeds {
  #files = new Map();

  async gather() {
    const { parse, stringify } = await import('yaml');
    for (const name of readdirSync(output).filter((one) => /^latest.*\.yml$/.test(one))) {
      const file = path.join(output, name);
      const feed = parse(readFileSync(file, 'utf8'));
      const known = this.#files.get(name) ?? [];
      const files = [...known, ...feed.files.filter(({ url }) => !known.some((one) => one.url === url))];
      this.#files.set(name, files);
      writeFileSync(file, stringify({ ...feed, files }));
    }
  }
}

/** electron-builder's usual way: it downloads its tools, signs, and writes the update files. */
async function buildUsually(config, targets) {
  const { build, Platform } = await import('electron-builder');
  const made = await build({
    projectDir: root,
    config,
    publish: 'never',
    targets: Platform.current().createTarget(targets.length > 0 ? targets : ['dir']),
  });
  const unpacked = packedFolder(process.platform, process.arch);
  writeFileSync(`${unpacked}.files.txt`, fileList(unpacked));
  return { made: [unpacked, ...made], failed: [] };
}

/**
 * Where downloads are blocked: packs the app once, then makes one installer after the other of it, so that a tool that is out of reach costs that one only.
 *
 * @returns `unpacked`: the folder with the app
 */
async function buildAll(config, targets) {
  const { build, Platform } = await import('electron-builder');
  const platform = Platform.current();
  const make = (target, prepackaged) =>
    build({
      projectDir: root,
      config,
      publish: 'never',
      targets: platform.createTarget([target]),
      ...(prepackaged ? { prepackaged } : {}),
    });
  await make('dir');
  const unpacked = packedFolder(process.platform, process.arch);
  writeFileSync(`${unpacked}.files.txt`, fileList(unpacked));
  const made = [unpacked];
  const failed = [];
  const feeds = new Feeds();
  for (const target of targets) {
    // A package writes down what it is, and its app gets newer versions that way. What is packed next is something else.
    rmSync(path.join(unpacked, 'resources/package-type'), { force: true });
    try {
      made.push(...(await make(target, unpacked)));
      await feeds.gather();
    } catch (error) {
      failed.push({
        target,
        reason: /getaddrinfo|EAI_AGAIN|ECONN|ENOTFOUND|Forbidden|status code|HTTP|ETIMEDOUT|proxy|download/i.test(
          String(error),
        )
          ? 'the tool that makes it could not be downloaded'
          : String(error.message ?? error).split('\n')[0],
      });
    }
  }
  return { made, failed };
}

/** Seconds since the epoch that files in packages carry, so that the same sources give the same package. */
async function dateOfSources() {
  const { code, output: told } = await capture('git', ['log', '-1', '--format=%ct']);
  return code === 0 ? told.trim() : String(Math.floor(statSync(path.join(root, 'package.json')).mtimeMs / 1000));
}

async function main() {
  const { values } = readArguments(import.meta.url, {
    options: {
      dir: { type: 'boolean', default: false },
      target: { type: 'string' },
      quick: { type: 'boolean', default: false },
      as: { type: 'string' },
      'for-tests': { type: 'boolean', default: false },
    },
  });
  await bootstrap({ withTools: true });
  await ensureApp();
  const runtime = await chooseRuntime();
  await stage(runtime, values['for-tests']);
  if (runtime.fallback) {
    const { path7za } = await import('7zip-bin');
    chmodSync(path7za, 0o755);
    process.env['ELECTRON_BUILDER_7ZIP_PATH'] ??= path7za;
    process.env['CUSTOM_FPM_PATH'] ??= path.join(root, 'build/scripts/installers/fpm/fpm.mjs');
  }
  process.env['SOURCE_DATE_EPOCH'] ??= await dateOfSources();
  const config = builderOverrides(runtime, values, process.env);
  mkdirSync(output, { recursive: true });
  const targets = values.dir ? [] : (values.target?.split(',') ?? (await defaultTargets()));
  // Where Electron cannot be downloaded, electron-builder's tools cannot either.
  if (runtime.fallback && targets.includes('AppImage'))
    process.env['APPIMAGE_TOOLS_PATH'] ??= await ensureAppImageTools(values);
  const { made, failed } = await (runtime.fallback ? buildAll : buildUsually)(config, targets);
  for (const file of new Set(made.filter((one) => existsSync(one)))) console.log(`made: ${path.relative(root, file)}`);
  if (runtime.fallback)
    console.log(
      `These are ${NOT_FOR_DISTRIBUTION}: Electron's own download is out of reach here, so they run on the runtime for tests.`,
    );
  for (const { target, reason } of failed) console.error(`${target} was not made: ${reason}.`);
  process.exit(failed.length === 0 ? 0 : 1);
}

await main();
