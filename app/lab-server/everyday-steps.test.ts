// The steps of public tutorials, which must work or lead somewhere.
import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import type { Pod } from '../contracts/k8s/index.ts';
import { listPreviewTargets } from '../explain/preview/targets.ts';
import { helpWith } from './error-command.ts';
import { runLabCommand, type LabAnswer } from './lab-command.ts';
import { DELIVERY, deployment, manifest, podSpec, service, TestLab, type Manifest } from './testing.ts';

const NGINX = 'nginx.ingress.kubernetes.io';

function door(
  name: string,
  paths: Record<string, string>,
  annotations: object = {},
  spec: object = { ingressClassName: 'nginx' },
): Manifest {
  const http = {
    paths: Object.entries(paths).map(([path, to]) => ({
      path,
      pathType: 'ImplementationSpecific',
      backend: { service: { name: to, port: { number: 80 } } },
    })),
  };
  return {
    kind: 'Ingress',
    metadata: { name, annotations },
    spec: { rules: [{ host: `${name}.test`, http }], ...spec },
  };
}

const backendRefs = [{ name: 'web', port: 80 }];
const urlRewrite = { path: { type: 'ReplacePrefixMatch', replacePrefixMatch: '/' } };
const ROUTES = [
  door('plain', { '/': 'web' }),
  door('rewritten', { '/shop(/|$)(.*)': 'web' }, { [`${NGINX}/rewrite-target`]: '/$2' }),
  door('pattern', { '/': 'missing', '/[a-z]+\\.html': 'web' }, { [`${NGINX}/use-regex`]: 'true' }),
  door('unserved', { '/': 'web' }, {}, { ingressClassName: 'nobody' }),
  manifest('Gateway', 'gate', {
    spec: { gatewayClassName: 'orrery', listeners: [{ name: 'http', protocol: 'HTTP', port: 80 }] },
  }),
  manifest('HTTPRoute', 'route', {
    spec: {
      parentRefs: [{ name: 'gate' }],
      hostnames: ['*.gate.test'],
      rules: [
        { matches: [{ path: { type: 'RegularExpression', value: '/in.*' } }], backendRefs },
        { matches: [{ path: { value: '/old' } }], filters: [{ type: 'URLRewrite', urlRewrite }], backendRefs },
      ],
    },
  }),
];

let lab: TestLab;
const run = (line: string): Promise<LabAnswer> => runLabCommand(line.split(' '), lab.context);
const advise = (commandLine: string, output: string) => helpWith({ commandLine, output, exitCode: 1 }, lab.context);

beforeAll(async () => {
  lab = await TestLab.start();
  const pod = manifest('Pod', 'solo', { spec: podSpec() });
  await lab.apply('shop', deployment(), service(), pod, ...ROUTES);
  await lab.apply('default', deployment({ image: 'httpd:2.4' }), service(), {
    ...service(),
    metadata: { name: 'old' },
  });
  await lab.advance(90);
  const config = parse(readFileSync(lab.cluster.kubeconfigPath, 'utf8')) as { contexts: { context: object }[] };
  for (const { context } of config.contexts) Object.assign(context, { namespace: 'shop' });
  writeFileSync(lab.cluster.kubeconfigPath, stringify(config));
  await vi.waitFor(
    async () => expect(await lab.run('http a.gate.test/index.html internet')).toContain('HTTP 200'),
    DELIVERY,
  );
});
afterAll(() => lab.close());
// The tests share one cluster.
beforeEach(() => void setDisposableTracker(undefined));

describe("with the context's namespace set to shop", () => {
  it.each([
    ['service/web', 'nginx'],
    ['services/web', 'nginx'],
    ['pod/solo', 'nginx'],
    ['ingress/plain', 'nginx'],
    ['ing/rewritten', 'nginx'],
    ['web -n shop', 'nginx'],
    ['service/web -n default', 'It works'],
    ['-n=default svc/web', 'It works'],
    ['service/default/web', 'It works'],
  ])('lab http %s reaches the right app, without a notice', async (target, page) => {
    expect(await run(`http ${target}`)).toEqual({ code: 0, output: expect.stringContaining(page) as string });
  });

  it('falls back to default, and says so beside the JSON', async () => {
    const { output, notices } = await run('http service/old --trace --json');
    expect(JSON.parse(output)).toMatchObject({ url: 'http://old.default/', response: { code: 200 } });
    expect(notices).toBe("Note: Your context's namespace, shop, has no Service old, so lab uses the one in default.\n");
  });

  it('does not fall back from a namespace that was named, or for an object that neither has', async () => {
    expect(await lab.run('http service/old -n shop')).toContain('Service old does not exist in namespace shop');
    expect(await lab.run('rehearse service/none')).toContain('Service none does not exist in namespace shop');
  });

  it('names the other namespace that has the object, and sends nothing there', async () => {
    const { code, notices } = await run('http service/kube-dns');
    expect(code).toBe(1);
    expect(notices).toContain('To use Service kube-dns in namespace kube-system, add -n kube-system.');
  });

  it('sends visitors there', async () => {
    expect(await lab.run('traffic start service/web')).toContain('http://web.shop/');
    const { output, notices } = await run('traffic start service/old --json');
    await lab.run('traffic stop');
    expect(JSON.parse(output)).toHaveProperty('sent');
    expect(notices).toContain('the one in default');
  });

  it('says that -n does not change a full address', async () => {
    expect((await run('http http://web.default -n shop')).notices).toContain('-n has no effect');
  });

  it('advises on the Service that was asked', async () => {
    const help = await advise('lab http -n default service/old', 'lab: Connection refused');
    expect(help?.explanation).toContain('Service old exists');
  });
});

