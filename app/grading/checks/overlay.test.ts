import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { isStored, overlay } from './overlay.ts';

const live = { metadata: { name: 'settings', namespace: 'shop' }, data: { MODE: 'test' } };
const client = { resolveKind: () => Promise.resolve({}), list: () => Promise.resolve({ items: [live] }) };
let files: string;

function write(name: string, text: string): void {
  mkdirSync(path.dirname(path.join(files, name)), { recursive: true });
  writeFileSync(path.join(files, name), text);
}

beforeEach(() => {
  files = mkdtempSync(path.join(tmpdir(), 'orrery-overlay-test-'));
  write('base/kustomization.yaml', 'resources: [map.yaml]');
  write('base/map.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\ndata: { MODE: test }');
});
afterEach(() => rmSync(files, { recursive: true }));

test.each([
  ['resources: [../base/]\nnamespace: shop', ''],
  ['resources: [../base]\n# namespace: shop', 'kubectl kustomize test prints something else'],
  [
    'resources: [../base]\nnamespace: shop\nnamePrefix: a-',
    'ConfigMap a-settings in shop is not in the cluster as the overlay defines it',
  ],
  ['resources: [../base, ../base]', 'kubectl kustomize test fails'],
  ['namespace: shop', 'it does not build on base'],
  ['resources: [base]', 'test/base does not exist'],
  ['resources: [', 'test/kustomization.yaml is not valid YAML'],
  ['resource: [../base]', 'test/kustomization.yaml has the unknown field resource'],
  ['resources: [../../base]', "test/kustomization.yaml refers to ../../base, which is outside the task's folder"],
  ['resources: [../base]\ntransformers: [names.yaml]', ''],
])('the overlay %j', async (text, observed) => {
  write('test/kustomization.yaml', text);
  const spec = { path: 'test', base: 'base', cel: "documents.all(d, d.metadata.namespace == 'shop')" };
  const result = await overlay.run(spec, { files, cluster: { client }, memory: new Map() } as never);
  expect(result).toMatchObject({ passed: observed === '', observed });
});

test('a stored object may lack empty values and spell a quantity differently', () => {
  const rendered = { env: [], stdin: false, resources: { limits: { memory: '0.125Gi' } } };
  expect(isStored(rendered, { resources: { limits: { memory: '128Mi' } } })).toBe(true);
  expect(isStored(rendered, { resources: { limits: { memory: '64Mi' } } })).toBe(false);
  expect(isStored(rendered, {})).toBe(false);
});
