import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { Cluster } from '../../cluster/cluster.ts';
import { TaskLibrary } from '../tasks/library.ts';
import { withNodesOf } from './node-names.ts';
import { usesPolicies, whySimulatorOnly } from './simulator-needs.ts';

const labs = path.join(import.meta.dirname, '../../../labs');
const library = new TaskLibrary(labs);
const kindWith = (...nodes: string[]) =>
  ({ provider: 'kind', capability: () => ({ nodes: () => nodes }) }) as unknown as Cluster;

test.each([
  ['etcd-member-maintenance', /three etcd members/],
  ['ingress-two-backends', /Ingress or Gateway/],
  ['grow-a-volume', /cloud provider/],
  ['heaviest-pod', /metrics-server/],
  ['replicas-missing', /known size/],
  ['node-not-ready', /on a node/],
  ['lookups-fail', /add-on/],
])('%s says why it needs the simulator', (id, reason) => {
  expect(whySimulatorOnly(library.find(id))).toMatch(reason);
});

test.each(['pipeline-access', 'dedicate-a-node', 'daily-report'])('%s runs on kind', (id) => {
  expect(whySimulatorOnly(library.find(id))).toBeUndefined();
});

test('only tasks with NetworkPolicies need the probe', () => {
  const ids = ['admit-one-client', 'fit-the-existing-policies', 'daily-report'];
  expect(ids.map((id) => usesPolicies(library.find(id)))).toEqual([true, true, false]);
});

test('what runs on kind uses only images that are published for ARM too', () => {
  const multiArchitecture = [
    'alpine',
    'busybox',
    'curlimages/curl',
    'hashicorp/http-echo',
    'httpd',
    'nginx',
    'redis',
    'registry.k8s.io/pause',
    'ubuntu',
  ];
  const builtByTheLearner = ['greeter', 'shop', 'status'];
  // An example in a hint, and the webhook of a step that kind leaves out.
  const neverRun = ['blog', 'openpolicyagent/opa'];
  const read = (...parts: string[]): string => readFileSync(path.join(labs, ...parts), 'utf8');
  const chapters = readdirSync(labs)
    .filter((folder) => /^\d/.test(folder) && /^backends:.*kind/m.test(read(folder, 'chapter.md')))
    .flatMap((folder) =>
      readdirSync(path.join(labs, folder), { recursive: true, encoding: 'utf8' })
        .filter((file) => /\.(md|yaml)$|Dockerfile$/.test(file))
        // A figure is a recording, and starts nothing on kind.
        .filter((file) => !file.startsWith('figures'))
        .map((file) => read(folder, file)),
    );
  const tasks = library.summaries.filter(({ id }) => !whySimulatorOnly(library.find(id)));
  const text = [...chapters, ...tasks.map(({ id }) => library.source(id))].join('\n');
  const named = text.matchAll(
    /(?:image[=:] *|FROM )["']?(?:docker\.io\/library\/)?([a-z][\w.-]*(?:\/[\w./-]+|(?=:)))/g,
  );
  const images = new Set([...named].map(([, image]) => image!));
  const isPublished = (image: string): boolean =>
    ![...builtByTheLearner, ...neverRun].includes(image) && !image.includes('.example/');
  expect([...images].filter(isPublished).sort()).toEqual(multiArchitecture);
});

test('a task gets the names of kind’s nodes, and keeps labels and similar names', () => {
  const cluster = kindWith('a-control-plane', 'a-worker', 'a-worker2');
  const kept = 'node-role.kubernetes.io/control-plane mail-worker-1';
  expect(withNodesOf(cluster, `[worker-1, worker-2, 'control-plane'] ${kept}`)).toBe(
    `[a-worker, a-worker2, 'a-control-plane'] ${kept}`,
  );
  expect(() => withNodesOf(kindWith('a-control-plane', 'a-worker'), 'worker-2')).toThrow(/more workers/);
});
