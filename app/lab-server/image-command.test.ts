import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import type { Pod } from '../contracts/k8s/index.ts';
import { runImageCommand } from './image-command.ts';
import { runLabCommand } from './lab-command.ts';
import { deployment, manifest, podSpec, service, TestLab, type Manifest } from './testing.ts';

let lab: TestLab;
beforeAll(async () => void (lab = await TestLab.start()), 60_000);
// The tests share a running cluster.
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

const read = async (url: string): Promise<string> => (await lab.cluster.client.raw('GET', url)).body;
const logOf = (namespace: string): Promise<string> => read(`/api/v1/namespaces/${namespace}/pods/p/log`);
const eventsOf = (namespace: string): Promise<string> => read(`/api/v1/namespaces/${namespace}/events`);
const get = async (url: string): Promise<string> =>
  (await lab.cluster.capability('inside').get(url, { timeoutMs: 20_000 })).body;
const pod = (container: object): Manifest =>
  manifest('Pod', 'p', { spec: podSpec(container, { restartPolicy: 'Never' }) });

async function run(namespace: string, ...manifests: Manifest[]): Promise<void> {
  await lab.apply(namespace, ...manifests);
  await lab.advance(15);
}

async function build(flags: string, files: Record<string, string | Buffer>): Promise<string> {
  const folder = mkdtempSync(path.join(lab.folder, 'context-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  return (await runLabCommand(['image', 'build', `--cwd=${folder}`, ...flags.split(' '), '.'], lab.context)).output;
}

describe('lab image build', { timeout: 60_000 }, () => {
  it('lists its flags for --help, also on a node', async () => {
    for (const args of [['--help'], ['build', '-h']])
      expect(await runImageCommand(args, lab.context.cluster)).toContain('--target STAGE');
  });

  it('prints the steps of a quiet build only if it fails', async () => {
    expect(await build('-q -t quiet:v1', { Dockerfile: 'FROM busybox' })).toMatch(/^Built quiet:v1/);
    expect(await build('-q -t quiet:v2', { Dockerfile: 'FROM busybox\nRUN false' })).toContain('Step 2/2');
  });

  it("mounts each VOLUME, with the image's files, over a volume on its parent folder", async () => {
    const Dockerfile =
      'FROM busybox\nRUN mkdir -p /srv/a && echo seed > /srv/a/file\nVOLUME ["/srv/a/"]\nVOLUME /srv/b';
    await build('-t volumes:v1', { Dockerfile });
    const container = {
      image: 'volumes:v1',
      command: ['sh', '-c', 'cat /srv/a/file; touch /srv/b/file; find /parent'],
      volumeMounts: ['/srv', '/parent'].map((mountPath) => ({ name: 'v', mountPath })),
    };
    const spec = podSpec(container, { restartPolicy: 'Never', volumes: [{ name: 'v', emptyDir: {} }] });
    await run('volumes', manifest('Pod', 'p', { spec }));
    expect(await logOf('volumes')).toBe('seed\n/parent\n/parent/a\n/parent/b\n');
  });

  it('reads a Dockerfile in UTF-16 of either byte order, and names an encoding that it would garble', async () => {
    const text = 'FROM busybox\nRUN echo Grüße';
    const littleEndian = Buffer.from(`\uFEFF${text}`, 'utf16le');
    for (const Dockerfile of [littleEndian, Buffer.from(littleEndian).swap16()])
      expect(await build('-t wide:v1', { Dockerfile })).toContain('\nGrüße\n');
    expect(await build('-t old:v1', { Dockerfile: Buffer.from(text, 'latin1') })).toMatch(
      /Dockerfile is not UTF-8 text: line 2 .* Windows-1252[^]*Save it as UTF-8/,
    );
    expect(await build('-t bare:v1', { Dockerfile: Buffer.from(text, 'utf16le') })).toContain('byte order mark');
  });

  it('ends a step that writes without end at a stated limit', async () => {
    const output = await build('-t endless:v1', { Dockerfile: 'FROM busybox\nRUN yes > /f' });
    expect(output).toContain('a RUN step longer than 120 seconds');
  });

  it('runs stages, arguments, packages and users from a file with CRLF and a BOM', async () => {
    const Dockerfile = `\uFEFFARG BASE=alpine
FROM busybox AS make
ARG WHO=nobody
RUN <<EOF
echo "hello $WHO" > /made
EOF
FROM \${BASE}:3.20
RUN apk add --no-cache curl && \\
  # a comment
  adduser -D app
ENV A="x y" B=2
WORKDIR /app
COPY --from=make /made .
COPY --chown=app site/ site/
USER app
CMD cat made; echo $A $(whoami) site/*; which curl`.replaceAll('\n', '\r\n');
    const files = { Dockerfile, 'site/a': '', 'site/b.key': '', '.dockerignore': '**/*.key' };
    expect(await build('-t tool:v1 --build-arg WHO=you', files)).toContain('Built tool:v1');
    await run('tool', pod({ image: 'tool:v1', imagePullPolicy: 'Never' }));
    expect(await logOf('tool')).toBe('hello you\nx y app site/a\n/usr/bin/curl\n');
  });

  it.each([
    ['FORM nginx', 'line 1: unknown instruction: FORM'],
    ['FROM ngnix', 'pull access denied'],
    ['FROM nginx\nCOPY ../kubeconfig /', 'Dockerfile:2: "/kubeconfig": not found'],
    ['FROM nginx\nRUN exit 3', 'exit code: 3'],
    ['FROM nginx\nRUN sleep infinity', 'To start a server, use CMD'],
    ['FROM nginx\nADD a.tgz /', 'is not simulated'],
  ])('refuses %j and stores nothing', async (Dockerfile, message) => {
    expect(await build('-t bad:v1', { Dockerfile })).toContain(message);
    expect(await lab.run('image list')).not.toContain('bad');
  });

  it('warns of scripts that Linux cannot run, and httpd refuses them', async () => {
    const script = '#!/bin/sh\necho; echo ran\n';
    const output = await build('-t cgi:v1', {
      Dockerfile: '\uFEFFFROM busybox\nCOPY . /www/\nRUN chmod 755 /www/cgi-bin/*\nCMD httpd -f -h /www',
      'cgi-bin/marked': `\uFEFF${script}`,
      'cgi-bin/plain': script,
      'start.sh': Buffer.from('\uFEFFhttpd', 'utf16le'),
    });
    expect(output.match(/^Warning: [^,]*/gm)).toEqual([
      'Warning: "cgi-bin/marked" begins with a byte order mark (BOM)',
      'Warning: "start.sh" is saved as UTF-16',
    ]);
    await run('cgi', deployment({ image: 'cgi:v1' }), service());
    expect(await get('http://web.cgi/cgi-bin/plain')).toBe('ran\n');
    expect(await get('http://web.cgi/cgi-bin/marked')).toContain('404');
  });

  it('makes a stand-in of what it cannot compile', async () => {
    const Dockerfile =
      'FROM golang:1.23 AS b\nRUN go build -o /app\nFROM scratch\nCOPY --from=b /app /app\nCMD ["/app"]';
    expect(await build('-t go:v1', { Dockerfile })).toContain('the command go is not simulated');
    await run('go', deployment({ image: 'go:v1' }), service());
    expect(await get('http://web.go')).toContain('Stand-in');
  });

  it.each([
    ['debian:12', 'apt-get update && apt-get install -y gcc libc6-dev'],
    ['alpine:3.22', 'apk add --no-cache build-base'],
  ])('goes on after a stage on %s installs a compiler', async (base, install) => {
    const Dockerfile = `FROM ${base} AS b\nRUN ${install}\nRUN gcc -o /app a.c\nFROM alpine\nCOPY --from=b /app /app`;
    expect(await build('-t c:v1', { Dockerfile })).toMatch(/the command gcc is not simulated[^]*Built c:v1/);
  });

  it.each([
    ['alpine:3.20', 'apk upgrade && apk add --no-cache --virtual .deps tzdata curl=8.9 && zic x && apk del .deps'],
    ['debian:12', 'apt-get update && apt-get install -y tzdata curl && zic x && apt-get autoremove -y'],
  ])('skips a package that the mirror of %s lacks, and its programs', async (base, install) => {
    const Dockerfile = `FROM ${base}\nRUN ${install}\nRUN test -e /usr/bin/curl`;
    expect(await build('-t tz:v1', { Dockerfile })).toMatch(/installing tzdata is not simulated[^]*Built tz:v1/);
  });

  it('offers a stand-in when a build fails after something was skipped', async () => {
    const Dockerfile = 'FROM alpine:3.20\nRUN apk add tzdata && cat /usr/share/zoneinfo/UTC';
    expect(await build('-t tz:v2', { Dockerfile })).toContain('lab image add tz:v2');
  });
});

describe('stand-ins', { timeout: 60_000 }, () => {
  it('pass probes, serve a later Service and are labelled', async () => {
    const probes = {
      startupProbe: { grpc: { port: 9 }, periodSeconds: 1 },
      readinessProbe: { exec: { command: ['mongosh'] } },
    };
    await run('db', deployment({ image: 'mongo:7', command: ['sh', '-c', 'mongod --quiet'], ...probes }));
    await run('db', service());
    expect(await get('http://web.db')).toContain('the image mongo:7 is not simulated');
    expect(await eventsOf('db')).toContain('StandIn');
    expect(lab.cluster.capability('standIns').list()).toContainEqual(expect.stringMatching(/^db\/web-/));
  });

  it('run an unknown name only once it is added', async () => {
    await run('own', pod({ image: 'ghcr.io/me/shop' }));
    expect(await eventsOf('own')).toMatch(/pull access denied.*lab image add ghcr.io\/me\/shop/);
    await lab.run('image add ghcr.io/me/shop');
    await lab.advance(60);
    expect(await logOf('own')).toContain('[stand-in]');
  });

  it("are not advised for a missing tag of the learner's own image", async () => {
    await build('-t mine:v1', { Dockerfile: 'FROM busybox' });
    await run('mine', pod({ image: 'mine:v2' }));
    const limits = lab.cluster.capability('notSimulated').list();
    expect(limits.find(({ unknownImage }) => unknownImage === 'mine:v2')?.remedy).toContain(
      'lab image build -t mine:v2',
    );
  });

  it('do not block as an init container, a webhook or an APIService', async () => {
    const target = { namespace: 'hook', name: 'web', port: 80 };
    const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }];
    const webhook = {
      name: 'a.example.test',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      clientConfig: { service: target },
      rules,
    };
    const api = { group: 'example.test', version: 'v1', groupPriorityMinimum: 1, versionPriority: 1, service: target };
    await run(
      'hook',
      deployment({ image: 'hashicorp/vault-k8s' }, { initContainers: [{ name: 'i', image: 'node' }] }),
      service(),
      manifest('ValidatingWebhookConfiguration', 'hook', { webhooks: [webhook] }),
      manifest('APIService', 'v1.example.test', { spec: api }),
    );
    const created = await lab.cluster.client.raw('POST', '/api/v1/namespaces/hook/secrets', {
      body: { metadata: { name: 's' } },
    });
    expect(created).toMatchObject({ code: 201, headers: { warning: expect.stringContaining('stand-in') as string } });
    // A lesson may depend on the webhook's failure, so only its policy is called not simulated.
    expect(created.headers['warning']).toMatch(/the policy of the webhook \S+ is not simulated.*can still fail/);
    expect(await read('/apis/example.test/v1')).toContain('APIResourceList');
  });

  it('serve class nginx with rewrite-target, also through ingress-nginx', async () => {
    const annotations = {
      'nginx.ingress.kubernetes.io/rewrite-target': '/$2',
      'nginx.ingress.kubernetes.io/limit-rps': '1',
    };
    const backend = { service: { name: 'web', port: { number: 80 } } };
    const rules = [{ http: { paths: [{ path: '/shop(/|$)(.*)', pathType: 'ImplementationSpecific', backend }] } }];
    await run('in', deployment({ image: 'traefik/whoami' }), service(), {
      kind: 'Ingress',
      metadata: { name: 'web', annotations },
      spec: { ingressClassName: 'nginx', rules },
    });
    await run('nginx', deployment({ image: 'registry.k8s.io/ingress-nginx/controller:v1.15.1' }), service());
    expect(await get('http://web.nginx/shop/a/b?c=d')).toContain('GET /a/b?c=d ');
    expect(await eventsOf('in')).toMatch(/stands in.*limit-rps is not simulated/);
  });
});

