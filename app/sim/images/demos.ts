import type { Program } from '../linux/processes/process.ts';
import { httpDate, logDate, slashDate } from '../userland/dates.ts';
import { image, PATH, tags, type Image } from './image.ts';
import { nginx } from './nginx.ts';
import { nginxUnprivileged } from './nginx-unprivileged.ts';
import { httpUntilTold, plain } from './until-told.ts';
import { debianFiles, DEBIAN_LINKS, SHARED_MODES } from './userlands.ts';

const HTML = { 'Content-Type': 'text/html; charset=utf-8' };
const debian = {
  env: { PATH },
  files: debianFiles(),
  links: DEBIAN_LINKS,
  modes: SHARED_MODES,
  userland: 'debian' as const,
  packages: ['curl', 'wget'],
};

/** The page about connecting a front end to a back end. */
const helloBackend = image({
  repository: 'gcr.io/google-samples/hello-go-gke',
  tags: tags('1.0', 4_800_000, ['1.0']),
  entrypoint: ['/hello'],
  programs: {
    '/hello': (process) =>
      httpUntilTold(process, 80, () =>
        plain('{"message":"Hello"}\n', 200, {
          'Content-Type': 'application/json',
          Date: httpDate(process.world.clock.now()),
        }),
      ),
  },
});
const helloFrontend = image({
  ...nginx,
  repository: 'gcr.io/google-samples/hello-frontend',
  tags: tags('1.14.2', 44_700_000, ['1.0']),
  files: {
    ...nginx.files,
    '/etc/nginx/conf.d/default.conf':
      'upstream Backend {\n    server hello;\n}\n\nserver {\n    listen 80;\n\n    location / {\n        proxy_pass http://Backend;\n    }\n}\n',
  },
});

/** Which server answered, as text or as a page. */
const nginxHello =
  (isPlain: boolean): Program =>
  (process) => {
    const { world } = process;
    return httpUntilTold(process, 80, ({ method, path, headers }, remote) => {
      const now = logDate(world.clock.now());
      process.print(
        `${remote.split(':')[0]} - - [${now}] "${method} ${path} HTTP/1.1" 200 ${isPlain ? 151 : 7232} "-" "${headers['user-agent'] ?? '-'}" "-"\n`,
      );
      const facts: [string, string][] = [
        ['Server address', `${world.network.addresses[0]}:80`],
        ['Server name', world.hostname],
        ['Date', now],
        ['URI', path],
        ...(isPlain ? [['Request ID', world.ids.hex(32)] as [string, string]] : []),
      ];
      return isPlain
        ? plain(facts.map(([name, value]) => `${name}: ${value}\n`).join(''), 200, { 'Content-Type': 'text/plain' })
        : plain(
            `<!DOCTYPE html>\n<html>\n<head>\n<title>Hello World</title>\n</head>\n<body>\n<div class="info">\n${facts.map(([name, value]) => `<p><span>${name.replace(/^./, (letter) => letter.toUpperCase())}:</span> <span>${value}</span></p>\n`).join('')}</div>\n</body>\n</html>\n`,
            200,
            HTML,
          );
    });
  };

