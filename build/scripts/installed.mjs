#!/usr/bin/env node
// npm run installed [-- NAME]
//
// Makes the Debian package and the AppImage in two versions, and installs, uses, updates and removes them on a clean Debian in a
// folder of its own (e2e/installed). Needs root on Debian or its like, for another system's root is made.
//
//   NAME   one of them only: installed (the package), appimage
import { createReadStream, existsSync, readdirSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { readArguments } from './arguments.mjs';
import { runEndToEnd } from './e2e.mjs';
import { root } from './paths.mjs';
import { capture, run } from './run.mjs';

const NEXT = '999.0.0';
/** What each test file needs. */
const TARGETS = { installed: 'deb', appimage: 'AppImage' };

/** Why no clean system can be made here; undefined: one can. */
function whyNoCleanSystem() {
  if (process.platform !== 'linux' || process.getuid() !== 0) return 'it needs root on Linux';
  if (!existsSync('/usr/bin/apt-get')) return 'it needs apt';
  return undefined;
}

async function ensureTool() {
  if (existsSync('/usr/bin/mmdebstrap')) return;
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  for (const args of [
    ['update', '-qq'],
    ['install', '-y', '-qq', '--no-install-recommends', 'mmdebstrap'],
  ])
    await run('apt-get', args, { env, stdio: ['ignore', 'ignore', 'inherit'] });
}

async function makePackages(feed, targets, ...more) {
  const env = { ...process.env, ORRERY_UPDATES: feed };
  const { code, output } = await capture(
    process.execPath,
    [path.join(root, 'build/scripts/dist.mjs'), '--target', targets, '--quick', '--for-tests', ...more],
    { env },
  );
  if (code !== 0) throw new Error(output);
}

/** @param names of test files; all when none is given. Gives the counts, and what failed. */
async function installedApp(names) {
  await ensureTool();
  const dist = path.join(root, 'dist');
  const targets = TARGETS[names[0]] ?? 'deb,AppImage';
  const feed = await serve(dist);
  try {
    // The newer one last: the table of contents of the feed is its.
    for (const more of [[], ['--as', NEXT]])
      await makePackages(`http://127.0.0.1:${feed.address().port}`, targets, ...more);
    const made = (ending) =>
      readdirSync(dist)
        .filter((name) => name.endsWith(ending))
        .sort((a, b) => Number(a.includes(NEXT)) - Number(b.includes(NEXT)))
        .map((name) => path.join(dist, name));
    // A bare `installed` would match the folder, and so both files.
    const specs = names.map((name) => `${name}.spec`);
    return await runEndToEnd(specs, { ORRERY_PACKAGES: made('.deb').join(':'), ORRERY_APPIMAGE: made('.AppImage')[0] });
  } finally {
    feed.close();
    feed.closeAllConnections();
  }
}

/** Offers the newer version from the beginning to the end: its address is built into the app. */
function serve(folder) {
  const answer = ({ url }, response) =>
    void createReadStream(path.join(folder, path.basename(new URL(url, 'http://feed').pathname)))
      .on('error', () => response.writeHead(404).end())
      .pipe(response);
  return new Promise((resolve) => {
    const server = createServer(answer).listen(0, '127.0.0.1', () => resolve(server));
  });
}

const { positionals } = readArguments(import.meta.url, { most: 1 });
const reason = whyNoCleanSystem();
if (reason) {
  console.error(`No clean system can be made here: ${reason}.`);
  process.exit(1);
}
const { passed, failed } = await installedApp(positionals);
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
