// The rule, from a folder and a list of stored objects to the sentence. `cli/labs-tool` tries it with kubectl.
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { OrreryError } from '../../base/errors/index.ts';
import { check as checkSchema } from '../../contracts/lab/chapter.ts';
import { adviseOnFiles } from '../advice/unapplied-file.ts';
import type { CheckContext } from '../checks/check.ts';
import type { Goal, StepFiles } from '../scene.ts';
import { digestsOfFiles } from './written-files.ts';

interface Manifest {
  readonly kind: string;
  readonly metadata: object;
}

const object = (kind: string, name: string, rest: object = {}): Manifest =>
  ({ apiVersion: 'v1', kind, metadata: { name }, ...rest }) as Manifest;
const settings = (mode: string, name = 'web'): Manifest => object('ConfigMap', name, { data: { mode } });
const service = (name: string): Manifest => object('Service', name, { spec: { selector: { app: name } } });
const deployment = (name: string, container: object = {}): Manifest =>
  object('Deployment', name, {
    spec: { template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, ...container }] } } },
  });

const READS_WEB = { assert: { kind: 'ConfigMap', metadata: { name: 'web', namespace: 'default' } } };
const REQUESTS_WEB = { http: { url: 'http://web.default' } };
const APPLY_WEB = { solve: ['kubectl apply -f web.yaml'] };

let folder: string;
let stored: Manifest[];
let saves: number;
let digestsAtStart: string[];
let refusal: string | undefined;

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-rule-'));
  [stored, saves, digestsAtStart, refusal] = [[], 0, [], undefined];
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Each file is saved later than the one before. */
function save(name: string, content: Manifest | string): void {
  const file = path.join(folder, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content, undefined, 1));
  utimesSync(file, ++saves, saves);
}

function apply(...manifests: Manifest[]): void {
  for (const manifest of manifests) {
    const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(manifest) };
    stored.push({ ...manifest, metadata: { ...manifest.metadata, namespace: 'default', annotations } });
  }
}

function contextOf(more: Partial<CheckContext> = {}): CheckContext {
  const client = {
    resolveKind(version: unknown, kind: string) {
      if (version === 'removed/v1') throw new OrreryError('unknown-kind', `${kind} is not served`);
      return { resource: kind, version: 'v1', namespaced: true };
    },
    list: ({ resource }: { resource: string }) => ({ items: stored.filter(({ kind }) => kind === resource) }),
    raw: (_method: string, _path: string, { body }: { body: object }) =>
      refusal ? { code: 422, body: JSON.stringify({ message: refusal }) } : { code: 200, body: JSON.stringify(body) },
  };
  return { cluster: { client }, files: folder, now: 0, memory: new Map(), ...more } as unknown as CheckContext;
}

const beginStep = (): void => void (digestsAtStart = digestsOfFiles(contextOf()));

function advice(specs: object[], step: Partial<Goal> = {}, files: Partial<StepFiles> = {}, context = contextOf()) {
  const checks = specs.map((spec, index) => checkSchema.parse({ id: `check-${index}`, ...spec }));
  const usual = { otherSteps: [], faulted: [], hasFault: false, hidesFault: false, hidesDetails: false };
  return adviseOnFiles(
    { id: 'do', checks, constraints: [], capture: {}, ...step },
    { ...usual, digestsAtStart, ...files },
    checks.map((check) => [check, { passed: false, expected: '', observed: '' }] as const),
    context,
  );
}

const named = async (spec: object, step: Partial<Goal> = {}): Promise<string | undefined> =>
  (await advice([spec], step))?.unappliedPath;

