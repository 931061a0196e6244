// What each server's public Dockerfile and entry point need under the restricted Pod Security Standard and a read-only root.
import { expect, it } from 'vitest';
import { configMaps } from '../client/resource-types.ts';
import { ClusterBench } from '../testing.ts';

const bench = new ClusterBench({ workers: 1 });

interface Server {
  image: string;
  user?: number;
  /** Each gets an emptyDir. */
  writes?: string[];
  /** Mounted from a ConfigMap. */
  file?: [path: string, text: string];
  env?: Record<string, string>;
  args?: string[];
  context?: object;
}

async function start({ image, user, writes = [], file, env = {}, args, context }: Server) {
  const volumes: object[] = writes.map((_, index) => ({ name: `v${index}`, emptyDir: {} }));
  const volumeMounts: object[] = writes.map((mountPath, index) => ({ name: `v${index}`, mountPath }));
  if (file) {
    await bench.client.create(configMaps, 'default', { metadata: { name: 'conf' }, data: { file: file[1] } }, []);
    volumes.push({ name: 'conf', configMap: { name: 'conf' } });
    volumeMounts.push({ name: 'conf', mountPath: file[0], subPath: 'file' });
  }
  const securityContext = {
    runAsNonRoot: true,
    runAsUser: user,
    runAsGroup: user,
    readOnlyRootFilesystem: true,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    ...context,
  };
  const variables = Object.entries(env).map(([name, value]) => ({ name, value }));
  await bench.run(
    'server',
    { volumes, securityContext: { fsGroup: user }, restartPolicy: 'Never' },
    { image, args, env: variables, volumeMounts, securityContext },
  );
  await bench.pass(60);
}

