import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ApiSchema } from '../contracts/ipc/schemas.ts';
import { findProblemsAtCause } from './cause.ts';
import type { SchemaSource } from './schema.ts';

const string = { type: 'string' };
const object = (properties: Record<string, ApiSchema>, required?: string[]): ApiSchema => ({
  type: 'object',
  properties,
  required,
});
const root = object({
  apiVersion: string,
  kind: string,
  metadata: object({ name: string, namespace: string, labels: { type: 'object', additionalProperties: string } }),
  spec: object({
    priority: { type: 'integer' },
    groups: { type: 'array', items: string },
    secret: object({ secretName: string }),
    configMap: object({ name: string }),
    containers: { type: 'array', items: object({ name: string, image: string }, ['name']) },
  }),
});
const source: SchemaSource = {
  kinds: () => Promise.resolve([{ apiVersion: 'v1', kind: 'Pod' }]),
  schemaOf: ({ apiVersion, kind }) =>
    Promise.resolve(apiVersion === 'v1' && kind === 'Pod' ? { root, definitions: {} } : undefined),
};
const POD = `apiVersion: v1
kind: Pod
metadata:
  labels:
    app: web
    tier: front
  name: web
spec:
  priority: 2
  containers:
    - name: web
      image: nginx
`;

async function firstError(text: string) {
  const error = (await findProblemsAtCause(text, source)).find(({ severity }) => severity === 'error');
  return error && { line: text.slice(0, error.from).split('\n').length, message: error.message };
}

test.each([
  ['A colon is missing', (line: string) => line.replace(':', '')],
  ['not a semicolon', (line: string) => line.replace(':', ';')],
  ['two colons', (line: string) => line.replace(':', '::')],
  ['does not end in a comma', (line: string) => line.replace(/[:2]$/, '$&,')],
  ['list', (line: string) => (line.includes('-') ? line.replace('- ', '') : line.replace(/\S/, '- $&'))],
])('"%s" is said at the line that has the mistake', async (said, spoil) => {
  const lines = POD.trimEnd().split('\n');
  for (const [index, line] of lines.entries()) {
    // To YAML, `app::` is a label whose key ends in a colon.
    if (spoil(line) === line || /(app|tier)::/.test(spoil(line))) continue;
    const error = await firstError(`${lines.with(index, spoil(line)).join('\n')}\n`);
    expect(error, spoil(line)).toEqual({ line: index + 1, message: expect.stringContaining(said) });
  }
});

test.each([
  ['no other mistake', POD],
  ['CRLF', POD.replaceAll('\n', '\r\n')],
  ['a misspelled field', POD.replace('image', 'imgae')],
  ['a second shifted line', POD.replace('  image', '     image')],
  ['an old apiVersion', POD.replace('v1', 'v1beta1')],
])('a shifted line is marked in a file with %s', async (_, text) => {
  expect(await firstError(text.replace('    tier', '      tier'))).toEqual({
    line: 6,
    message: 'Remove 2 spaces before "tier", so that it lines up with "app".',
  });
});

test.each(['metadata', 'labels', 'spec', 'containers'])('a missing "%s" line is named', async (key) => {
  const lines = POD.split('\n');
  const index = lines.findIndex((line) => line.trim() === `${key}:`);
  expect(await firstError(lines.toSpliced(index, 1).join('\n'))).toEqual({
    line: index + 1,
    message: expect.stringContaining(`A line is missing above this one: "${key}:"`),
  });
});

test('a field in the wrong place is blamed itself, wherever it is and however it is indented', async () => {
  const lines = POD.replace('  priority: 2\n', '').split('\n');
  for (let index = 2; index < lines.length; index++) {
    for (const indent of ['', '  ', '    ', '      ']) {
      const text = lines.toSpliced(index, 0, `${indent}priority: 2`).join('\n');
      const error = await firstError(text);
      if (error) expect(error, text).toEqual({ line: index + 1, message: expect.stringContaining('"priority"') });
    }
  }
});

test('no line is called missing that would take the fields of the key above it', async () => {
  const error = await firstError(`${POD}  secret:\n    name: letter\n`);
  expect(error).toEqual({ line: 14, message: expect.stringContaining('Did you mean "secretName"?') });
});

test('a field in its place with a wrong value is not sent elsewhere', async () => {
  expect((await firstError(POD.replace(': 2', ': 2s')))?.message).toContain('Expected an integer');
});

test.each([
  ['No line is indented', POD.replaceAll(/^ +/gm, '')],
  ['"labels" appears twice', POD.replace('    tier', '  labels:\n    tier')],
  [
    '"namespace" is indented more than "name"',
    'apiVersion: v1\nkind: Pod\nmetadata:\n    name: web\n      namespace: x\n      spec:\n          priority: 2\n',
  ],
  ['"image" must start in the same column as "name"', POD.replace('  image', 'image')],
  ['a line of its own', POD.replace('web\n    tier', 'web tier')],
  ['Each is two lines', `${POD}      env:\n        DB_HOST: db\n`],
  ['after the first dash', `${POD}  groups:\n  ---queue=x\n`],
])('says "%s"', async (said, text) => {
  expect((await firstError(text))?.message).toContain(said);
});

test('a line that only looks mistyped is not blamed for another error', async () => {
  const text = `${POD.replace('image', 'imgae')}  groups:\n    - system:masters\n`;
  expect(await findProblemsAtCause(text, source)).toMatchObject([{ message: expect.stringContaining('"imgae"') }]);
});

test.each([
  'image:\u00a0nginx',
  'image: \u00a0nginx',
  'image\u00a0: nginx',
  'image: nginx\u00a0',
  '\u00a0image: nginx',
])('a no-break space is named: %j', async (line) => {
  const text = POD.replace('image: nginx', line);
  const message = expect.stringContaining('non-breaking space') as string;
  expect(await findProblemsAtCause(text, source)).toMatchObject([{ from: text.indexOf('\u00a0'), message }]);
});

test.each([
  ['image:\u3000nginx', '\u3000', 'full-width space'],
  ['\u3000image: nginx', '\u3000', 'full-width space'],
  ['image\uff1a nginx', 'image\uff1a', 'full-width colon'],
])('what an input method types is named: %j', async (line, start, name) => {
  const text = POD.replace('image: nginx', line);
  const message = expect.stringContaining(name) as string;
  expect(await findProblemsAtCause(text, source)).toMatchObject([{ from: text.indexOf(start), message }]);
});

test('a no-break space in a comment is no mistake', async () => {
  expect(await findProblemsAtCause(`# 5\u00a0GiB\u00a0\n${POD}`, source)).toEqual([]);
});

test('a misspelled apiVersion is marked itself', async () => {
  expect(await firstError(POD.replace('apiV', 'apiv'))).toMatchObject({ line: 1 });
});

test('any half-typed text gives positions inside it', async () => {
  const piece = fc.constantFrom(...'\n|\r\n|  |- |: |{|}|[|]|"|*a|---|name|,|\t'.split('|'));
  const property = fc.property(fc.array(piece), fc.nat(POD.length), async (pieces, at) => {
    const text = POD.slice(0, at) + pieces.join('') + POD.slice(at);
    for (const { from, to } of await findProblemsAtCause(text, source))
      expect(from <= to && to <= text.length).toBe(true);
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

test('a field that leaves an unindented list lines up with the key of that list', async () => {
  const text = `${POD.split('spec:')[0]}spec:\n  containers:\n  - name: web\n    image: nginx\n    groups:\n    - a\n`;
  expect((await firstError(text))?.message).toBe(
    'Remove 2 spaces before "groups", so that it lines up with "containers".',
  );
});