describe('a file is named', () => {
  test('for an object that a check reads, and beside that check', async () => {
    save('scratch.yaml', settings('fast', 'scratch'));
    save('namesake.yaml', deployment('web'));
    expect(await named(READS_WEB)).toBeUndefined();
    save('mine.yaml', settings('fast'));
    expect(await advice([{ cel: 'false' }, READS_WEB])).toMatchObject({
      unappliedPath: 'mine.yaml',
      check: { id: 'check-1' },
    });
  });

  test('for the first failing check, though the file for a later one was saved last', async () => {
    save('settings.yaml', settings('fast'));
    save('service.yaml', service('web'));
    expect(await advice([READS_WEB, REQUESTS_WEB])).toMatchObject({ unappliedPath: 'settings.yaml' });
    expect(await advice([REQUESTS_WEB, READS_WEB])).toMatchObject({ unappliedPath: 'service.yaml' });
  });

  test("whatever it defines, if it is the step's own", async () => {
    save('web.yaml', settings('fast', 'other'));
    expect(await named(READS_WEB, APPLY_WEB)).toBe('web.yaml');
    expect(await named(READS_WEB, { applies: { path: 'web.yaml', namespace: 'default' } })).toBe('web.yaml');
  });

  test('in a folder that the step applies only for an object of the check', async () => {
    const step = { applies: { path: 'deploy', namespace: 'default' } };
    save('deploy/next.yaml', object('Ingress', 'web'));
    save('deploy/broken.yaml', 'kind: ConfigMap\n metadata: [');
    expect(await named(READS_WEB, step)).toBeUndefined();
    save('deploy/mine.yaml', settings('fast'));
    expect(await named(READS_WEB, step)).toBe('deploy/mine.yaml');
  });

  test.each([
    ['the Service behind the app', service('db')],
    ['the settings of the app', settings('fast', 'colours')],
    ['the app itself', deployment('web', { image: 'new' })],
    [
      'a policy for its Pods',
      object('NetworkPolicy', 'any', { spec: { podSelector: { matchLabels: { app: 'web' } } } }),
    ],
  ])('if a request passed or lacked %s', async (_what, manifest) => {
    const app = deployment('web', {
      env: [{ name: 'DB', value: 'redis://db:6379' }],
      envFrom: [{ configMapRef: { name: 'colours' } }],
    });
    apply(service('web'), app);
    const ownerReferences = [{ kind: 'Deployment', name: 'web' }];
    stored.push({
      kind: 'Pod',
      metadata: { name: 'web-1', namespace: 'default', labels: { app: 'web' }, ownerReferences },
    });
    save('a.yaml', deployment('scratch'));
    save('b.yaml', service('scratch'));
    save('c.yaml', object('NetworkPolicy', 'scratch', { spec: { podSelector: { matchLabels: { app: 'scratch' } } } }));
    save('d.yaml', object('Ingress', 'web'));
    expect(await named(REQUESTS_WEB)).toBeUndefined();
    save('mine.yaml', manifest);
    expect(await named(REQUESTS_WEB)).toBe('mine.yaml');
  });

  test.each([
    [{ cel: 'limitranges.size() > 0' }, 'LimitRange', 'mine.yaml'],
    [{ cel: "limitranges.exists(l, l.metadata.name == 'other')" }, 'LimitRange', undefined],
    [{ cel: 'pods.size() > 0' }, 'Pod', undefined],
    [{ cel: "!pods.exists(p, named(p, 'default', 'any'))" }, 'Pod', undefined],
    [{ http: { url: 'http://10.0.0.1', host: 'shop.example' } }, 'Ingress', 'mine.yaml'],
    [{ access: { user: 'ada', verb: 'get', resource: 'pods', allowed: true } }, 'Role', 'mine.yaml'],
  ])('by %j for a %s of any name: %s', async (spec, kind, file) => {
    save('mine.yaml', object(kind, 'any'));
    expect(await named(spec)).toBe(file);
  });
});

