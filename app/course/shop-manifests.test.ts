// The check `manifests`. Each folder is applied by the bundled kubectl, so the cluster holds what a learner's would.
import { execFile } from 'node:child_process';
import { setMaxListeners } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import { checkSpecs } from '../contracts/lab/chapter.ts';
import { TestLab } from '../lab-server/testing.ts';
import { runCheck, type CheckResult } from '../grading/checks/index.ts';

type Files = Readonly<Record<string, string | Buffer>>;

const ROOT = path.join(import.meta.dirname, '../..');
const KUBECTL = path.join(ROOT, '.cache/tools', process.platform === 'win32' ? 'kubectl.exe' : 'kubectl');
const NAMES = ['shop', 'shop-service', 'db', 'db-service', 'db-claim', 'secret', 'settings', 'route'];
const SHOP = Object.fromEntries(
  NAMES.map((name) => [
    `${name}.yaml`,
    readFileSync(path.join(ROOT, `labs/041-keep-the-shop-up/files/example/deploy/${name}.yaml`), 'utf8'),
  ]),
);
const TEXTS = Object.values(SHOP);
const OBJECTS = TEXTS.map((text) => parse(text) as object);
const KINDS = ['Deployment', 'StatefulSet', 'Service', 'Secret', 'ConfigMap', 'PersistentVolumeClaim', 'Ingress'];
const WHOLE = { objects: ['Deployment/shop', ...KINDS.map((kind) => `${kind}/*`), 'Gateway/*', 'HTTPRoute/*'] };
const IMAGE = { objects: ['Deployment/shop'], fields: ['image'] };
const AGREES = 'they agree';

let lab: TestLab;
let namespace: string;
let namespaces = 0;
let memory: Map<string, unknown>;

async function kubectl(line: string): Promise<string> {
  const env = { KUBECONFIG: lab.cluster.kubeconfigPath, HOME: lab.folder, KUBERC: 'off' };
  return (await promisify(execFile)(KUBECTL, [...line.split(' '), '-n', namespace], { cwd: lab.folder, env })).stdout;
}

function layOut(files: Files): void {
  rmSync(path.join(lab.folder, 'deploy'), { recursive: true, force: true });
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(lab.folder, 'deploy', name)), { recursive: true });
    writeFileSync(path.join(lab.folder, 'deploy', name), text);
  }
}

async function deploy(files: Files, command = 'apply -f deploy'): Promise<void> {
  namespace = `shop-${++namespaces}`;
  memory = new Map();
  await lab.apply(namespace);
  layOut(files);
  await kubectl(command);
}

function check(spec: object = WHOLE): Promise<CheckResult> {
  const manifests = checkSpecs.manifests.parse({ path: 'deploy', namespace, ...spec });
  const context = { cluster: lab.cluster, files: lab.folder, memory, now: 0, signal: new AbortController().signal };
  // As in a chapter, one signal serves many requests at once.
  setMaxListeners(0, context.signal);
  return runCheck({ manifests }, { ...context, traceFrom: 0, given: undefined });
}

async function verdict(spec: object = WHOLE): Promise<string> {
  const { passed, observed, error } = await check(spec);
  expect(error).toBeUndefined();
  expect(passed).toBe(observed === AGREES);
  return observed;
}

const each = (change: (name: string, text: string) => [string, string | Buffer], files = SHOP): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => change(name, text)));
const under = (folder: string, files = SHOP): Files => each((name, text) => [`${folder}/${name}`, text], files);
const edited = (name: string, old: string | RegExp, text: string): Record<string, string> => ({
  ...SHOP,
  [name]: SHOP[name]!.replace(old, text),
});
const only = (pattern: RegExp): Record<string, string> =>
  Object.fromEntries(Object.entries(SHOP).filter(([name]) => pattern.test(name)));