it('busybox:1.28 resolves through the search list', async () => {
  await run('dns', pod({ image: 'busybox:1.28', command: ['nslookup', 'kubernetes.default'] }));
  expect(await logOf('dns')).toContain('Address 1: 10.96.0.1 kubernetes.default.svc.cluster.local');
});

it('a container keeps its image when the tag is rebuilt and the cluster is loaded from a file', async () => {
  const Dockerfile = 'FROM nginx:1.27\nCOPY index.html /usr/share/nginx/html';
  await build('-t shop:v1', { Dockerfile, 'index.html': 'one' });
  await run('old', deployment({ image: 'shop:v1' }), service());
  await build('-t shop:v1', { Dockerfile, 'index.html': 'two' });
  await lab.run('image tag shop:v1 shop:v2');
  await lab.run('image remove shop:v1');
  for (const verb of ['export', 'open'])
    expect(await runLabCommand(['snapshot', verb, path.join(lab.folder, 'a.orrery')], lab.context)).toMatchObject({
      code: 0,
    });
  await run('new', deployment({ image: 'shop:v2' }), service());
  expect([await get('http://web.old'), await get('http://web.new')]).toEqual(['one', 'two']);
  const [old] = lab.cluster.sim.apiServer.cache.list<Pod>('pods', 'old');
  expect(old?.status?.containerStatuses?.[0]?.restartCount).toBe(0);
}, 60_000);