describe('of several files for one object', () => {
  test("the step's own is named, or else the one saved last", async () => {
    for (const name of ['web', 'a', 'z', 'm']) save(`${name}.yaml`, settings(name));
    expect(await named(READS_WEB, APPLY_WEB)).toBe('web.yaml');
    expect(await named(READS_WEB)).toBe('m.yaml');
  });

  test("a backup is not named when the step's own file has misspelt the name", async () => {
    save('backup.yaml', settings('fast'));
    save('web.yaml', settings('fast', 'wbe'));
    apply(settings('fast', 'wbe'));
    expect(await named(READS_WEB, APPLY_WEB)).toBeUndefined();
    expect(await named(READS_WEB)).toBe('backup.yaml');
  });

  test('an older copy with an apiVersion that is not served is not named', async () => {
    save('old.yaml', { ...settings('fast'), apiVersion: 'removed/v1' } as Manifest);
    save('web.yaml', settings('fast'));
    apply(settings('fast'));
    expect(await named(READS_WEB)).toBeUndefined();
  });

  test('none is named once that one is applied', async () => {
    save('old.yaml', settings('old'));
    save('web.yaml', settings('new'));
    apply(settings('new'));
    expect(await named(READS_WEB)).toBeUndefined();
    save('old.yaml', settings('older'));
    expect(await named(READS_WEB, APPLY_WEB)).toBeUndefined();
  });

  test.each(['later.yaml', 'chart/templates/web.yaml'])(
    'a copy of %s is no more named than it is',
    async (original) => {
      save('chart/Chart.yaml', 'name: web');
      save(original, settings('fast'));
      beginStep();
      save('copy.yaml', settings('fast'));
      const otherSteps = [{ checks: [], solve: ['kubectl apply -f later.yaml'] }];
      expect(await advice([READS_WEB], {}, { otherSteps })).toBeUndefined();
    },
  );
});

test.each(['git push', 'helm install web ./chart'])('kubectl apply is not advised in place of %s', async (command) => {
  save('mine.yaml', settings('fast'));
  expect(await named(READS_WEB, { solve: [command] })).toBeUndefined();
});

test('a value or a refusal is never told in a step that hides details', async () => {
  const told = async (hidesDetails: boolean): Promise<string> => {
    const { unapplied, unappliedDetails = '' } = (await advice([READS_WEB], {}, { hidesDetails }))!;
    return unapplied + unappliedDetails;
  };
  apply(settings('the cause'));
  save('web.yaml', settings('fast'));
  expect(await told(false)).toContain('the cause');
  expect(await told(true)).toBe('**`web.yaml` differs from the cluster.** Run `kubectl apply -f web.yaml`.');
  refusal = 'the reason';
  expect(await told(false)).toContain('the reason');
  expect(await told(true)).toBe(
    '**`web.yaml` is refused when you apply it.** Run `kubectl apply -f web.yaml` to see why.',
  );
});

test('a field that stands twice is told, although the file agrees with the cluster', async () => {
  const text = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: web }\ndata:\n  mode: slow\n';
  for (const name of ['web.yaml', 'scratch.yaml']) save(name, text);
  apply(settings('slow'));
  beginStep();
  save('scratch.yaml', text.replace('web', 'other').replace('\ndata:', '$&\n  mode: fast'));
  expect(await named(READS_WEB, APPLY_WEB)).toBeUndefined();
  save('web.yaml', text.replace('\ndata:', '$&\n  mode: fast'));
  expect((await advice([READS_WEB], APPLY_WEB))?.unapplied).toBe(
    '**`web.yaml` has `mode` twice.** kubectl uses the one in line 6, and ignores the one in line 5. Keep only one.',
  );
});

test('while kubectl edit waits, no file is named', async () => {
  const texts = new Map([['unsaved-kubectl-edit-1.yaml', JSON.stringify(settings('fast'), undefined, 1)]]);
  const told = await advice([READS_WEB], {}, {}, contextOf({ drafts: () => ({ texts, isEditWaiting: true }) }));
  expect(told?.unapplied).toContain('Save and close');
  expect(told?.unapplied).not.toContain('.yaml');
});

test('an unsaved file in a folder that the step applies is not named for that alone', async () => {
  const texts = new Map([['deploy/next.yaml', 'apiVersion: v1\nkind: Ingr']]);
  const step = { solve: ['kubectl apply -f deploy'] };
  expect(await advice([READS_WEB], step, {}, contextOf({ drafts: () => ({ texts }) }))).toBeUndefined();
});