const UNPRIVILEGED = 'nginxinc/nginx-unprivileged:1.27';
const NGINX_IN_TMP = `pid /tmp/nginx.pid; events {} http {
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path /tmp/${name};`).join(' ')}
  server { listen 8080; access_log off; root /usr/share/nginx/html; } }`;
const POSTGRES = { image: 'postgres:17', env: { POSTGRES_PASSWORD: 'x', PGDATA: '/var/lib/postgresql/data/own' } };
const POSTGRES_FOLDERS = ['/var/lib/postgresql/data', '/var/run/postgresql'];
const MYSQL = { user: 999, env: { MYSQL_ROOT_PASSWORD: 'x' }, writes: ['/var/lib/mysql', '/var/run/mysqld', '/tmp'] };
const BITNAMI = { user: 1001, env: { ALLOW_EMPTY_PASSWORD: 'yes' } };
const AS_ROOT = { runAsNonRoot: false, runAsUser: 0 };

it.each<[Server, number]>([
  [{ image: UNPRIVILEGED, writes: ['/tmp'] }, 8080],
  [{ image: UNPRIVILEGED, user: 2000, writes: ['/tmp'] }, 8080],
  [{ image: 'nginxinc/nginx-unprivileged:alpine', writes: ['/tmp'] }, 8080],
  [{ image: 'nginx:1.27', user: 101, writes: ['/var/cache/nginx', '/var/run'] }, 80],
  [{ image: 'nginx:1.27', user: 101, writes: ['/tmp'], file: ['/etc/nginx/nginx.conf', NGINX_IN_TMP] }, 8080],
  [
    {
      image: 'nginx:1.27',
      user: 101,
      writes: ['/var/cache/nginx'],
      file: ['/etc/nginx/nginx.conf', 'events {} http { server {} }'],
      args: ['nginx', '-g', 'daemon off; pid /var/cache/nginx/pid;'],
    },
    80,
  ],
  [{ image: 'httpd:2.4', user: 33, writes: ['/usr/local/apache2/logs'] }, 80],
  [
    {
      image: 'httpd:2.4',
      user: 33,
      writes: ['/tmp'],
      file: ['/usr/local/apache2/conf/httpd.conf', 'Listen 8080\nPidFile /tmp/httpd.pid'],
    },
    8080,
  ],
  [{ image: 'redis:7', user: 999, writes: ['/data'], args: ['--appendonly', 'yes'] }, 6379],
  [{ image: 'memcached:1.6', user: 11_211, args: ['-p', '11212'] }, 11_212],
  [{ ...POSTGRES, user: 999, writes: POSTGRES_FOLDERS }, 5432],
  [{ ...POSTGRES, user: 2000, writes: [...POSTGRES_FOLDERS, '/tmp'], args: ['-c', 'port=5433'] }, 5433],
  [{ ...MYSQL, image: 'mysql:8.4', args: ['--port=3307'] }, 3307],
  [{ ...MYSQL, image: 'mariadb:11' }, 3306],
  [
    {
      ...MYSQL,
      image: 'mariadb:11',
      context: { ...AS_ROOT, capabilities: { drop: ['ALL'], add: ['SETUID', 'SETGID'] } },
    },
    3306,
  ],
  [{ image: 'wordpress:6.8', user: 33, writes: ['/var/www/html', '/var/run', '/tmp'] }, 80],
  [
    {
      ...BITNAMI,
      image: 'bitnami/nginx',
      writes: ['/tmp', '/opt/bitnami/nginx/conf', '/opt/bitnami/nginx/logs', '/opt/bitnami/nginx/tmp'],
    },
    8080,
  ],
  [
    {
      ...BITNAMI,
      image: 'bitnami/redis',
      writes: ['/tmp', '/bitnami/redis/data', '/opt/bitnami/redis/etc', '/opt/bitnami/redis/tmp'],
    },
    6379,
  ],
  [
    {
      ...BITNAMI,
      image: 'bitnami/postgresql',
      writes: ['/tmp', '/bitnami/postgresql', '/opt/bitnami/postgresql/conf', '/opt/bitnami/postgresql/tmp'],
    },
    5432,
  ],
])('%j listens on %d', async (server, port) => {
  await start(server);
  const log = await bench.logOf('server', 1);
  expect(log).not.toMatch(/not simulated|\[emerg\]/);
  const sockets = await bench.exec('server', 'cat /proc/net/tcp');
  expect(sockets, log).toContain(`00000000:${port.toString(16).toUpperCase().padStart(4, '0')} `);
});

it.each<[Server, RegExp]>([
  [
    { image: UNPRIVILEGED, writes: ['/var/cache/nginx', '/run'] },
    /mkdir\(\) "\/tmp\/proxy_temp" failed \(30: Read-only/,
  ],
  [
    { image: UNPRIVILEGED, file: ['/etc/nginx/nginx.conf', 'events {}'], context: { readOnlyRootFilesystem: false } },
    /open\(\) "\/run\/nginx.pid" failed \(13: Permission denied/,
  ],
  [{ image: 'nginx:1.27', user: 101, writes: ['/tmp'] }, /mkdir\(\) "\/var\/cache\/nginx\/client_temp" failed \(30/],
  [
    { image: UNPRIVILEGED, writes: ['/tmp'], file: ['/etc/nginx/conf.d/log.conf', 'access_log /srv/a.log;'] },
    /open\(\) "\/srv\/a.log" failed \(30/,
  ],
  [{ image: 'httpd:2.4', user: 33 }, /\(30\)Read-only file system: AH00099/],
  [{ image: 'httpd:2.4', user: 33, context: { readOnlyRootFilesystem: false } }, /\(13\)Permission denied: AH00099/],
  [{ image: 'memcached:1.6' }, /image has non-numeric user \(memcache\)/],
  [{ image: 'memcached:1.6', context: AS_ROOT }, /must add '-u root'/],
  [{ ...POSTGRES, user: 2000, writes: POSTGRES_FOLDERS }, /mktemp: .*Read-only file system/],
])('%j fails with %s', async (server, reason) => {
  await start(server);
  const [status] = (await bench.pod('server')).status?.containerStatuses ?? [];
  expect(status?.ready).toBe(false);
  expect(status?.state?.waiting?.message ?? (await bench.logOf('server', 1))).toMatch(reason);
});

it('keeps the data of Bitnami’s Redis in its volume', async () => {
  await start({ ...BITNAMI, image: 'bitnami/redis', writes: ['/bitnami'] });
  expect(await bench.exec('server', 'redis-cli set jar full; grep -c full /bitnami/redis/data/*/*.incr.aof')).toBe(
    'OK\n1\n',
  );
});

const FILLED = { secret: { secretName: 'keys', optional: true } };

it.each<[string, object, string, string | undefined]>([
  ['a Secret', FILLED, '/run/secrets', 'rootfs/run/secrets/kubernetes.io: read-only file system'],
  ['a Secret', FILLED, '/etc', 'rootfs/etc/hosts: read-only file system'],
  ['an emptyDir', { emptyDir: {} }, '/var/run/secrets', 'rootfs/run/secrets/kubernetes.io: read-only file system'],
  ['a Secret', FILLED, '/var/run/secrets', undefined],
  ['a Secret', FILLED, '/run/secrets/app', undefined],
])('mounts %s (%j) read-only at %s', async (_, source, mountPath, error) => {
  const spec = (volume: object) => ({ restartPolicy: 'Never', volumes: [{ name: 'v', ...volume }] });
  await bench.run('writable', spec({ emptyDir: {} }), { volumeMounts: [{ name: 'v', mountPath }] });
  await bench.pass(20);
  await bench.run('web', spec(source), { volumeMounts: [{ name: 'v', mountPath, readOnly: true }] });
  await bench.pass(10);
  const { state } = (await bench.pod('web')).status!.containerStatuses![0]!;
  expect(state).toMatchObject(
    error ? { terminated: { reason: 'StartError', message: expect.stringContaining(error) } } : { running: {} },
  );
});

/** Recorded on kind with Kubernetes 1.34. In nginx's image /var/run is a link to /run, and in BusyBox's it is not. */
it('starts the same containers as kind with a read-only volume over the ServiceAccount token', async () => {
  const sources = { secret: FILLED, config: { configMap: { name: 'keys', optional: true } }, empty: { emptyDir: {} } };
  const names: string[] = [];
  for (const image of ['nginx:1.27', 'busybox:1.36'])
    for (const [kind, source] of Object.entries(sources))
      for (const mountPath of ['/var/run/secrets', '/run/secrets']) {
        const name = `${image.split(':')[0]}-${kind}${mountPath.replaceAll('/', '-')}`;
        const container = {
          image,
          command: ['sleep', '9999'],
          volumeMounts: [{ name: 'v', mountPath, readOnly: true }],
        };
        await bench.run(name, { restartPolicy: 'Never', volumes: [{ name: 'v', ...source }] }, container);
        names.push(name);
      }
  await bench.pass(60);
  const pods = await Promise.all(names.map((name) => bench.pod(name)));
  const stopped = pods.filter(({ status }) => status?.phase !== 'Running');
  expect(stopped.map(({ metadata }) => metadata.name)).toEqual([
    'nginx-secret-run-secrets',
    'nginx-config-run-secrets',
    'nginx-empty-var-run-secrets',
    'nginx-empty-run-secrets',
    'busybox-empty-var-run-secrets',
  ]);
});