it('class nginx refuses a body over 1 MiB, unless an annotation allows it', async () => {
  const backend = { service: { name: 'web', port: { number: 80 } } };
  const ingress = (name: string, annotations = {}): Manifest => ({
    kind: 'Ingress',
    metadata: { name, annotations },
    spec: {
      ingressClassName: 'nginx',
      rules: [{ host: name, http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }],
    },
  });
  const sized = (name: string, size: string) => ingress(name, { 'nginx.ingress.kubernetes.io/proxy-body-size': size });
  await run(
    'up',
    deployment({ image: 'mongo:7' }),
    service(),
    ingress('plain'),
    sized('more', '2m'),
    sized('any', '0'),
    sized('bad', '2Mi'),
  );
  const address = /"ip":"(.+?)"/.exec(
    await read('/apis/networking.k8s.io/v1/namespaces/up/ingresses/plain/status'),
  )![1];
  const script = `head -c 1048577 /dev/zero | tr '\\0' x > /tmp/a
    for host in plain more any bad; do curl -so /dev/null -w '%{http_code} ' -H "Host: $host" -F a=@/tmp/a ${address}; done; echo`;
  await run('sender', pod({ image: 'nginx:1.27', command: ['sh', '-c', script] }));
  expect(await logOf('sender')).toBe('413 200 200 413 \n');
}, 60_000);