const kustomized = (files: Record<string, string>, more: object = {}): Record<string, string> => ({
  ...files,
  'kustomization.yaml': stringify({ resources: Object.keys(files), ...more }),
});
const object = (apiVersion: string, kind: string, rest: string): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: extra }\n${rest}\n`;
const OLD = edited('shop.yaml', 'shop:v1', 'shop:v0');
const STATEFUL = SHOP['db.yaml']!.replace('Deployment', 'StatefulSet')
  .replace(/ {6}volumes:[^]*claimName: db\n/, '')
  .replace(
    / {2}strategy:\n.*\n/,
    '  volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]\n',
  );

beforeAll(async () => {
  lab = await TestLab.fromTemplate();
  lab.cluster.capability('time').pause();
});
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

describe('right work', () => {
  // This comes first, because passing time starts the Pods of every shop that has been applied.
  test('what controllers, an autoscaler and a restart wrote does not count, also in saved objects', async () => {
    const gateway = [
      '{ apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: { name: shop }, spec: { gatewayClassName: orrery, listeners: [{ name: http, protocol: HTTP, port: 80 }] } }',
      '{ apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: { name: shop }, spec: { parentRefs: [{ name: shop }], rules: [{ backendRefs: [{ name: shop, port: 80 }] }] } }',
    ];
    await deploy({ ...SHOP, 'db.yaml': STATEFUL, 'gateway.yaml': `---\n${gateway.join('\n---\n')}` });
    await kubectl('autoscale deployment shop --min=3 --max=4');
    await kubectl('rollout restart deployment/shop');
    await kubectl('create configmap unused');
    await lab.advance(20);
    expect(await kubectl('get deployment/shop pvc/data-db-0')).toMatch(/shop +0\/3[^]*Bound/);
    expect(await verdict()).toBe(AGREES);
    layOut({ 'saved.yaml': await kubectl('get -f deploy -o yaml --show-managed-fields') });
    expect(await verdict()).toBe(AGREES);
  });

  test('a saved claim counts only once it is untied from its volume', async () => {
    await deploy(SHOP);
    await lab.advance(30);
    const saved = await kubectl('get pvc db -o yaml');
    const withoutVolume = saved.replace(/ +volumeName:.*\n/, '');
    layOut({ ...SHOP, 'db-claim.yaml': saved });
    expect(await verdict()).toMatch(/names the volume `pvc-.*Remove `spec.volumeName` and the annotation/);
    expect(await verdict(IMAGE)).toBe(AGREES);
    layOut({ ...SHOP, 'db-claim.yaml': withoutVolume });
    expect(await verdict()).toContain('has the annotation `pv.kubernetes.io/bind-completed`');
    layOut({ ...SHOP, 'db-claim.yaml': withoutVolume.replace(/.*bind-completed.*\n/, '') });
    expect(await verdict()).toBe(AGREES);
  });

  test('an exported file passes with a remark, whose cure lets it be applied again', async () => {
    await deploy(SHOP);
    const exported = {
      'secret.yaml': await kubectl('get secret db -o yaml'),
      'settings.yaml': await kubectl('get configmap settings -o yaml'),
    };
    layOut({ ...SHOP, ...exported });
    await kubectl('delete secret/db configmap/settings');
    await kubectl('apply -f deploy');
    const { passed, advice } = await check();
    expect(passed).toBe(true);
    expect(advice).toMatch(
      /^`deploy\/secret.yaml` has a `resourceVersion`.*`metadata.uid`.*`deploy\/settings.yaml`\.$/,
    );

    layOut({
      ...SHOP,
      ...each((name, text) => [name, text.replaceAll(/^ +(resourceVersion|uid):.*\n/gm, '')], exported),
    });
    await kubectl('apply -f deploy');
    await kubectl('apply -f deploy');
    expect(await check()).toMatchObject({ passed: true, advice: undefined });
  });

  test('a quota that is used up neither refuses a file nor hides a difference', async () => {
    const hard = '{ persistentvolumeclaims: 1, services: 2, secrets: 1, count/deployments.apps: 2 }';
    await deploy({ ...SHOP, 'z.yaml': object('v1', 'ResourceQuota', `spec: { hard: ${hard} }`) });
    await lab.advance(20);
    await expect(kubectl('create secret generic more')).rejects.toThrow('exceeded quota');
    expect(await verdict()).toBe(AGREES);
    layOut(edited('shop-service.yaml', '8080', '9090'));
    expect(await verdict()).toContain('targetPort: 9090`. In the cluster it is `8080`');
  });

  test.each<[string, Files, string?]>([
    ['a file for each object', SHOP],
    ['one file, with comments and empty documents', { 'all.yml': `---\n# The shop\n${TEXTS.join('---\n---\n')}---\n` }],
    ['numbered files, created', each((name, text) => [`${name.length} my ${name}`, text]), 'create -f deploy'],
    [
      'a List',
      { 'list.yaml': stringify({ apiVersion: 'v1', kind: 'List', items: OBJECTS.toReversed() }, { version: '1.1' }) },
    ],
    ['JSON with tabs', each((name, text) => [`${name}.json`, JSON.stringify(parse(text), null, '\t')])],
    ['JSON objects in a row', { 'all.json': OBJECTS.map((one) => JSON.stringify(one, null, 4)).join('\n') }],
    ['CRLF and a BOM', each((name, text) => [name, `\uFEFF${text.replaceAll('\n', '\r\n')}`])],
    ['UTF-16', each((name, text) => [name, Buffer.from(`\uFEFF${text}`, 'utf16le')])],
    ['a comment in Latin-1', each((name, text) => [name, Buffer.from(`# Grüße\n${text}`, 'latin1')])],
    ['server-side apply', SHOP, 'apply --server-side -f deploy'],
    ['subfolders', { ...under('db', only(/^db/)), ...under('web', only(/^[sr]/)) }, 'apply -R -f deploy'],
    ['backups and notes', { ...SHOP, ...under('old', OLD), 'old/x.yaml': ':\n[', 'shop.yaml.bak': 'x', 'a.md': '{' }],
    [
      'copies that differ at most in spelling',
      { ...SHOP, 'a.yaml': SHOP['shop.yaml']!, 'z.yaml': `${SHOP['db-service.yaml']}  type: ClusterIP\n` },
    ],
    [
      'conflicting copies among the backups',
      { ...SHOP, 'old/1.yaml': SHOP['shop.yaml']!, 'old/2.yaml': OLD['shop.yaml']! },
    ],
    ['dot files', each((name, text) => [`.${name}`, text])],
    [
      "subfolders, and an editor's history",
      { ...under('db', only(/^db/)), ...under('web', only(/^[sr]/)), '.history/db.yaml': '[' },
      'apply -f deploy/db -f deploy/web',
    ],
    ['joined files that each have a BOM', { 'all.yaml': TEXTS.map((text) => `\uFEFF${text}`).join('---\n') }],
    ['a wrapped list, and a comment without a space', edited('db.yaml', /"yes", (.*)/, '"yes",\n$1# Redis')],
    ['an object that is not compared', { ...SHOP, 'z.yaml': object('v1', 'ServiceAccount', '') }],
    [
      'anchors and other spellings',
      edited(
        'shop.yaml',
        'image: shop:v1',
        'image: docker.io/library/shop:v1\n          args: []\n          resources: { limits: &all { cpu: 0.05, memory: 0.125Gi }, requests: *all }',
      ),
    ],
    [
      'a headless Service and a node port',
      {
        ...edited('db-service.yaml', 'spec:', 'spec:\n  clusterIP: None'),
        'shop-service.yaml': `${SHOP['shop-service.yaml']}      nodePort: 30080\n  type: NodePort\n`,
      },
    ],
    [
      'Kustomize, with a patch, a generator and a file that it leaves out',
      {
        ...kustomized(
          { ...only(/^(?!settings)/), 'shop.yaml': OLD['shop.yaml']! },
          {
            images: [{ name: 'shop', newTag: 'v1' }],
            labels: [{ pairs: { team: 'fruit' } }],
            patches: [{ path: 'more.yaml' }],
            configMapGenerator: [{ name: 'settings', envs: ['.env'] }],
          },
        ),
        '.env': 'BANNER=Open\n',
        'more.yaml': 'apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: shop }\nspec: { replicas: 3 }\n',
        'unused.yaml': SHOP['route.yaml']!.replace('name: shop', 'name: unused'),
      },
      'apply -k deploy',
    ],
    [
      'a base and two overlays',
      {
        ...under('base', kustomized(OLD)),
        'dev/kustomization.yaml': 'resources: [../base]\nimages: [{ name: shop, newTag: v1 }]',
        'prod/kustomization.yaml': 'resources: [../base]\nnamePrefix: prod-',
      },
      'apply -k deploy/dev',
    ],
  ])('agrees: %s', async (_, files, command) => {
    await deploy(files, command);
    expect(await verdict()).toBe(AGREES);
    await kubectl('set image deployment/shop shop=shop:v2');
    expect(await verdict()).toMatch(/Deployment `shop` has `.*image: shop:v\d`. In the cluster it is `shop:v2`/);
  });
});

