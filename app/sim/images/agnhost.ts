import { rfc3339 } from '../../base/clock/index.ts';
import { logOf } from '../linux/processes/process-log.ts';
import { CODES, RpcError, serveHealth } from '../network/grpc/health.ts';
import { keptValue } from '../linux/processes/kept-memory.ts';
import type { Process } from '../linux/processes/process.ts';
import { DialError } from '../network/network.ts';
import { TimedOut, within } from '../userland/tools/network/within.ts';
import { netexec } from './agnhost-netexec.ts';
import { alpineSystem } from './busybox.ts';
import { liveness } from './demos.ts';
import { image, tags } from './image.ts';
import { flag, httpUntilTold, plain } from './until-told.ts';

/** What its programs log goes through klog. models component-base/logs: KlogWriter */
const writerOf =
  (process: Process) =>
  (text: string): void =>
    logOf(process).plain('info', 'log.go:245', text);

/** A gRPC server that says how it is, and an HTTP server to say how it shall be. models test/images/agnhost/grpc-health-checking */
function grpcHealthChecking(process: Process): Promise<number> {
  const {
    world: { clock, network },
    argv,
  } = process;
  const value = (name: string): string | undefined => flag(argv, `--${name}`);
  const [port, httpPort, unhealthyAfter, service] = [
    Number(value('port') ?? 5000),
    Number(value('http-port') ?? 8080),
    Number(value('delay-unhealthy-sec') ?? -1),
    value('service') ?? '',
  ];
  const started = clock.now();
  const log = writerOf(process);
  const forced = keptValue(process, `agnhost:${port}`, false);
  log(`Http server starting to listen on :${httpPort}`);
  log(`gRPC server starting to listen on :${port}`);
  const server = network.listen(
    { port, process: 'agnhost' },
    (connection) =>
      void serveHealth(connection, (asked) => {
        log(
          `Serving the Check request for health check, started at ${rfc3339(started).slice(0, 19).replace('T', ' ')} +0000 UTC m=+0.002`,
        );
        if (asked !== service) throw new RpcError(CODES.NOT_FOUND, 'unknown service');
        const isUnhealthy = forced.value || (unhealthyAfter >= 0 && clock.now() - started >= unhealthyAfter * 1000);
        return isUnhealthy ? 'NOT_SERVING' : 'SERVING';
      }),
  );
  return httpUntilTold(process, httpPort, ({ path }) => {
    if (path !== '/make-serving' && path !== '/make-not-serving') return plain('404 page not found\n', 404);
    forced.value = path === '/make-not-serving';
    log(forced.value ? 'Mark as unhealthy' : 'Mark as healthy');
    return plain(`${(clock.now() - started) / 1000}s`);
  }).finally(() => server.close());
}

const CONNECT_CODES = {
  ENOTFOUND: 'DNS',
  ETIMEDOUT: 'TIMEOUT',
  ECONNREFUSED: 'REFUSED',
  EHOSTUNREACH: 'OTHER',
  ENETUNREACH: 'OTHER',
  EPERM: 'OTHER',
} as const;

/** `agnhost connect HOST:PORT [--timeout=5s]`: says why it could not. models test/images/agnhost/connect */
async function connect(process: Process): Promise<number> {
  const [host = '', port = '80'] = (process.argv.slice(2).find((arg) => !arg.startsWith('-')) ?? '').split(':');
  const seconds = Number.parseFloat(flag(process.argv, '--timeout') ?? '') || undefined;
  try {
    (
      await within(process, seconds && seconds * 1000, (signal) =>
        process.world.network.dial(host, Number(port), signal),
      )
    ).close();
    return 0;
  } catch (error) {
    if (!(error instanceof DialError || error instanceof TimedOut)) throw error;
    return (process.error(`${error instanceof DialError ? CONNECT_CODES[error.code] : 'TIMEOUT'}\n`), 1);
  }
}

/** The image of Kubernetes' own tests. */
export const agnhost = image({
  ...alpineSystem,
  repository: 'registry.k8s.io/e2e-test-images/agnhost',
  tags: { ...tags('2.53', 53_900_000, ['2.53', '2.47', '2.45', '2.43', '2.40', '2.39', '2.21']) },
  entrypoint: ['/agnhost'],
  command: ['pause'],
  packages: ['net', 'curl'],
  files: {
    ...alpineSystem.files,
    '/uploads/': '',
    // The documentation shows supplementalGroupsPolicy with this user.
    '/etc/passwd': `${alpineSystem.files['/etc/passwd']}user-defined-in-image:x:1000:1000::/home/user-defined-in-image:/bin/sh\n`,
    '/etc/group': `${alpineSystem.files['/etc/group']}user-defined-in-image:x:1000:\ngroup-defined-in-image:x:50000:user-defined-in-image\n`,
  },
  programs: {
    '/agnhost': (process) => {
      const [, command = 'pause'] = process.argv;
      const { world, argv } = process;
      if (command === 'serve-hostname') {
        const [port, log] = [Number(flag(argv, '--port') ?? 9376), writerOf(process)];
        log(`Serving on port ${port}.`);
        return httpUntilTold(process, port, (_, remote) => (log(`HTTP request from ${remote}`), plain(world.hostname)));
      }
      if (command === 'netexec') return netexec(process, writerOf(process));
      if (command === 'liveness') return liveness(process);
      if (command === 'connect') return connect(process);
      if (command === 'grpc-health-checking') return grpcHealthChecking(process);
      if (command === 'pause') {
        process.print('Paused\n');
        for (const signal of ['SIGTERM', 'SIGINT'] as const) process.onSignal(signal, () => process.end(0));
        return process.exited;
      }
      process.error(`Error: unknown command "${command}" for "app"\nRun 'app --help' for usage.\n`);
      return 1;
    },
  },
});
