// Who asks what of the API server, in which order: against the audit logs of a real cluster.
import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { playScenario } from '../scenarios/scenario.ts';
import { SimCluster } from '../assembly/sim-cluster.ts';
import { factsFolder } from './facts.ts';

interface Recorded {
  readonly verb: string;
  readonly uri: string;
  readonly user: string;
  readonly request?: { readonly status?: object };
}

/** One write: `kubelet`, `PATCH pods/status`, `web`. */
interface Write {
  readonly part: string;
  readonly request: string;
  readonly name: string;
}

const METHODS: Readonly<Record<string, string>> = {
  create: 'POST',
  update: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
  deletecollection: 'DELETE',
};

/** Writes of the cluster's parts about the learner's objects; what is told of by events comes when it comes. */
function recorded(name: string): Write[] {
  const lines = readFileSync(`${factsFolder}audit/${name}.jsonl`, 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => JSON.parse(line) as Recorded);
  return lines.flatMap(({ verb, uri, user, request }) => {
    const [, resource = '', object = '', subresource] =
      /\/namespaces\/path\/([^/?]+)(?:\/([^/?]+))?(?:\/([^/?]+))?/.exec(uri) ?? [];
    if (
      !METHODS[verb] ||
      ['', 'events', 'finalize', 'status'].includes(resource) ||
      user === 'admin' ||
      isOnlyResources(request)
    )
      return [];
    return [
      {
        part: user.startsWith('system:node:') ? 'kubelet' : user.split(':').at(-1)!,
        request: `${METHODS[verb]} ${resource}${subresource ? `/${subresource}` : ''}`,
        name: object,
      },
    ];
  });
}

/** Under cgroup v1, as there, a kubelet tells of a memory limit that is none, and takes it back. */
function isOnlyResources({ status }: { readonly status?: object } = {}): boolean {
  return (
    status !== undefined &&
    Object.keys(status).every(
      (key) => key === 'resources' || key === '$setElementOrder/conditions' || key === 'conditions',
    ) &&
    'resources' in status &&
    !JSON.stringify(status).includes('"status"') &&
    !JSON.stringify(status).includes('observedGeneration')
  );
}

/** The same of a scenario's lines. */
function ours(trace: readonly string[]): Write[] {
  return trace.flatMap((line) => {
    const [, part = '', loop, request, name = ''] =
      /^\s*\d+\s+\d+ (\S+)(?: \((\S+?)(?:-controller)?\))? → kube-apiserver: (\S+ \S+)(?: (\S+))?/.exec(line) ?? [];
    if (
      !request ||
      !/^(POST|PUT|PATCH|DELETE) (?!namespaces)/.test(request) ||
      part === 'you' ||
      part === 'kube-apiserver'
    )
      return [];
    return [
      { part: loop ? `${loop === 'endpoints' ? 'endpoint' : loop}-controller` : part.split('/')[0]!, request, name },
    ];
  });
}

/**
 * Between parts the order is chance, and how often a loop writes one status again depends on how busy it was; what a kubelet
 * tells of each Pod does not.
 */
function byPart(writes: readonly Write[]): Record<string, string[]> {
  const parts: Record<string, Map<string, string[]>> = {};
  for (const { part, request, name } of writes) {
    const isPod = part === 'kubelet' && request.includes(' pods');
    const key = isPod ? name : request.split(/[ /]/)[1]!;
    const known = (parts[part] ??= new Map<string, string[]>());
    const list = known.get(key) ?? [];
    if (isPod || list.at(-1) !== request) known.set(key, [...list, request]);
  }
  return Object.fromEntries(
    Object.entries(parts).map(([part, requests]) => [
      part,
      longest([...new Set([...requests.values()].map((list) => list.join(', ')))].sort()),
    ]),
  );
}

/** Two changes of a Pod that came at once were told in one. */
const longest = (lists: readonly string[]): string[] =>
  lists.filter((list) => !lists.some((other) => other !== list && other.includes(list)));

const WEB = [
  'create deployment web nginx:1.27 5',
  'post service web {"spec":{"selector":{"app":"web"},"ports":[{"port":80}]}}',
  'advance 20s',
];
const image = (tag: string): string =>
  `patch deployment web {"spec":{"template":{"spec":{"containers":[{"name":"main","image":"nginx:${tag}"}]}}}}`;

// A cluster without an audit log gives a recording without this folder.
it.skipIf(!existsSync(`${factsFolder}audit`)).each<[string, string[], string[], parts?: string[]]>([
  ['apply-pod', [], ['create pod web nginx:1.27', 'advance 5s']],
  ['delete-pod', ['create pod web nginx:1.27', 'advance 5s'], ['delete pod web', 'advance 5s']],
  [
    'unschedulable',
    [],
    ['create pod web {"nodeSelector":{"disk":"ssd"},"containers":[{"name":"a","image":"nginx:1.27"}]}', 'advance 5s'],
  ],
  [
    'configmap',
    [],
    [
      'post configmap app {"data":{"a":"1"}}',
      'patch configmap app {"data":{"a":"2"}}',
      'delete configmap app',
      'advance 1s',
    ],
  ],
  [
    'job',
    [],
    [
      'create job once {"template":{"spec":{"restartPolicy":"Never","containers":[{"name":"a","image":"busybox:1.36","command":["sleep","1"]}]}}}',
      'advance 20s',
    ],
  ],
  ['deployment', [], WEB],
  ['scale', WEB, ['patch deployment web {"spec":{"replicas":7}}', 'advance 20s']],
  ['self-heal', WEB, ['delete pod <pod>', 'advance 20s']],
  ['rollout', WEB, [image('1.26'), 'advance 60s']],
  ['rollback', WEB, [image('does-not-exist'), 'advance 6s', image('1.27'), 'advance 30s']],
  [
    'crash-loop',
    [],
    [
      'create pod crash {"containers":[{"name":"a","image":"busybox:1.36","command":["sh","-c","exit 3"]}]}',
      'advance 50s',
    ],
  ],
  [
    'namespace-delete',
    [
      'create namespace shop',
      'advance 1s',
      'create deployment shop/web nginx:1.27 5',
      'post service shop/web {"spec":{"selector":{"app":"web"},"ports":[{"port":80}]}}',
      'create pod shop/crash {"containers":[{"name":"a","image":"busybox:1.36","command":["sh","-c","exit 3"]}]}',
      'advance 50s',
    ],
    ['delete namespace shop', 'advance 60s'],
    ['kubelet'],
  ],
])('%s: each part asks the API server for the same, in the same order', async (name, before, commands, parts) => {
  const cluster = await SimCluster.create({
    workers: 1,
    seed: 1,
    speed: 1,
    paused: true,
    startAt: Date.UTC(2026, 0, 1),
  });
  await cluster.clock.advance(10_000);
  await playScenario(before, cluster);
  const [pod = ''] = cluster.etcd
    .range('/registry/pods/default/', { end: '/registry/pods/default0' })
    .items.map(({ key }) => key.split('/').at(-1)!);
  const all = byPart(
    ours(
      await playScenario(
        commands.map((command) => command.replace('<pod>', pod)),
        cluster,
      ),
    ),
  );
  // A namespace's controller deletes by collections, here by names: of that log only what the Pods' kubelets say is compared.
  const compared = (writes: Record<string, string[]>): Record<string, string[]> =>
    Object.fromEntries(Object.entries(writes).filter(([part]) => !parts || parts.includes(part)));
  expect(compared(all)).toEqual(compared(byPart(recorded(name))));
  await cluster.close();
});