describe('a folder that differs from the cluster', () => {
  beforeAll(() => deploy(SHOP));

  test.each<[Files, string]>([
    [
      edited('shop.yaml', 'value: db', 'value: nowhere'),
      'In `deploy/shop.yaml`, Deployment `shop` has `spec.template.spec.containers[shop].env[DB_HOST].value: nowhere`. In the cluster it is `db`.',
    ],
    [
      edited('shop.yaml', / +lifecycle:[^]*seconds: 5\n/, ''),
      'In the cluster, Deployment `shop` has `spec.template.spec.containers[shop].lifecycle: { preStop: { sleep: { seconds: 5 } } }`, but `deploy/shop.yaml` does not.',
    ],
    [
      edited('db.yaml', 'replicas: 1', 'replicas: 1\n  minReadySeconds: 3'),
      'In `deploy/db.yaml`, Deployment `db` has `spec.minReadySeconds: 3`, but the cluster does not.',
    ],
    [
      edited('shop-service.yaml', / +targetPort.*/, ''),
      'In `deploy/shop-service.yaml`, Service `shop` leaves out `spec.ports[0].targetPort`, which makes it `80`. In the cluster it is `8080`.',
    ],
    [
      edited('secret.yaml', 'only-for-practice', 'other'),
      'In `deploy/secret.yaml`, Secret `db` has another value for `data.DB_PASSWORD` than in the cluster.',
    ],
    [only(/^(?!secret)/), 'Secret `db` is in the cluster, but no YAML or JSON file in `deploy` defines it.'],
    [
      { ...SHOP, 'www.yaml': SHOP['route.yaml']!.replace('name: shop', 'name: www') },
      '`deploy/www.yaml` defines Ingress `www`, but the cluster does not have it.',
    ],
    [
      edited('route.yaml', 'name: shop', 'name: shop\n  namespace: other'),
      '`deploy/route.yaml` puts Ingress `shop` in the namespace `other`, not in `shop-',
    ],
    [{ ...OLD, ...under('backup') }, 'In `deploy/shop.yaml`, Deployment `shop` has'],
    [{ ...SHOP, 'shop2.yaml': OLD['shop.yaml']! }, 'so `deploy/shop2.yaml` wins.'],
    [
      { ...SHOP, 'shop-old.yaml': OLD['shop.yaml']! },
      '`deploy/shop-old.yaml` and `deploy/shop.yaml` define Deployment `shop` differently. kubectl applies a folder in the order of the names, so `deploy/shop.yaml` wins.',
    ],
    [edited('shop.yaml', /^/, `${OLD['shop.yaml']}---\n`), '`deploy/shop.yaml` defines Deployment `shop` twice'],
    [
      edited('db.yaml', 'image:', 'livenessProbe: { tcpSocket: { port: 1 } }\n          image:'),
      'livenessProbe: { tcpSocket: { port: 1 } }`, but the cluster does not.',
    ],
    [edited('shop-service.yaml', /$/, '      nodePort: 30082\n'), 'may not be used when `type` is'],
    [edited('shop-service.yaml', /$/, '      nodePort: 80\n  type: NodePort\n'), 'not in the valid range'],
    [edited('db.yaml', '\nspec:', '\n\t\nspec:'), '`deploy/db.yaml`'],
    [{ ...SHOP, 'z.yaml': object('policy/v1', 'PodDisruptionBudget', 'spec: { min: 1 }') }, 'Unknown field "min"'],
    [{ ...SHOP, 'z.yaml': object('policy/v1beta1', 'PodDisruptionBudget', '') }, 'no kind PodDisruptionBudget'],
    [{ ...SHOP, 'z.yaml': 'kind: ServiceAccount\nmetadata: { name: a }' }, 'Missing required field "apiVersion"'],
    [edited('db.yaml', /$/, '---\nThe database'), '`deploy/db.yaml` has a document without'],
    [{ ...SHOP, 'z.yaml': object('authentication.k8s.io/v1', 'TokenReview', 'specs: 1') }, '`deploy/z.yaml`'],
    [{ ...SHOP, 'z.yaml': '\uFEFF\uFEFF\uFEFFkind: [' }, '`deploy/z.yaml`'],
    [kustomized(SHOP, { images: [{ name: 'shop', newTag: 'v2' }] }), 'In `deploy/kustomization.yaml`, Deployment'],
    [kustomized(SHOP, { resources: ['gone.yaml'] }), 'deploy/gone.yaml does not exist'],
    [kustomized(SHOP, { helmCharts: [] }), 'this check does not run plug-ins'],
    [kustomized(edited('db.yaml', '  replicas', '\treplicas')), '`deploy/db.yaml`, line 6: '],
    [edited('db.yaml', '  replicas', '\treplicas'), '`deploy/db.yaml`, line 6: This line is indented with a tab'],
    [edited('db.yaml', 'replicas', 'replica'), 'line 6: Unknown field "replica". Did you mean "replicas"?'],
    [edited('db.yaml', 'apps/v1', 'v1'), 'line 1: This cluster has no kind Deployment in v1.'],
    [
      edited('db.yaml', 'kind: Deployment\n', ''),
      'defines it. `deploy/db.yaml`, line 1: Missing required field "kind".',
    ],
    [edited('db.yaml', 'app: db', 'app: other'), '`deploy/db.yaml`: Deployment.apps "db" is invalid'],
    [{}, 'No YAML or JSON file in `deploy` defines Deployment `shop`.'],
  ])('%#: says what it saw', async (files, observed) => {
    layOut(files);
    expect(await verdict()).toContain(observed);
  });

  test('the order of lists does not count', async () => {
    layOut(edited('shop.yaml', /( +- configMapRef:\n.*\n)([^]*)/, '$2$1'));
    expect(await verdict()).toBe(AGREES);
  });

  test('only the named objects and fields count', async () => {
    layOut({ 'shop.yaml': SHOP['shop.yaml']!.replace('value: db', 'value: nowhere') });
    expect(await verdict(IMAGE)).toBe(AGREES);
    layOut(OLD);
    expect(await verdict(IMAGE)).toContain('image: shop:v0');
    layOut(edited('shop.yaml', '- name: shop', '- name: web'));
    expect(await verdict(IMAGE)).toContain('containers[web]');
  });

  test('a step about some fields minds conflicting copies, but no mistake in a file about something else', async () => {
    layOut({ ...SHOP, 'notes.yaml': ':\n[', 'z.yaml': object('v1', 'Nonsense', '') });
    expect(await verdict(IMAGE)).toBe(AGREES);
    layOut({ ...SHOP, 'shop2.yaml': `${SHOP['shop.yaml']}[` });
    expect(await verdict(IMAGE)).toContain('`deploy/shop2.yaml`');
    layOut({ ...SHOP, 'shop-old.yaml': SHOP['shop.yaml']!.replace('DB_HOST', 'DB_HOTS') });
    expect(await verdict(IMAGE)).toContain('define Deployment `shop` differently');
  });

  test('nothing to compare is no agreement', async () => {
    layOut({});
    expect(await verdict({ objects: ['StatefulSet/*'] })).toBe('`deploy` defines none of `StatefulSet/*`.');
  });
});

