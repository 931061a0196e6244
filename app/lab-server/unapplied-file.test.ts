// The advice on a file that is not applied. The bundled kubectl sends each folder, so the objects have its records.
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import * as reader from '../base/yaml/read-manifest-file.ts';
import { check } from '../contracts/lab/chapter.ts';
import { adviseOnFiles } from '../grading/advice/unapplied-file.ts';
import { TestLab } from './testing.ts';

const ROOT = path.join(import.meta.dirname, '../..');
const KUBECTL = path.join(ROOT, '.cache/tools', process.platform === 'win32' ? 'kubectl.exe' : 'kubectl');
const example = (name: string): string =>
  readFileSync(path.join(ROOT, 'labs/041-keep-the-shop-up/files/example/deploy', name), 'utf8');
const SHOP = example('shop.yaml');
const SERVICE = example('db-service.yaml');
const OUTAGE = 'patch service db -p {"spec":{"selector":{"outage":"planned"}}}';

let lab: TestLab;
let namespace: string;
let namespaces = 0;
let memory: Map<string, unknown>;

async function kubectl(line: string): Promise<void> {
  const env = { KUBECONFIG: lab.cluster.kubeconfigPath, HOME: lab.folder, KUBERC: 'off' };
  await promisify(execFile)(KUBECTL, [...line.split(' '), '-n', namespace], { cwd: lab.folder, env });
}

const save = (name: string, text: string): void => writeFileSync(path.join(lab.folder, 'deploy', name), text);

async function advice(): Promise<string | undefined> {
  const context = { cluster: lab.cluster, files: lab.folder, memory, now: 0, signal: new AbortController().signal };
  const request = check.parse({ id: 'orders', http: { url: `http://shop.${namespace}` } });
  const seen = { objects: [{ kind: 'Deployment', namespace, name: 'shop' }] };
  const step = { id: 'do', checks: [request], constraints: [], capture: {}, applies: { path: 'deploy', namespace } };
  const files = {
    digestsAtStart: [],
    otherSteps: [],
    faulted: [],
    hasFault: false,
    hidesFault: false,
    hidesDetails: false,
  };
  const failed = [request, { passed: false, expected: '', observed: '', seen }] as const;
  const told = await adviseOnFiles(step, files, [failed], { ...context, traceFrom: 0, given: undefined });
  return told && [told.unapplied, told.unappliedDetails].filter(Boolean).join(' ');
}

beforeAll(async () => {
  lab = await TestLab.fromTemplate();
  lab.cluster.capability('time').pause();
});
beforeEach(async () => {
  // The tests share a running cluster.
  setDisposableTracker(undefined);
  namespace = `shop-${++namespaces}`;
  memory = new Map();
  await lab.apply(namespace);
  rmSync(path.join(lab.folder, 'deploy'), { recursive: true, force: true });
  mkdirSync(path.join(lab.folder, 'deploy'));
  save('shop.yaml', SHOP);
  save('db-service.yaml', SERVICE);
});
afterAll(() => lab.close());

describe.each(['apply', 'create', 'apply --server-side'])('after kubectl %s', (verb) => {
  beforeEach(() => kubectl(`${verb} -f deploy`));

  test('only an edit is named, and not what commands changed or a mistake in another file', async () => {
    await kubectl(OUTAGE);
    await kubectl('scale deployment/shop --replicas=0');
    await kubectl('set env deployment/shop DEBUG=1 DB_HOST=other');
    save('db.yaml', 'apiVersion: v1\nkind: Service\nmetadata:\n  name: db\n spec: {}\n');
    expect(await advice()).toBeUndefined();

    save('shop.yaml', SHOP.replace('shop:v1', 'shop:v2'));
    expect(await advice()).toBe(
      `**\`deploy/shop.yaml\` differs from the cluster.** Run \`kubectl apply -f deploy/shop.yaml -n ${namespace}\`.` +
        ' In `deploy/shop.yaml`, Deployment `shop` has `spec.template.spec.containers[shop].image: shop:v2`. In the cluster it is `shop:v1`.',
    );
  });

  test('an edit of the object that has a fault is told without the fault', async () => {
    await kubectl(OUTAGE);
    save('db-service.yaml', `${SERVICE}  publishNotReadyAddresses: true\n`);
    const told = await advice();
    expect(told).toMatch(/db-service\.yaml` differs.*publishNotReadyAddresses/);
    expect(told).not.toMatch(/outage|kubectl (replace|edit)/);
  });
});

test('a field that is edited in the file is named, although a command has set it too', async () => {
  await kubectl('apply -f deploy');
  await kubectl('scale deployment/shop --replicas=0');
  save('shop.yaml', SHOP.replace('replicas: 2', 'replicas: 3'));
  expect(await advice()).toContain('`spec.replicas: 3`. In the cluster it is `0`');
});

test('a field that an apply would keep is removed with an editor, which leaves a fault in the same file alone', async () => {
  await kubectl('create -f deploy');
  await kubectl(OUTAGE);
  rmSync(path.join(lab.folder, 'deploy/db-service.yaml'));
  expect(await advice()).toBeUndefined();
  save('shop.yaml', `${SERVICE}---\n${SHOP.replace(/ +lifecycle:[^]*seconds: 5\n/, '')}`);
  expect(await advice()).toMatch(/remove it with `kubectl edit deployment shop.*lifecycle/);
});

test('a new object is named, and so is the line that kubectl would refuse', async () => {
  await kubectl('apply -f deploy/shop.yaml');
  save('db-service.yaml', `${SERVICE}  sessionAffinity: ClientIP\n`);
  expect(await advice()).toMatch(/db-service\.yaml` defines Service `db`, which the cluster does not have/);
  save('db-service.yaml', SERVICE.replace('selector', 'selectr'));
  expect(await advice()).toMatch(/db-service\.yaml`, line \d+: Unknown field "selectr"/);
  save('shop.yaml', SHOP.replace('replicas:', 'minReadySecond: 5\n  replicas:'));
  expect(await advice()).toMatch(/shop\.yaml`, line \d+: Unknown field "minReadySecond".*minReadySeconds/);
});

test('a copy that another one overwrites is not called unapplied', async () => {
  save('shop-old.yaml', SHOP.replace('shop:v1', 'shop:v0'));
  await kubectl('apply -f deploy');
  expect(await advice()).toBeUndefined();
});

test('only a file that has changed is parsed again', async () => {
  await kubectl('apply -f deploy');
  await advice();
  const parse = vi.spyOn(reader, 'readManifestFile');
  const commented = `# The database\n${SERVICE}`;
  save('db-service.yaml', commented);
  await advice();
  await advice();
  expect(parse.mock.calls).toEqual([[commented]]);
  parse.mockRestore();
});
