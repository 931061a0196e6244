import { rfc3339 } from '../../base/clock/index.ts';
import { keptValue } from '../linux/processes/kept-memory.ts';
import type { Process } from '../linux/processes/process.ts';
import { alpineSystem } from './busybox.ts';
import { httpDate } from '../userland/dates.ts';
import type { HttpRequest, HttpResponse } from '../userland/http-server.ts';
import { image, PATH, tags, type Image } from './image.ts';
import { releases } from './releases.ts';
import { flag, httpUntilTold, plain } from './until-told.ts';

const REVISION = 'e4dab2f3f0b4ab5fd2b3e5a3a4a8ad7b6f8c4c1d';

/** models podinfo: JSONResponse, prettyJSON */
const json = (value: unknown, status = 200): HttpResponse =>
  plain(JSON.stringify(value, undefined, 2), status, { 'Content-Type': 'application/json; charset=utf-8' });

/** stefanprodan/podinfo: its HTTP API, as far as it needs no other service. */
class Podinfo {
  readonly #process: Process;
  readonly #version: string;
  readonly #isReady: { value: boolean };
  #isHealthy: boolean;

  constructor(process: Process, version: string) {
    this.#process = process;
    this.#version = version;
    this.#isReady = keptValue(process, 'podinfo', !process.argv.some((arg) => /^--unready(=true)?$/.test(arg)));
    this.#isHealthy = !process.argv.some((arg) => /^--unhealthy(=true)?$/.test(arg));
  }

