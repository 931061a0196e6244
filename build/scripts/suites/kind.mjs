// Orrery on a real kind cluster, which the suite creates and deletes.
// ORRERY_KIND_RIG names a script that provides an engine and images without a registry. Otherwise Docker is used.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { NODE_IMAGE } from '../offline-bundle.mjs';
import { cache, tools } from '../paths.mjs';
import { ensureProgram } from '../setup/programs.mjs';
import { capture } from '../run.mjs';
import { ChapterLogs, specTest } from './window.mjs';

/** @import { Result } from './report.mjs' */
/** @import { Test, TestCache } from './test-cache.mjs' */

const CLUSTER = 'orrery-suite';
const NODES = [{ role: 'control-plane' }, { role: 'worker' }, { role: 'worker' }];
const COURSE = ['build/scripts/labs.mjs', 'check', '--kind', CLUSTER, '--course'];
const CHAPTERS = ['scheduler', 'kubelet-and-runtime'];
const VITEST = ['node_modules/vitest/vitest.mjs', 'run'];
const OWNERSHIP = [...VITEST, 'app/kind/ownership.cluster.test.ts'];

/** Playwright empties its output folder, and the other window tests may be running. @param {string} spec */
const inWindow = (spec) => ['build/scripts/e2e.mjs', spec, `--output=.cache/kind-test-results/${spec}`];
/** @param {readonly string[]} args */
const specOf = (args) => args.find((arg) => arg.endsWith('.spec.ts'));

const FIRST = { 'the window on kind': inWindow('kind-workspaces.spec.ts') };
/** These stop etcd and whole nodes, which would disturb a test that followed. */
const LAST = {
  'the Cluster port and its faults': [...VITEST, 'app/kind/kind.cluster.test.ts'],
  'the chooser, with the nodes off and on': inWindow('kind.spec.ts'),
};

/** Arguments of node, by name. */
export const SHORT_PASS = {
  ...FIRST,
  'two chapters in course order': [...COURSE, ...CHAPTERS],
  'clients, directly and through the relay': [...OWNERSHIP, '-t', 'the relay gives'],
  'three ownership sequences': [...OWNERSHIP, '-t', 'sequence [123]$'],
  ...LAST,
};
/** Every test that needs kind, as `kind.test.mjs` checks. */
export const FULL_PASS = {
  ...FIRST,
  'ownership on kind': OWNERSHIP,
  'contexts on a real API server': [...VITEST, 'app/contexts/context-cluster.cluster.test.ts'],
  'the course in order': COURSE,
  ...LAST,
};

/**
 * @typedef {object} Engine
 * @property {() => Promise<void>} create
 * @property {(args: string[], more: Record<string, string>) => Promise<{ code: number, output: string }>} node
 * @property {() => Promise<void>} remove
 */

/**
 * @param {boolean} isNamed the suite was asked for by name, so it may take long, uses no cache, and may use Docker
 * @param {TestCache} testCache
 * @returns {Promise<Result>}
 */
export async function kindSuite(isNamed, testCache) {
  const rig = process.env['ORRERY_KIND_RIG'];
  const pass = rig || !isNamed ? SHORT_PASS : FULL_PASS;
  const engine = rig ? onRig(rig) : isNamed ? await onDocker() : undefined;
  if (!engine) {
    const need = isNamed ? 'Docker' : 'ORRERY_KIND_RIG, or npm test -- --only kind';
    return { passed: 0, failed: 0, skipped: Object.keys(pass).map((name) => `${name} (needs ${need})`) };
  }
  const due = Object.entries(pass).filter(
    ([name, args]) => isNamed || testCache.passesOf(testOf(name, args, testCache)) === 0,
  );
  const cached = Object.keys(pass).length - due.length;
  if (due.length === 0) return { passed: 0, failed: 0, cached };
  const failures = [];
  try {
    await engine.create();
    for (const [name, args] of due) {
      const logs = new ChapterLogs(testCache);
      const { code, output } = await engine.node(args, logs.environment);
      if (code !== 0) failures.push(`FAILED ${name}\n${output}`);
      const spec = specOf(args);
      const revealed = spec ? logs.chaptersOf(spec) : [];
      testCache.record([{ test: testOf(name, args, testCache), isPassed: code === 0, revealed }]);
      logs.remove();
    }
  } finally {
    await engine.remove();
  }
  return { passed: due.length - failures.length, failed: failures.length, cached, output: failures.join('\n') };
}

/** Without a rig, one of its inputs is unknown, and it is never cached.
 * @param {string} name @param {readonly string[]} args @param {TestCache} testCache @returns {Test} */
function testOf(name, args, testCache) {
  const folderOf = (/** @type {string} */ id) =>
    testCache.inputNames.find((input) => input.replace(/^labs\/\d+-/, '') === id) ?? id;
  const spec = specOf(args);
  const own = spec
    ? specTest(spec, testCache).inputs
    : ['system', 'source', 'tooling', 'unit tests', ...CHAPTERS.map(folderOf)];
  return { name: `kind: ${name}`, inputs: ['rig', ...own] };
}

/** @param {string} command @param {string[]} args @param {object} [options] */
async function succeed(command, args, options) {
  const { code, output } = await capture(command, args, options);
  if (code !== 0) throw new Error(`${command} ${args.join(' ')} failed:\n${output}`);
}

/** @param {string} rig @returns {Engine} */
function onRig(rig) {
  const env = { ...process.env, ORRERY_KIND_CLUSTER: CLUSTER };
  return {
    async create() {
      await succeed(rig, ['up']);
      await succeed(rig, ['create', CLUSTER]);
    },
    node: (args, more) => capture(rig, ['run', process.execPath, ...args], { env: { ...env, ...more } }),
    remove: () => succeed(rig, ['down']),
  };
}

/** @returns {Promise<Engine | undefined>} */
async function onDocker() {
  if ((await capture('docker', ['info'])).code !== 0) return undefined;
  await ensureProgram('kind');
  const flags = ['--name', CLUSTER, '--image', NODE_IMAGE, '--wait', '180s'];
  const config = path.join(cache, 'kind-suite.json');
  writeFileSync(config, JSON.stringify({ kind: 'Cluster', apiVersion: 'kind.x-k8s.io/v1alpha4', nodes: NODES }));
  const env = {
    ...process.env,
    PATH: [tools, process.env['PATH']].join(path.delimiter),
    KUBECONFIG: path.join(cache, 'kind-suite.kubeconfig'),
    ORRERY_KIND_CLUSTER: CLUSTER,
  };
  return {
    create: () => succeed('kind', ['create', 'cluster', ...flags, '--config', config], { env }),
    node: (args, more) => capture(process.execPath, args, { env: { ...env, ...more } }),
    remove: () => succeed('kind', ['delete', 'cluster', '--name', CLUSTER], { env }),
  };
}
