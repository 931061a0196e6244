// Windows code paths, on Windows' own Node.js under Wine. The window and ConPTY are not tested,
// and the suite uses the built package, this system's kubectl, and a stand-in for the programs on a node.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  cpSync,
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { ensureProcesses } from '../bootstrap.mjs';
import { cache, root, tools } from '../paths.mjs';
import { capture, run } from '../run.mjs';
import { ensurePackages } from '../setup/system.mjs';
import { installWindowedNode } from './windowed-node.mjs';

const prefix = path.join(cache, 'wine');
const drive = path.join(prefix, 'drive_c');
/** With a space, as many users' folders have. */
const folder = path.join(drive, 'my orrery');
const env = {
  ...process.env,
  WINEPREFIX: prefix,
  WINEDEBUG: '-all',
  KUBECONFIG: 'C:\\my orrery\\data\\kubeconfig',
  npm_execpath: undefined,
};
const ORRERY = 'build/scripts/orrery.mjs';
/** On a node: the files that the stand-in runs. A command gets its file by naming it in a flag. */
const WRITE_STAND_INS = `echo "require('C:/my orrery/build/scripts/suites/wine-stand-in.cjs')" | tee exec repo > install`;
/** Under Wine 8, a socket with TCP keep-alive cannot connect. */
const LISTS_NODES = `import { CoreV1Api, KubeConfig } from '@kubernetes/client-node';
import { Socket } from 'node:net';
Socket.prototype.setKeepAlive = function () { return this; };
const config = new KubeConfig();
config.loadFromDefault();
const { items } = await config.makeApiClient(CoreV1Api).listNode();
console.log(items.length + ' nodes');
process.exit(3);
`;
const TIMEOUT_MS = 5 * 60_000;

async function install() {
  await ensurePackages({ '/usr/bin/wine': 'wine', '/usr/lib/wine/wine64': 'wine64' }, 'The Wine suite');
  await ensureProcesses();
  if (!existsSync(path.join(drive, 'node/node.exe'))) {
    await run('winecfg', ['-v', 'win10'], { env });
    await run('micromamba', [
      'create',
      '-y',
      '-q',
      '-p',
      path.join(drive, 'node'),
      '--platform',
      'win-64',
      '-c',
      'conda-forge',
      'nodejs=26',
    ]);
  }
  rmSync(folder, { recursive: true, force: true });
  for (const part of [
    'package.json',
    'app/contracts/kubernetes.json',
    'build/scripts',
    'out/cluster',
    'out/hosts/lab.mjs',
    'out/hosts/program-runtime.mjs',
    'out/hosts/client-node.cjs',
    'out/hosts/client-node.program.cjs',
    'node_modules/env-paths',
    'node_modules/is-safe-filename',
  ]) {
    cpSync(path.join(root, part), path.join(folder, part), { recursive: true });
  }
  await installWindowedNode(path.join(drive, 'node'), folder);
  mkdirSync(path.join(folder, 'data'));
  for (const program of ['kubectl.exe', 'helm.exe'])
    linkSync(path.join(drive, 'node/node.exe'), path.join(folder, 'data', program));
  const { build } = await import('esbuild');
  const entryPoints = [path.join(root, 'app/terminal/wine-probe.ts')];
  await build({ entryPoints, bundle: true, platform: 'node', outfile: path.join(folder, 'terminal-lab.cjs') });
}

/** Node under Wine cannot use Linux pipes, so its output goes to a file. @param {string[]} args */
function startNode(...args) {
  const file = path.join(mkdtempSync(path.join(folder, 'run-')), 'output');
  const descriptor = openSync(file, 'a+');
  const child = spawn('wine', ['C:\\node\\node.exe', ...args], {
    cwd: folder,
    env,
    stdio: [descriptor, descriptor, descriptor],
    timeout: TIMEOUT_MS,
  });
  closeSync(descriptor);
  return { child, exited: once(child, 'exit'), output: () => readFileSync(file, 'utf8') };
}

/** @param {string[]} args */
async function node(...args) {
  const { exited, output } = startNode(...args);
  await exited;
  return output();
}

/**
 * Runs a command line in a console of 100 columns, and types each line when a node's or a Pod's prompt shows.
 * @param {string} command @param {string[]} lines @returns {Promise<string>} what the console showed
 */
async function typeIntoNodeShell(command, lines) {
  const pty = await import('@lydell/node-pty');
  const { npm_execpath: _, ...variables } = env;
  const options = { cwd: folder, env: variables, cols: 100, rows: 30 };
  const terminal = pty.spawn('wine', ['C:\\node\\node.exe', 'terminal-lab.cjs', command], options);
  const timer = setTimeout(() => terminal.kill(), TIMEOUT_MS);
  let shown = '';
  let typedAt = 0;
  terminal.onData((data) => {
    shown += data;
    // The console may draw a prompt twice, so the next one counts only on a later line.
    const prompt = typedAt === 0 ? /root@\S+#/ : /\n.*root@\S+#/s;
    if (lines.length === 0 || !prompt.test(stripVTControlCharacters(shown.slice(typedAt)))) return;
    typedAt = shown.length;
    terminal.write(`${lines.shift()}\r`);
  });
  await new Promise((resolve) => terminal.onExit(resolve));
  clearTimeout(timer);
  return stripVTControlCharacters(shown);
}

/** @param {string} line */
async function kubectl(line) {
  return (
    await capture(path.join(tools, 'kubectl'), [
      '--kubeconfig',
      path.join(folder, 'data/kubeconfig'),
      ...line.split(' '),
    ])
  ).output;
}