  log(level: string, text: string, more: Record<string, string> = {}): void {
    this.#process.error(
      `${JSON.stringify({ level, ts: rfc3339(this.#process.world.clock.now()).replace(/(\.\d+)?Z$/, '.000Z'), caller: 'podinfo/main.go:170', msg: text, ...more })}\n`,
    );
  }

  async answer({ method, path: target, headers }: HttpRequest): Promise<HttpResponse> {
    const { env, world } = this.#process;
    const path = target.split('?')[0]!;
    if (path === '/' && /mozilla/i.test(headers['user-agent'] ?? ''))
      return plain(
        `<!DOCTYPE html>\n<html>\n<head><title>${world.hostname}</title></head>\n<body><h1>${this.#info().message}</h1></body>\n</html>\n`,
        200,
        { 'Content-Type': 'text/html; charset=utf-8' },
      );
    if (path === '/' || path === '/api/info') return json(this.#info());
    if (path === '/version') return json({ commit: REVISION, version: this.#version });
    if (path === '/healthz') return this.#isHealthy ? json({ status: 'OK' }) : plain('', 503);
    if (path === '/readyz') return this.#isReady.value ? json({ status: 'OK' }) : plain('', 503);
    const switched = /^\/readyz\/(enable|disable)$/.exec(path);
    if (switched && method === 'POST') {
      this.#isReady.value = switched[1] === 'enable';
      return plain('', 202);
    }
    if (path === '/env' || path === '/api/env')
      return json(Object.entries(env).map(([name, value]) => `${name}=${value}`));
    if (path === '/headers')
      return json(
        Object.fromEntries(
          Object.entries(headers)
            .filter(([name]) => name !== 'host')
            .sort()
            .map(([name, value]) => [name.replace(/(^|-)\w/g, (start) => start.toUpperCase()), [value]]),
        ),
      );
    const status = /^\/status\/(\d{3})$/.exec(path);
    if (status) return json({ status: Number(status[1]) }, Number(status[1]));
    const delay = /^\/delay\/(\d+)$/.exec(path);
    if (delay) {
      await this.#process.sleep(Number(delay[1]) * 1000);
      return json({ delay: Number(delay[1]) });
    }
    if (path === '/panic') {
      this.log('panic', 'Panic command received');
      this.#process.end(255);
    }
    return plain('404 page not found\n', 404);
  }

  #info(): { readonly message: string; readonly [name: string]: string } {
    const { env, argv, world } = this.#process;
    return {
      hostname: world.hostname,
      version: this.#version,
      revision: REVISION,
      color: flag(argv, '--ui-color') ?? env['PODINFO_UI_COLOR'] ?? '#34577c',
      logo:
        flag(argv, '--ui-logo') ??
        env['PODINFO_UI_LOGO'] ??
        'https://raw.githubusercontent.com/stefanprodan/podinfo/gh-pages/cuddle_clap.gif',
      message: flag(argv, '--ui-message') ?? env['PODINFO_UI_MESSAGE'] ?? `greetings from podinfo v${this.#version}`,
      goos: 'linux',
      goarch: 'amd64',
      runtime: 'go1.25.1',
      num_goroutine: '9',
      num_cpu: '4',
    };
  }
}

function podinfoOf(version: string): (process: Process) => Promise<number> {
  return async (process) => {
    const port = flag(process.argv, '--port') ?? '9898';
    const server = new Podinfo(process, version);
    server.log('info', 'Starting podinfo', { version, revision: REVISION, port });
    process.settle(22, 0.4);
    return httpUntilTold(process, Number(port), async (request) => {
      const response = await server.answer(request);
      return { ...response, headers: { ...response.headers, Date: httpDate(process.world.clock.now()) } };
    });
  };
}

/** `podcli check http localhost:9898/healthz`: what the probes of its charts run. */
async function podcli(process: Process): Promise<number> {
  const [, verb, kind, address = ''] = process.argv;
  if (verb !== 'check' || (kind !== 'http' && kind !== 'tcp'))
    return (process.error('podcli: check http and check tcp are all that is simulated\n'), 1);
  const target = address.replace(/^https?:\/\//, '');
  const url = `http://${target}`;
  const words = kind === 'http' ? ['curl', '-sf', '-o', '/dev/null', url] : ['nc', '-z', ...target.split(':')];
  const code = await process.world.spawn(words, {
    env: process.env,
    cwd: process.cwd,
    stdin: process.stdin,
    stdout: process.stdout,
    stderr: process.stderr,
    parent: process,
  }).exited;
  process.error(
    `${JSON.stringify({ level: code === 0 ? 'info' : 'error', msg: code === 0 ? 'check succeed' : 'check failed', address: kind === 'http' ? url : target })}\n`,
  );
  return code === 0 ? 0 : 1;
}

const podinfo = image({
  ...alpineSystem,
  repository: 'ghcr.io/stefanprodan/podinfo',
  tags: {
    ...releases({
      '6.0': [4, 30_000_000],
      '6.1': [8, 30_000_000],
      '6.2': [3, 30_000_000],
      '6.3': [6, 30_000_000],
      '6.4': [1, 30_000_000],
      '6.5': [4, 30_000_000],
      '6.6': [3, 30_000_000],
      '6.7': [1, 30_000_000],
      '6.8': [0, 31_000_000],
      '6.9': [4, 32_000_000],
      '6.10': [2, 32_000_000],
      '6.11': [2, 32_000_000],
      '6.12': [0, 32_000_000],
      '6.13': [0, 32_000_000],
      '6.14': [1, 32_000_000],
    }),
    ...tags('6.14.1', 32_000_000, ['latest']),
  },
  command: ['./podinfo'],
  workingDir: '/home/app',
  user: 'app',
  files: {
    ...alpineSystem.files,
    '/home/app/': '',
    '/etc/passwd': `${alpineSystem.files['/etc/passwd']}app:x:100:101:Linux User,,,:/home/app:/sbin/nologin\n`,
  },
  packages: ['curl', 'net'],
  withVersion: (version) => ({
    env: { PATH },
    programs: { '/home/app/podinfo': podinfoOf(version), '/usr/local/bin/podcli': podcli },
  }),
});

export const podinfoImages: readonly Image[] = [podinfo, { ...podinfo, repository: 'docker.io/stefanprodan/podinfo' }];
