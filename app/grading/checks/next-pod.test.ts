import { expect, test } from 'vitest';
import { parseExpression, withIntegers, withoutBigInts } from './expression.ts';

const inShop = (name: string) => ({ namespace: 'shop', name });
const SOURCES = [
  { metadata: { namespace: 'other', name: 'web' }, data: { HOST: 'elsewhere' } },
  { metadata: inShop('web'), type: 'Opaque', data: { PASSWORD: btoa('secret') } },
  { metadata: inShop('web'), data: { HOST: 'db', PORT: '80' } },
];

function evaluate(expression: string, container: object, spec: object = {}, more: object = {}): unknown {
  const containers = [{ name: 'web', image: 'nginx', ports: [{ name: 'http', containerPort: 8080 }], ...container }];
  const template = { metadata: { labels: { app: 'web' } }, spec: { containers, ...spec } };
  const variables = { d: { metadata: inShop('web'), spec: { template } }, sources: SOURCES, ...more };
  return withoutBigInts(parseExpression(expression)(withIntegers(variables) as Record<string, unknown>));
}

test('the next Pod gets its variables from its own namespace, and env wins over envFrom', () => {
  const envFrom = [{ configMapRef: { name: 'web' } }, { prefix: 'DB_', secretRef: { name: 'web' } }];
  const env = [
    { name: 'PORT', value: '9090' },
    { name: 'COPY', valueFrom: { configMapKeyRef: { name: 'web', key: 'HOST' } } },
    { name: 'HOST', value: '$(DB_SERVICE_HOST)' },
    { name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } },
  ];
  expect(evaluate('nextPod(d, sources).env', { env, envFrom })).toEqual({
    PORT: '9090',
    COPY: 'db',
    DB_PASSWORD: 'secret',
  });
});

test.each([
  [{ httpGet: { port: 'http', path: 'index.html?probe' } }, [8080, '/index.html']],
  [{ tcpSocket: { port: 80 } }, [80, 'none']],
  [{ exec: { command: ['true'] } }, [0, 'none']],
])('the probe %j asks for %j', (readinessProbe, asked) => {
  const port = evaluate('nextPod(d, sources).?probedPort.orValue(0)', { readinessProbe });
  const path = evaluate("nextPod(d, sources).?probedPath.orValue('none')", { readinessProbe });
  expect([port, path]).toEqual(asked);
});

const mounted = { volumeMounts: [{ name: 'pages', mountPath: '/pages' }] };
const volumes = (source: object) => ({ volumes: [{ name: 'pages', ...source }] });

test.each([
  ['a variable', false, { env: [{ name: 'A', value: 'b' }] }, {}],
  ['an emptyDir', false, mounted, volumes({ emptyDir: {} })],
  ['a claim that is not mounted', false, {}, volumes({ persistentVolumeClaim: { claimName: 'pages' } })],
  ['a claim', true, mounted, volumes({ persistentVolumeClaim: { claimName: 'pages' } })],
  ['a hook', true, { lifecycle: { postStart: { exec: { command: ['touch', '/ok'] } } } }, {}],
  ['an init container', true, {}, { initContainers: [{ name: 'first' }] }],
])('%s changes the start-up: %s', (_, changes, container, spec) => {
  const startup = 'nextPod(d, sources).startup';
  expect(evaluate(startup, container, spec) !== evaluate(startup, {})).toBe(changes);
});

test('so does the content of a mounted ConfigMap', () => {
  const startupWith = (more: object) =>
    evaluate('nextPod(d, sources).startup', mounted, volumes({ configMap: { name: 'web' } }), more);
  expect(startupWith({ sources: [{ metadata: inShop('web'), data: { HOST: 'new' } }] })).not.toBe(startupWith({}));
});

test.each([
  [{ app: 'web' }, [8080, 81]],
  [{ app: 'web', 'pod-template-hash': 'abc' }, []],
  [{ byHand: 'yes' }, []],
  [undefined, []],
])('a Service with the selector %j reaches the ports %j of the next Pod', (selector, reached) => {
  const ports = [{ port: 80, targetPort: 'http' }, { port: 81 }, { port: 82, targetPort: 'undeclared' }];
  const s = { metadata: inShop('web'), spec: { selector, ports } };
  expect(evaluate('targetPorts(s, d)', {}, {}, { s })).toEqual(reached);
});

test.each([
  [{ image: 'nginx', resources: { requests: { cpu: '50', memory: '1Mi' } } }, true],
  [{ image: 'nginx', resources: { requests: { cpu: '50m' } } }, false],
  [{ image: 'httpd', resources: { requests: { cpu: '50' } } }, false],
])('a Pod with %j matches its template: %s', (container, matches) => {
  const p = { spec: { containers: [{ name: 'web', ...container }] } };
  expect(evaluate('matchesTemplate(p, d)', { resources: { requests: { cpu: '50' } } }, {}, { p })).toBe(matches);
});

test('its lines are those of its commands, variables and mounted ConfigMaps', () => {
  const container = { ...mounted, command: ['sh', '-c', 'a\nb'], env: [{ name: 'DIR', value: '/data' }] };
  const lines = evaluate('nextPod(d, sources).lines', container, volumes({ configMap: { name: 'web' } }));
  expect(lines).toEqual(['sh -c a', 'b', '/data', 'db', '80']);
});
