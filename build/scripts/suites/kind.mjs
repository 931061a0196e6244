// Orrery on a real kind cluster, which the suite creates and deletes.
// ORRERY_KIND_RIG names a script that provides an engine and images without a registry. Otherwise Docker is used.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { cache, tools } from '../paths.mjs';
import { ensureProgram } from '../programs.mjs';
import { capture } from '../run.mjs';

const CLUSTER = 'orrery-suite';
const NODES = [{ role: 'control-plane' }, { role: 'worker' }, { role: 'worker' }];
const COURSE = ['build/scripts/labs.mjs', 'check', '--kind', CLUSTER, '--course'];

/** Arguments of node, by name. */
const SHORT_PASS = {
  // Playwright empties its output folder, and the other window tests may be running.
  'the window on kind': ['build/scripts/e2e.mjs', 'kind-workspaces.spec', '--output=.cache/kind-test-results'],
  'two chapters in course order': [...COURSE, 'scheduler', 'kubelet-and-runtime'],
};
const FULL_PASS = {
  'the window on kind': SHORT_PASS['the window on kind'],
  'ownership on kind': ['node_modules/vitest/vitest.mjs', 'run', 'app/kind/ownership.cluster.test.ts'],
  'contexts on a real API server': [
    'node_modules/vitest/vitest.mjs',
    'run',
    'app/contexts/context-cluster.cluster.test.ts',
  ],
  'the course in order': COURSE,
};

/**
 * @typedef {object} Engine
 * @property {() => Promise<void>} create
 * @property {(args: string[]) => Promise<{ code: number, output: string }>} node
 * @property {() => Promise<void>} remove
 */

/**
 * @param {boolean} isNamed the suite was asked for by name, so it may take long and use this computer's Docker
 * @returns {Promise<import('./report.mjs').Result>}
 */
export async function kindSuite(isNamed) {
  const rig = process.env['ORRERY_KIND_RIG'];
  const pass = rig || !isNamed ? SHORT_PASS : FULL_PASS;
  const engine = rig ? onRig(rig) : isNamed ? await onDocker() : undefined;
  if (!engine) {
    const need = isNamed ? 'Docker' : 'ORRERY_KIND_RIG, or npm test -- --only kind';
    return { passed: 0, failed: 0, skipped: Object.keys(pass).map((name) => `${name} (needs ${need})`) };
  }
  const failures = [];
  try {
    const problem = await engine.create().catch((/** @type {Error} */ error) => error);
    // Where the rig's own script cannot build a cluster, no code of Orrery has run.
    if (problem && rig && !isNamed) {
      console.log(problem.message);
      return { passed: 0, failed: 0, skipped: Object.keys(pass).map((name) => `${name} (the rig built no cluster)`) };
    }
    if (problem) throw problem;
    for (const [name, args] of Object.entries(pass)) {
      const { code, output } = await engine.node(args);
      if (code !== 0) failures.push(`FAILED ${name}\n${output}`);
    }
  } finally {
    await engine.remove();
  }
  return { passed: Object.keys(pass).length - failures.length, failed: failures.length, output: failures.join('\n') };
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
    node: (args) => capture(rig, ['run', process.execPath, ...args], { env }),
    remove: () => succeed(rig, ['down']),
  };
}

/** @returns {Promise<Engine | undefined>} */
async function onDocker() {
  if ((await capture('docker', ['info'])).code !== 0) return undefined;
  await ensureProgram('kind');
  const config = path.join(cache, 'kind-suite.json');
  writeFileSync(config, JSON.stringify({ kind: 'Cluster', apiVersion: 'kind.x-k8s.io/v1alpha4', nodes: NODES }));
  const env = {
    ...process.env,
    PATH: [tools, process.env['PATH']].join(path.delimiter),
    KUBECONFIG: path.join(cache, 'kind-suite.kubeconfig'),
    ORRERY_KIND_CLUSTER: CLUSTER,
  };
  return {
    create: () =>
      succeed('kind', ['create', 'cluster', '--name', CLUSTER, '--config', config, '--wait', '180s'], { env }),
    node: (args) => capture(process.execPath, args, { env }),
    remove: () => succeed('kind', ['delete', 'cluster', '--name', CLUSTER], { env }),
  };
}