describe('the host of a route', () => {
  it.each(['http://plain.test/', 'plain.test shop/solo', 'a.b.gate.test/index.html'])(
    'answers lab http %s',
    async (target) => {
      const { output, notices } = await run(`http ${target}`);
      expect(output).toMatch(/^HTTP 200/);
      expect(notices).toContain('as curl --resolve would');
    },
  );

  it('leads to Why while it has no address', async () => {
    expect(await lab.run('http unserved.test')).toContain('no address yet.\nTry: lab why ingress/unserved -n shop');
  });

  it('leads from curl to lab http', async () => {
    const help = await advise('curl http://plain.test/a', 'curl: (6) Could not resolve host: plain.test');
    expect(help?.fix).toBe('lab http http://plain.test/a');
  });
});

it.each([
  [
    'rewritten.test/SHOP/index.html',
    'routes rewritten.test/shop(/|$)(.*) to port 80 of Service web, and rewrites the path to /index.html.',
  ],
  ['pattern.test/index.html', 'routes pattern.test/[a-z]+\\.html to port 80 of Service web.'],
  ['a.gate.test/index.html', 'routes *.gate.test/in.* to port 80 of Service web.'],
  ['a.gate.test/old/index.html', 'of Service web, and rewrites the path to /index.html.'],
])('traces %s through its rule to the app', async (url, hop) => {
  const output = await lab.run(`http ${url} internet --trace`);
  expect(output).toMatch(/^HTTP 200/);
  expect(output).toContain(hop);
  expect(output).toMatch(/Pod web-\S+ on \S+ accepts it/);
});

it('previews a pattern by its plain start', async () => {
  const targets = await listPreviewTargets(lab.cluster.client);
  expect(targets.find(({ host }) => host === 'rewritten.test')?.path).toBe('/shop');
});

it.each([
  ['service web', 'lab http service/web'],
  ['service --url web -n default', 'lab http service/web -n default'],
  ['-p demo service --namespace=default web', 'lab http service/web -n default'],
  ['service list', 'kubectl get services -A'],
  ['tunnel', 'kubectl get services -A'],
  ['ip', 'kubectl get nodes -o wide'],
  ['addons enable ingress', 'kubectl get pods -A'],
  ['image load shop:v1', 'lab help image'],
  ['docker-env', 'lab help image'],
  ['kubectl -- get pods -n default', 'kubectl get pods -n default'],
  ['kubectl get pods -n default', 'kubectl get pods -n default'],
  ['dashboard', undefined],
  ['start --driver=docker', 'kubectl get nodes'],
])('offers a way to do minikube %s', async (step, fix) => {
  const help = await advise(`minikube ${step}`, 'bash: minikube: command not found');
  expect(help?.explanation).toContain('Orrery needs no minikube');
  expect(help?.fix).toBe(fix);
});

it('loads a public image for a Pod that never pulls', async () => {
  await lab.apply('never', manifest('Pod', 'cache', { spec: podSpec({ image: 'redis', imagePullPolicy: 'Never' }) }));
  const pods = { group: '', version: 'v1', resource: 'pods', namespace: 'never' };
  const state = async () => (await lab.cluster.client.get<Pod>(pods, 'cache'))?.status?.containerStatuses?.[0]?.state;
  await lab.advance(20);
  expect(await state()).toMatchObject({ waiting: { reason: 'ErrImageNeverPull' } });
  const gaveUp =
    'container "app" in pod "cache" is waiting to start: ErrImageNeverPull\nerror: context deadline exceeded';
  await vi.waitFor(async () => {
    const help = await advise('kubectl logs -f cache -n never', gaveUp);
    expect(help?.explanation).toContain('has the status ErrImageNeverPull');
  }, DELIVERY);
  expect(await lab.run('image add redis')).toContain('Loaded redis on every node');
  await lab.advance(60);
  expect(await state()).toHaveProperty('running');
});
