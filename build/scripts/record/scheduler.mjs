// Asks a real kube-scheduler about random Pods on made-up nodes, and writes down what each plug-in said:
// app/sim/scheduler/recorded.test.ts replays it.
//   node build/scripts/record/scheduler.mjs FOLDER [PODS] [SEED]
// FOLDER holds etcd, kube-apiserver and kube-scheduler (conda-forge: etcd, kubernetes-server).
import { spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';

const [programs, count = 200, seed = 3] = process.argv.slice(2);
const [SERVER, ETCD, PODS] = ['https://127.0.0.1:26443', 'http://127.0.0.1:22379', '/api/v1/namespaces/default/pods'];
const [HOST, ZONE] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'];

const nodes = Array.from({ length: 6 }, (_, index) => {
  const amounts = { cpu: String(8 + 6 * (index % 3)), memory: `${12 + 7 * (index % 4)}Gi`, pods: '110' };
  return {
    metadata: {
      name: `n${index}`,
      labels: {
        [HOST]: `n${index}`,
        disk: index % 2 ? 'ssd' : 'hdd',
        ...(index < 5 ? { [ZONE]: 'abc'[index % 3] } : {}),
      },
    },
    spec: {
      taints: { 1: [{ key: 'soft', effect: 'PreferNoSchedule' }], 3: [{ key: 'hard', effect: 'NoSchedule' }] }[index],
    },
    status: {
      capacity: amounts,
      allocatable: amounts,
      images: index % 3 ? [] : [{ names: ['large:1'], sizeBytes: 800e6 }],
    },
  };
});

const one = fc.constantFrom;
const seldom = (what, odds = 4) =>
  fc.oneof({ weight: odds, arbitrary: fc.constant(undefined) }, { weight: 1, arbitrary: what });
const some = (what) => fc.array(what, { minLength: 1, maxLength: 2 });
const labels = fc.record({ app: one(...'abcdefgh') });
const term = { labelSelector: fc.record({ matchLabels: labels }), topologyKey: one(HOST, ZONE) };
const nodeTerm = fc.record({
  matchExpressions: some(
    one(
      { key: 'disk', operator: 'In', values: ['ssd'] },
      { key: ZONE, operator: 'NotIn', values: ['a'] },
      { key: ZONE, operator: 'Exists' },
    ),
  ),
});
const affinity = (required, preferred) =>
  seldom(
    fc.record({
      requiredDuringSchedulingIgnoredDuringExecution: seldom(required, 2),
      preferredDuringSchedulingIgnoredDuringExecution: some(fc.record({ weight: one(1, 30, 100), ...preferred })),
    }),
  );
const podAffinity = affinity(some(fc.record(term)), { podAffinityTerm: fc.record(term) });
const container = (name) =>
  fc.record({
    name: one(name),
    image: one('small:1', 'large:1'),
    ports: seldom(one([{ containerPort: 80, hostPort: 80 }]), 12),
    resources: fc.record({
      requests: fc.record({ cpu: one(undefined, '50m', '300m', '2'), memory: one(undefined, '64Mi', '700Mi', '3Gi') }),
    }),
  });
const spread = fc.record({
  ...term,
  maxSkew: one(1, 2),
  whenUnsatisfiable: one('DoNotSchedule', 'ScheduleAnyway'),
  nodeTaintsPolicy: seldom(one('Honor')),
  nodeAffinityPolicy: seldom(one('Ignore')),
});
const pods = fc.record({
  labels,
  spec: fc.record({
    containers: fc.tuple(container('main')),
    initContainers: seldom(fc.tuple(container('first'))),
    tolerations: seldom(fc.tuple(fc.record({ key: one('soft', 'hard'), operator: one('Exists') })), 2),
    affinity: fc.record({
      podAffinity,
      podAntiAffinity: podAffinity,
      nodeAffinity: affinity(fc.record({ nodeSelectorTerms: some(nodeTerm) }), { preference: nodeTerm }),
    }),
    topologySpreadConstraints: seldom(
      fc.uniqueArray(spread, { minLength: 1, maxLength: 2, selector: ({ topologyKey }) => topologyKey }),
      2,
    ),
  }),
});

const folder = mkdtempSync(path.join(tmpdir(), 'orrery-record-'));
const token = randomUUID();
const children = [];
const start = (program, flags, errors = 'ignore') =>
  children[
    children.push(
      spawn(path.resolve(programs, program), flags.split(' '), { cwd: folder, stdio: ['ignore', 'ignore', errors] }),
    ) - 1
  ];

async function ask(method, url, body) {
  const answer = await new Promise((resolve, reject) =>
    request(
      SERVER + url,
      {
        method,
        rejectUnauthorized: false,
        headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      },
      resolve,
    )
      .on('error', reject)
      .end(body && JSON.stringify(body)),
  );
  const said = await text(answer);
  if (answer.statusCode >= 300) throw new Error(said);
  return JSON.parse(said);
}

async function until(look) {
  for (let turn = 0; turn < 1_000; turn++) {
    await sleep(60);
    const found = await look().catch(() => undefined);
    if (found) return found;
  }
  throw new Error('the real cluster does not answer');
}

try {
  writeFileSync(
    path.join(folder, 'key'),
    generateKeyPairSync('rsa', { modulusLength: 2_048 }).privateKey.export({ type: 'pkcs1', format: 'pem' }),
  );
  writeFileSync(path.join(folder, 'tokens'), `${token},admin,1,system:masters`);
  writeFileSync(
    path.join(folder, 'kubeconfig'),
    JSON.stringify({
      'current-context': 'it',
      contexts: [{ name: 'it', context: { cluster: 'it', user: 'it' } }],
      users: [{ name: 'it', user: { token } }],
      clusters: [{ name: 'it', cluster: { server: SERVER, 'insecure-skip-tls-verify': true } }],
    }),
  );
  start(
    'etcd',
    `--listen-client-urls=${ETCD} --advertise-client-urls=${ETCD} --listen-peer-urls=http://127.0.0.1:22380`,
  );
  start(
    'kube-apiserver',
    `--etcd-servers=${ETCD} --bind-address=127.0.0.1 --advertise-address=192.0.2.1 --secure-port=26443 --cert-dir=. --token-auth-file=tokens --service-account-key-file=key --service-account-signing-key-file=key --service-account-issuer=it --disable-admission-plugins=ServiceAccount,TaintNodesByCondition`,
  );
  await until(() => ask('GET', '/api/v1/namespaces/default'));
  for (const node of nodes) await ask('POST', '/api/v1/nodes', node);
  const scores = {};
  createInterface(
    start('kube-scheduler', '--kubeconfig=kubeconfig --secure-port=0 --leader-elect=false --v=10', 'pipe').stderr,
  ).on('line', (line) => {
    const [, pod, plugin, node, score] =
      /Plugin scored node for pod.* pod="default\/(\w+)" plugin="(\w+)" node="(\w+)" score=([1-9]\d*)/.exec(line) ?? [];
    if (pod) ((scores[pod] ??= {})[plugin] ??= {})[node] = Number(score);
  });
  const lines = [{ version: (await ask('GET', '/version')).gitVersion, nodes }];
  for (const [index, pod] of fc.sample(fc.noBias(pods), { numRuns: Number(count), seed: Number(seed) }).entries()) {
    const name = `p${index}`;
    await ask('POST', PODS, { metadata: { name, labels: pod.labels }, spec: pod.spec });
    const { spec, status } = await until(() =>
      ask('GET', `${PODS}/${name}`).then((now) => now.status.conditions && now),
    );
    if (!spec.nodeName) await ask('DELETE', `${PODS}/${name}`);
    lines.push({ name, ...pod, node: spec.nodeName, message: status.conditions[0].message, scores: scores[name] });
  }
  writeFileSync(
    new URL('../../../app/sim/scheduler/recorded.jsonl', import.meta.url),
    lines.map((line) => `${JSON.stringify(line)}\n`).join(''),
  );
} finally {
  for (const child of children) child.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