/** Runs `body` against the cluster, then ends it as a crash would. @param {() => Promise<void>} body */
async function withCluster(body) {
  const { child, exited, output } = startNode(
    ORRERY,
    'cluster',
    '--kubeconfig',
    env.KUBECONFIG,
    '--data-dir',
    'cluster',
  );
  try {
    while (!output().includes('"ready":true')) {
      assert.ok(child.exitCode === null && child.signalCode === null, output());
      await delay(200);
    }
    await body();
  } finally {
    child.kill('SIGKILL');
    await exited;
  }
}

/** In order: each uses the cluster data that the one before left. */
const TESTS = {
  async 'scripts can start npm'() {
    const script = `import { npmCommand } from './build/scripts/setup/npm.mjs'; import { run } from './build/scripts/run.mjs'; await run(...npmCommand(['--version']));`;
    assert.match(await node('--input-type=module', '-e', script), /^\d+\.\d+\.\d+/);
  },
  async 'the help names the command that was typed'() {
    assert.match(await node(ORRERY, 'cluster', '--help'), /^orrery cluster \[options\]/);
  },
  async 'the terminal has the diff program that kubectl diff calls'() {
    for (const name of ['live', 'merged']) {
      mkdirSync(path.join(folder, name));
      writeFileSync(path.join(folder, name, 'web'), `${name}\n`);
    }
    assert.match(await node('terminal-lab.cjs', 'diff -u -N live merged'), /^-live\n\+merged$/m);
  },
  'orrery cluster serves kubectl': () =>
    withCluster(async () => {
      await kubectl('create deployment web --image=nginx:1.27');
      assert.match(await kubectl('rollout status deployment/web --timeout=60s'), /successfully rolled out/);
      assert.match(await kubectl('exec deployment/web -- ls /etc/nginx'), /nginx\.conf/);
    }),
  async 'the data opens after a crash, although another process has the pid of the lock'() {
    const other = startNode('-e', 'console.log(process.pid); setInterval(() => {}, 1000)');
    try {
      while (other.output() === '' && other.child.exitCode === null && other.child.signalCode === null)
        await delay(200);
      const lock = path.join(folder, 'cluster/lock');
      writeFileSync(lock, JSON.stringify({ ...JSON.parse(readFileSync(lock, 'utf8')), pid: parseInt(other.output()) }));
      await withCluster(async () => assert.match(await kubectl('get deployments -o name'), /\/web/));
    } finally {
      other.child.kill('SIGKILL');
      await other.exited;
    }
  },
  'a second cluster on the same data is refused': () =>
    withCluster(async () => {
      const output = await node(ORRERY, 'cluster', '--kubeconfig', 'second', '--data-dir', 'cluster');
      assert.match(output, /Another Orrery is using the cluster/);
    }),
  'lab reaches the cluster over a named pipe, from orrery and from the terminal': () =>
    withCluster(async () => {
      assert.match(await node(ORRERY, 'lab', 'component', 'list'), /kube-scheduler +running/);
      assert.match(await node('terminal-lab.cjs', 'lab component list'), /kube-scheduler +running/);
    }),
  'lab run starts a program that reaches the cluster, and reports its end': () =>
    withCluster(async () => {
      writeFileSync(path.join(folder, 'my nodes.js'), LISTS_NODES);
      assert.match(await node('terminal-lab.cjs', 'lab run "my nodes.js"'), /^3 nodes[^]*exited with code 3/m);
    }),
  'lab run finds a batch file without its extension, and passes its arguments on unchanged': () =>
    withCluster(async () => {
      writeFileSync(path.join(folder, 'words.cjs'), 'console.log(process.argv.slice(2).join("|")); process.exit(4);');
      writeFileSync(path.join(folder, 'my tool.cmd'), '@C:\\node\\node.exe words.cjs %*\r\n');
      const output = await node('terminal-lab.cjs', 'lab run -- "./my tool" one "two words" "a&b"');
      assert.match(output, /^one\|two words\|a&b[^]*exited with code 4/m);
    }),
  'a shell on a node reads the keyboard, although lab runs in a windowed program': () =>
    withCluster(async () => {
      assert.match(await typeIntoNodeShell('lab shell worker-1', ['echo typed-$((6*7)); exit']), /typed-42/);
    }),
  'helm on a node remembers its repository': () =>
    withCluster(async () => {
      const add = 'helm repo add own $(lab charts) --kube-ca-file repo';
      const line = `${WRITE_STAND_INS}; ${add}; helm install a own/b --kube-ca-file install; exit`;
      assert.match(await typeIntoNodeShell('lab shell control-plane', [line]), /STATUS: deployed/);
    }),
  'kubectl exec -it on a node gets every key, and gives the keyboard back': () =>
    withCluster(async () => {
      const lines = [`${WRITE_STAND_INS}; kubectl exec -it -f exec -- sh`, 'true #pod', 'echo back-$((6*7)); exit'];
      assert.match(await typeIntoNodeShell('lab shell control-plane', lines), /\[TRUE #POD\][^]*back-42/);
    }),
};

/** @returns {Promise<import('./report.mjs').Result>} */
export async function wine() {
  await install();
  /** @type {string[]} */
  const failures = [];
  for (const [name, test] of Object.entries(TESTS))
    await test().catch((error) => failures.push(`${name}: ${error.message}`));
  return { passed: Object.keys(TESTS).length - failures.length, failed: failures.length, output: failures.join('\n') };
}