/** `/status/503`, `/headers`, `/get`, `/ip`, `/delay/3`: answers that are asked for. */
const httpbin: Program = (process) =>
  httpUntilTold(process, Number(process.env['PORT'] ?? 8080), async ({ method, path, headers }, remote) => {
    const [route = '', query = ''] = path.split('?');
    const origin = remote.split(':')[0];
    const json = (body: object, status = 200): ReturnType<typeof plain> =>
      plain(`${JSON.stringify(body, null, 2)}\n`, status, {
        'Content-Type': 'application/json; charset=utf-8',
        Date: httpDate(process.world.clock.now()),
      });
    const own = Object.fromEntries(
      Object.entries(headers).map(([name, value]) => [
        name.replace(/(^|-)[a-z]/g, (letter) => letter.toUpperCase()),
        [value],
      ]),
    );
    const [, verb, value] = /^\/(status|delay)\/(\d+)/.exec(route) ?? [];
    if (verb === 'status') return plain('', Number(value));
    if (verb === 'delay') await process.sleep(Math.min(10, Number(value)) * 1000);
    if (route === '/headers') return json({ headers: own });
    if (route === '/ip') return json({ origin });
    if (route === '/hostname') return json({ hostname: process.world.hostname });
    if (verb === 'delay' || ['/get', '/post', '/put', '/anything'].includes(route))
      return json({
        args: Object.fromEntries([...new URLSearchParams(query)].map(([name, text]) => [name, [text]])),
        headers: own,
        method,
        origin,
        url: `http://${headers['host'] ?? ''}${path}`,
      });
    return route === '/'
      ? plain('<!DOCTYPE html>\n<title>httpbin</title>\n<p>GET /get /headers /ip /status/503 /delay/3</p>\n', 200, HTML)
      : json({ status_code: 404, error: 'Not Found' }, 404);
  });

/** Fails after ten seconds: the old image of the page about probes. */
export const liveness: Program = (process) => {
  const { clock } = process.world;
  const startedAt = clock.now();
  return httpUntilTold(process, 8080, ({ path }) => {
    const seconds = (clock.now() - startedAt) / 1000;
    if (path === '/started') return plain(`${seconds}s`);
    return path !== '/healthz'
      ? plain('404 page not found\n', 404)
      : seconds > 10
        ? plain(`error: ${seconds}`, 500)
        : plain('ok');
  });
};

const helloKubernetes: Program = (process) => {
  const { hostname, clock } = process.world;
  const port = Number(process.env['PORT'] ?? 8080);
  process.print(`Listening on: http://${hostname}:${port}\n`);
  return httpUntilTold(process, port, () => {
    process.print(`${slashDate(clock.now())} GET /\n`);
    return plain(
      `<!DOCTYPE html>\n<html>\n<head>\n  <title>Hello Kubernetes!</title>\n</head>\n<body>\n  <div class="main">\n    <div id="message">${process.env['MESSAGE'] ?? 'Hello world!'}</div>\n    <table>\n      <tr><th>pod:</th><td>${process.env['KUBERNETES_POD_NAME'] ?? hostname}</td></tr>\n      <tr><th>node:</th><td>${process.env['KUBERNETES_NODE_NAME'] ?? ''}</td></tr>\n    </table>\n  </div>\n</body>\n</html>\n`,
      200,
      HTML,
    );
  });
};

function demo(
  repository: string,
  sizeBytes: number,
  names: readonly string[],
  program: Program,
  more: Partial<Image> = {},
): Image {
  return image({
    ...debian,
    repository,
    tags: tags('1', sizeBytes, names),
    entrypoint: ['/app'],
    programs: { '/app': program },
    ...more,
  });
}

/** Small applications of books, courses and pages of kubernetes.io. */
export const demoImages: readonly Image[] = [
  helloBackend,
  helloFrontend,
  nginxUnprivileged,
  demo('docker.io/paulbouwer/hello-kubernetes', 42_000_000, ['1', '1.10', '1.10.1', '1.8', '1.5'], helloKubernetes),
  demo('docker.io/nginxdemos/hello', 20_000_000, [], nginxHello(false), {
    tags: {
      ...tags('page', 20_000_000, ['latest', '0.4']),
      ...tags('text', 20_000_000, ['plain-text', '0.4-plain-text']),
    },
    withVersion: (version) => ({ programs: { '/app': nginxHello(version === 'text') } }),
  }),
  demo('docker.io/mccutchen/go-httpbin', 12_900_000, ['latest', 'v2.15.0'], httpbin),
  demo('docker.io/kennethreitz/httpbin', 159_000_000, ['latest'], httpbin, { env: { PATH, PORT: '80' } }),
  demo('registry.k8s.io/liveness', 2_500_000, ['latest'], liveness, {
    entrypoint: [],
    command: ['/server'],
    programs: { '/server': liveness },
  }),
];
