import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ApiSchema, KindSchema } from '../../../../app/contracts/ipc/schemas.ts';
import { completionsAt } from './completion.ts';
import { findProblems } from '../../../../app/manifest/problems.ts';
import type { SchemaSource } from '../../../../app/manifest/schema.ts';

const string = { type: 'string' };
const object = (properties: Record<string, ApiSchema>, required?: string[]): ApiSchema => ({
  type: 'object',
  properties,
  required,
});
const pod: KindSchema = {
  root: object({
    apiVersion: string,
    kind: string,
    metadata: object({
      name: string,
      secret: object({ secretName: string }),
      labels: { type: 'object', additionalProperties: string },
    }),
    spec: object({
      containers: { type: 'array', items: { allOf: [{ $ref: 'v1.Container' }] } },
      restartPolicy: { type: 'string', enum: ['Always', 'Never'] },
    }),
  }),
  definitions: {
    'v1.Container': object({ name: string, image: string, cpu: { $ref: 'v1.Quantity' } }, ['name']),
    'v1.Quantity': string,
  },
};
const source: SchemaSource = {
  kinds: async () => [
    { apiVersion: 'v1', kind: 'Pod' },
    { apiVersion: 'apps/v1', kind: 'Deployment' },
  ],
  schemaOf: async ({ apiVersion, kind }) => (apiVersion === 'v1' && kind === 'Pod' ? pod : undefined),
};
const POD = 'apiVersion: v1\nkind: Pod\n';
const CONTAINER = `${POD}spec:\n  containers:\n  - name: web\n`;

test.each([
  [`${CONTAINER}    imgae: x`, 'imgae', 'Did you mean "image"?'],
  [`${POD}metadata: { secret: { name: x } }`, 'name', 'Did you mean "secretName"?'],
  [`${CONTAINER}  image: x`, 'image', 'belongs inside "containers"'],
  [`${CONTAINER}    restartPolicy: Never`, 'restartPolicy', 'one level up'],
  [`${CONTAINER}  - image: x`, 'image', 'Missing required field "name"'],
  [`${CONTAINER}  restartPolicy: never`, 'never', 'Always, Never'],
  [`${POD}spec:\n  containers:\n    name: web`, 'containers', 'Expected a list'],
  [`${POD}---\n${POD}metadata: { labels: { a: yes } }`, 'yes', 'Put it in quotes: "yes"'],
  [`${POD}spec:\n\tcontainers: []`, '\t', 'tabs'],
  [`${CONTAINER}    image:nginx`, 'image:nginx', 'a space after the colon'],
  [`${CONTAINER}    image:nginx\n    tty: true`, 'image:nginx\n    tty', 'a space after the colon'],
  [`${POD}constructor: 1`, 'constructor', 'Unknown field'],
  ['apiVersion: v1\nkind: Deployment', 'v1', 'Use "apiVersion: apps/v1"'],
  ['apiVersion: v1\nkind: pod', 'pod', 'Did you mean "Pod"?'],
  ['kind: List\nitems: [{ apiVersion: v1, kind: Pod, other: 1 }]', 'other', 'Unknown field'],
])('%j has one problem, at %j', async (text, marked, message) => {
  const problems = (await findProblems(text, source)).map((problem) => [
    text.slice(problem.from, problem.to),
    problem.message,
  ]);
  expect(problems).toEqual([[marked, expect.stringContaining(message)]]);
});

test.each([
  '',
  `${CONTAINER}    cpu: 0.5\n    image: null\n---\n`,
  `${POD}metadata: { labels: { day: 2026-01-01, time: 22:22, path: . } }`,
  `${POD}spec: { containers: [&a { name: a }, { <<: *a }] }`,
  'replicaCount: 1',
  'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization',
])('%j has no problem', async (text) => {
  expect(await findProblems(text, source)).toEqual([]);
});

test.each([
  ['|', ['apiVersion: ', 'kind: ']],
  ['apiVersion: apps/v1\nkind: |', ['Deployment']],
  ['apiVersion: |\nkind: Pod', ['v1']],
  [`${POD}spec:\n  c|`, ['containers:\n    - ', 'restartPolicy: ']],
  [`${CONTAINER}    im|\n    cpu: 1`, ['image: ']],
  [`${CONTAINER}  restartPolicy: N|`, ['Always', 'Never']],
  [`${POD}spec: { containers: [{ name: a, cpu: 1, | }] }`, ['image: ']],
  [`${POD}spec:\n  containers:\n    |`, ['- name: ', '- image: ', '- cpu: ']],
  [`${CONTAINER}    # im|`, []],
  [`${CONTAINER}    image: >\n      c|`, []],
])('%j completes to %j', async (marked, inserted) => {
  const { options } = await completionsAt(marked.replace('|', ''), marked.indexOf('|'), source);
  expect(options.map(({ apply, label }) => apply ?? label)).toEqual(inserted);
});

test('any half-typed text gives positions inside it', async () => {
  const piece = fc.constantFrom(...'\n|  |- |: |{|}|[|]|"|*a|&a |? |---|name|,|!!set |!!omap '.split('|'));
  const property = fc.property(fc.array(piece), fc.nat(CONTAINER.length), async (pieces, at) => {
    const text = CONTAINER.slice(0, at) + pieces.join('') + CONTAINER.slice(at);
    for (const { from, to } of await findProblems(text, source)) expect(from <= to && to <= text.length).toBe(true);
    expect((await completionsAt(text, at, source)).from).toBeLessThanOrEqual(at);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});