describe('a field that only the cluster has', () => {
  const REMEDY = /remove it with `kubectl (.*) -n shop-\d+`/;
  const patch = (spec: object): string => `patch deployment shop -p ${JSON.stringify({ spec })}`;
  const patchPod = (spec: object): string => patch({ template: { spec } });
  const withStrategy = (text: string): Files => edited('shop.yaml', 'replicas: 2', `replicas: 2\n  strategy: ${text}`);
  const RECREATE = patch({ strategy: { type: 'Recreate', rollingUpdate: null } });
  const SURGE = patch({ strategy: { rollingUpdate: { maxSurge: 3 } } });

  test.each<[string, Files, string, string]>([
    ['a new field', SHOP, 'apply -f deploy', patch({ minReadySeconds: 5 })],
    ['in place of a default', SHOP, 'apply -f deploy', patch({ revisionHistoryLimit: 3 })],
    ['in an empty strategy', withStrategy('{}'), 'apply -f deploy', RECREATE],
    [
      'beside a limit of the rollout',
      withStrategy('{ rollingUpdate: { maxUnavailable: 0 } }'),
      'apply -f deploy',
      SURGE,
    ],
    ['after create', SHOP, 'create -f deploy', 'set env deployment/shop DEBUG=1'],
    ['after server-side apply', SHOP, 'apply --server-side -f deploy', 'set env deployment/shop DEBUG=1'],
    ["a Secret's key", SHOP, 'apply -f deploy', 'patch secret db -p {"stringData":{"OLD":"x"}}'],
    ['with Kustomize', kustomized(only(/^(?!db-claim|route)/)), 'apply -k deploy', patch({ minReadySeconds: 5 })],
  ])('outlasts an apply, and the named command removes it: %s', async (_, files, command, detour) => {
    await deploy(files, command);
    await kubectl(detour);
    await kubectl(command.replace('create', 'apply'));
    const observed = await verdict();
    expect(observed).toMatch(REMEDY);
    await kubectl(REMEDY.exec(observed)![1]!);
    expect(await verdict()).toBe(AGREES);
  });

  test('is removed with an editor if its file also has a claim, which cannot be replaced', async () => {
    await deploy({ 'all.yaml': TEXTS.join('---\n') });
    await kubectl(patch({ minReadySeconds: 5 }));
    expect(REMEDY.exec(await verdict())?.[1]).toBe('edit deployment shop');
  });

  test('is removed so that the next apply knows what the file had', async () => {
    await deploy(edited('shop.yaml', 'replicas: 2', 'replicas: 2\n  revisionHistoryLimit: 3'));
    await kubectl(patch({ minReadySeconds: 5 }));
    await kubectl(REMEDY.exec(await verdict())![1]!);
    layOut(SHOP);
    await kubectl('apply -f deploy');
    expect(await verdict()).toBe(AGREES);
  });

  test('is removed with an editor if a replacement would scale an autoscaled Deployment down', async () => {
    await deploy(edited('shop.yaml', '  replicas: 2\n', ''));
    await kubectl(patch({ minReadySeconds: 5 }));
    expect(REMEDY.exec(await verdict())?.[1]).toMatch(/^replace/);
    await kubectl('autoscale deployment shop --min=3 --max=4');
    expect(REMEDY.exec(await verdict())?.[1]).toBe('edit deployment shop');
  });

  test.each<[string, Files, string, Files]>([
    ['names only its type', withStrategy('{ type: RollingUpdate }'), SURGE, withStrategy('{ type: RollingUpdate }')],
    ['was dropped from the file', withStrategy('{}'), RECREATE, SHOP],
  ])('is reset by an apply if the strategy %s', async (_, applied, detour, files) => {
    await deploy(applied);
    await kubectl(detour);
    layOut(files);
    const observed = await verdict();
    expect(observed).toContain('spec.strategy');
    expect(observed).not.toMatch(REMEDY);
    await kubectl('apply -f deploy');
    expect(await verdict()).toBe(AGREES);
  });

  test('is not called a leftover if an apply removes it', async () => {
    const files = edited('shop.yaml', '      containers:', '      tolerations: [{ key: a }]\n      containers:');
    await deploy({ ...files, 'shop.yaml': files['shop.yaml']!.replace('spec:', 'spec:\n  minReadySeconds: 5') });
    await kubectl(patchPod({ tolerations: [{ key: 'a' }, { key: 'b' }] }));
    layOut(files);
    const observed = await verdict();
    expect(observed).toMatch(/minReadySeconds.*tolerations|tolerations.*minReadySeconds/);
    expect(observed).not.toMatch(REMEDY);
    await kubectl('apply -f deploy');
    expect(await verdict()).toBe(AGREES);
  });

  test("does not put the server's default into the file", async () => {
    await deploy(SHOP);
    layOut(edited('db.yaml', / {2}strategy:\n.*\n/, ''));
    expect(await verdict()).toBe(
      'In `deploy/db.yaml`, Deployment `db` leaves out `spec.strategy.type`, which makes it `RollingUpdate`. In the cluster it is `Recreate`.',
    );
  });
});
