import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import type { CheckContext } from '../checks/check.ts';
import { mismatchesOf } from './compare.ts';
import { readManifests } from './read-manifests.ts';

const service = (port: { port: number; targetPort?: number; protocol?: string }) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web' },
  spec: { ports: [port] },
});
const LIVE = service({ port: 80 });

/** The API server's defaults for the port of a Service. */
function defaulted(object: typeof LIVE): object {
  const ports = object.spec.ports.map((port) => ({ protocol: 'TCP', targetPort: port.port, ...port }));
  return { ...object, spec: { ports } };
}

const client = {
  resolveKind: (_: unknown, kind: string) => ({ group: '', version: 'v1', resource: `${kind.toLowerCase()}s` }),
  list: ({ resource }: { resource: string }) => ({ items: resource === 'services' ? [defaulted(LIVE)] : [] }),
  raw: (_method: string, _path: string, { body }: { body: typeof LIVE }) => ({
    code: 201,
    body: JSON.stringify(defaulted(body)),
  }),
};

/** What keeps a folder with these files from agreeing with the cluster. */
async function mismatchesIn(documents: Record<string, object>): Promise<string[]> {
  const files = mkdtempSync(path.join(tmpdir(), 'orrery-compare-test-'));
  onTestFinished(() => rmSync(files, { recursive: true }));
  mkdirSync(path.join(files, 'shop'));
  for (const [name, document] of Object.entries(documents))
    writeFileSync(path.join(files, 'shop', name), stringify(document));
  const context = { cluster: { client }, files, memory: new Map(), now: 0 } as unknown as CheckContext;
  const { readings } = await readManifests('shop', context);
  const spec = { path: 'shop', namespace: 'default', objects: ['Service/web'] };
  return (await mismatchesOf(readings[0]!, spec, context)).map(({ text }) => text);
}

test('a copy that differs is named, although the one that wins agrees with the cluster', async () => {
  expect(await mismatchesIn({ 'old.yaml': service({ port: 81 }), 'web.yaml': LIVE })).toEqual([
    expect.stringContaining('`shop/old.yaml` and `shop/web.yaml` define Service `web` differently'),
  ]);
});

test('a copy may spell out the defaults of the other', async () => {
  const spelledOut = service({ port: 80, targetPort: 80, protocol: 'TCP' });
  expect(await mismatchesIn({ 'saved.yaml': spelledOut, 'web.yaml': LIVE })).toEqual([]);
});

test('a manifest without a name is refused, but a file of notes is not', async () => {
  expect(await mismatchesIn({ 'notes.yaml': { todo: 'add a probe' }, 'web.yaml': LIVE })).toEqual([]);
  const nameless = { apiVersion: 'v1', kind: 'ConfigMap', metadata: {} };
  expect(await mismatchesIn({ 'map.yaml': nameless, 'web.yaml': LIVE })).toEqual([
    expect.stringContaining('`shop/map.yaml` has a document without'),
  ]);
});
