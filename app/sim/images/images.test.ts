import { describe, expect, it } from 'vitest';
import { TestContainer } from '../container-runtime/engine/testing.ts';
import { findImage, normalizeReference } from './catalogue.ts';
import { fetchOver } from '../userland/http-server.ts';

/** Starts an image as it is, and asks it something from inside. */
async function ask(
  image: string,
  script: string,
  { env = {}, startMs = 6_000 }: { env?: Record<string, string>; startMs?: number } = {},
): Promise<string> {
  const box = new TestContainer(image, {
    command: [],
    env: Object.entries(env).map(([name, value]) => ({ name, value })),
  });
  await box.clock.advance(startMs);
  const { out, err } = await box.sh(script, { advanceMs: 5_000 });
  box.dispose();
  return out + err;
}

describe('images', () => {
  it.each<[string, string, string, { env?: Record<string, string> }?]>([
    [
      'nginx:1.27',
      "cat > /etc/nginx/conf.d/default.conf <<E\nserver { listen 8080; location /healthz { return 200 'ok'; } location / { root /usr/share/nginx/html; } }\nE\nnginx -s reload 2>/dev/null; sleep 1; curl -s localhost:8080/healthz; curl -s localhost:8080/ | grep -c Welcome; curl -s -o /dev/null localhost:80 || echo closed",
      'ok2\nclosed\n',
    ],
    [
      'nginx:1.27',
      "curl -sI localhost | tr -d '\\r' | cut -d: -f1; curl -s -o /dev/null -w '%{http_code}\\n' -H \"If-None-Match: $(curl -sI localhost | grep ETag | cut -d' ' -f2 | tr -d '\\r')\" localhost; curl -s -r 0-8 localhost; echo; ls /etc/nginx",
      'HTTP/1.1 200 OK\nServer\nDate\nContent-Type\nContent-Length\nLast-Modified\nConnection\nETag\nAccept-Ranges\n\n304\n<!DOCTYPE\nconf.d\nfastcgi_params\nmime.types\nmodules\nnginx.conf\nscgi_params\nuwsgi_params\n',
    ],
    [
      'nginx:1.27',
      'echo "server { listne 80; }" > /etc/nginx/conf.d/bad.conf; nginx -t 2>&1 | tail -2',
      'nginx: [emerg] unknown directive "listne" in /etc/nginx/conf.d/bad.conf:1\nnginx: configuration file /etc/nginx/nginx.conf test failed\n',
    ],
    [
      'nginx:1.27',
      "printf 'upstream b { server 127.0.0.1:81; server 127.0.0.1:82; }\\nserver { listen 80; location / { proxy_pass http://b; } }\\nserver { listen 81; return 200 one; }\\nserver { listen 82; return 200 two; }' > /etc/nginx/conf.d/default.conf; nginx -s reload 2>/dev/null; sleep 1; curl -s localhost; curl -s localhost; echo; : > /etc/resolv.conf; echo 'server { location / { proxy_pass http://gone:80; } }' > /etc/nginx/conf.d/default.conf; nginx -t 2>&1 | tail -2",
      'onetwo\nnginx: [emerg] host not found in upstream "gone" in /etc/nginx/conf.d/default.conf:1\nnginx: configuration file /etc/nginx/nginx.conf test failed\n',
    ],
    // As nginx 1.22.1 answered.
    [
      'nginx:1.27',
      `cd /usr/share/nginx; mkdir -p d/sub d/${'s'.repeat(50)}; echo page > d/a.txt; printf x > 'd/b c.txt'; touch d/${'n'.repeat(60)}; echo 'server { location / { root /usr/share/nginx/d; autoindex on; } }' > /etc/nginx/conf.d/default.conf; nginx -s reload 2>/dev/null; sleep 1; curl -s localhost | tr -d '\\r' | sed 's/ [0-9]*-[A-Z][a-z]*-[0-9]* [0-9:]*/ TIME/'`,
      [
        '<html>',
        '<head><title>Index of /</title></head>',
        '<body>',
        '<h1>Index of /</h1><hr><pre><a href="../">../</a>',
        `<a href="${'s'.repeat(50)}/">${'s'.repeat(50)}</a> TIME                   -`,
        `<a href="sub/">sub/</a>${' '.repeat(46)} TIME                   -`,
        `<a href="a.txt">a.txt</a>${' '.repeat(45)} TIME                   5`,
        `<a href="b%20c.txt">b c.txt</a>${' '.repeat(43)} TIME                   1`,
        `<a href="${'n'.repeat(60)}">${'n'.repeat(47)}..&gt;</a> TIME                   0`,
        '</pre><hr></body>',
        '</html>',
        '',
      ].join('\n'),
    ],
    [
      'nginx:1.27',
      `: > /etc/resolv.conf; bash -c 'exec 3<>/dev/tcp/localhost/80; printf "GET / HTTP/1.0\\r\\n\\r\\n" >&3; head -1 <&3 | tr -d "\\r"; </dev/tcp/127.0.0.1/80 && echo open; </dev/tcp/127.0.0.1/1; echo $?; echo > /dev/tcp/nope.invalid/80' 2>&1`,
      'HTTP/1.1 200 OK\nopen\nbash: connect: Connection refused\nbash: /dev/tcp/127.0.0.1/1: Connection refused\n1\nbash: nope.invalid: Name or service not known\nbash: /dev/tcp/nope.invalid/80: Invalid argument\n',
    ],
    ['nginx:1.27', 'readlink /proc/1/exe; cat /proc/1/comm', '/usr/sbin/nginx\nnginx\n'],
    ['redis:7', 'readlink /proc/1/exe; cat /proc/1/comm', '/usr/local/bin/redis-server\nredis-server\n'],
    ['redis:7', 'redis-cli set a 1; redis-cli get a; redis-cli incr a; redis-cli ping', 'OK\n1\n2\nPONG\n'],
    [
      'postgres:16',
      'pg_isready; psql -U postgres -c "create table pets (id serial, name text)"; psql -U postgres -c "insert into pets (name) values (\'ada\'), (\'bo\')"; psql -U postgres -tc "select count(*) from pets"; psql -U postgres -c "select * from nope"',
      '/var/run/postgresql:5432 - accepting connections\nCREATE TABLE\nINSERT 0 2\n     2\n\nERROR:  relation "nope" does not exist\nLINE 1: select * from nope\n                      ^\n',
      { env: { POSTGRES_PASSWORD: 'x' } },
    ],
    [
      'mysql:8.4',
      'mysqladmin -uroot -px ping 2>/dev/null; mysql -uroot -px -e "create database shop; use shop; create table t (id int, name varchar(9)); insert into t values (1, \'a\'); select * from t; show tables" 2>/dev/null; mysql -uroot -e "select 1"',
      "mysqld is alive\nid\tname\n1\ta\nTables_in_shop\nt\nERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: NO)\n",
      { env: { MYSQL_ROOT_PASSWORD: 'x' } },
    ],
    [
      'mysql:9',
      'mysql -uroot -px -e \'create database shop; use shop; create table t (id int primary key auto_increment, name varchar(20) not null); insert into t (name) values ("a"),("b"),("b"); select name, count(*) as n from t group by name order by n desc limit 1; update t set name="c" where id in (1,2); describe t; select * from shop.t where name like "c%"; insert into t values (1, "x")\' 2>&1 | tail -n +2; mysqldump -px shop 2>/dev/null | grep INSERT',
      "name\tn\nb\t2\nField\tType\tNull\tKey\tDefault\tExtra\nid\tint\tNO\tPRI\tNULL\tauto_increment\nname\tvarchar(20)\tNO\t\tNULL\t\nid\tname\n1\tc\n2\tc\nERROR 1062 (23000) at line 1: Duplicate entry '1' for key 't.PRIMARY'\nINSERT INTO `t` VALUES (1,'c'),(2,'c'),(3,'b');\n",
      { env: { MYSQL_ROOT_PASSWORD: 'x' } },
    ],
    [
      'postgres:17',
      "psql -U postgres -c 'create table pets (id serial primary key, name text not null default 1)' -c '\\dt' -c \"insert into pets (name) values ('ada') returning id\" -tAc 'select max(id)+1 from pets'; psql -U postgres -c 'selec 1' 2>&1; createdb -U postgres shop && psql -U postgres shop -c 'select current_database()'; pg_dump -U postgres postgres | grep INSERT",
      'CREATE TABLE\npublic|pets|table|postgres\n1\nINSERT 0 1\n2\nERROR:  syntax error at or near "selec"\nLINE 1: selec 1\n        ^\n current_database \n------------------\n shop\n(1 row)\n\nINSERT INTO public.pets VALUES (1, \'ada\');\n',
      { env: { POSTGRES_PASSWORD: 'x' } },
    ],
    [
      'postgres:17',
      "psql -U postgres -qc 'create table t (n int)'; printf 'begin; insert into t values (1); rollback; begin; insert into t values (2);\ninsert into nope values (1);\nselect 1;\ncommit;\nbegin; insert into t values (3); commit; commit; select n from t;' | psql -U postgres -tA 2>&1",
      'BEGIN\nINSERT 0 1\nROLLBACK\nBEGIN\nINSERT 0 1\nERROR:  relation "nope" does not exist\nLINE 1: insert into nope values (1);\n                    ^\nERROR:  current transaction is aborted, commands ignored until end of transaction block\nROLLBACK\nBEGIN\nINSERT 0 1\nCOMMIT\nWARNING:  there is no transaction in progress\nCOMMIT\n3\n',
      { env: { POSTGRES_PASSWORD: 'x' } },
    ],
    [
      'mysql:8.4',
      "mysql -uroot -px -e 'create database s; use s; create table t (n int); start transaction; insert into t values (1); rollback; begin; insert into t values (2); commit; select n from t' 2>/dev/null",
      'n\n2\n',
      { env: { MYSQL_ROOT_PASSWORD: 'x' } },
    ],
    ['nginxinc/nginx-unprivileged', 'id -u; curl -s localhost:8080 | grep -c Welcome', '101\n2\n'],
    ['nginxdemos/hello:plain-text', 'curl -s localhost | sed -n 2p', 'Server name: box\n'],
    ['bitnami/nginx:1.27', 'id -u; curl -s localhost:8080 | grep -c Welcome', '1001\n2\n'],
    [
      'bitnami/redis',
      'redis-cli ping; redis-cli -a secret ping 2>/dev/null',
      'NOAUTH Authentication required.\n\nPONG\n',
      { env: { REDIS_PASSWORD: 'secret' } },
    ],
    [
      'bitnamilegacy/postgresql:16',
      'psql -U shop -d shop -tc "select 1 + 1"; ls /bitnami/postgresql',
      '        2\n\ndata\n',
      { env: { POSTGRESQL_PASSWORD: 'x', POSTGRESQL_USERNAME: 'shop', POSTGRESQL_DATABASE: 'shop' } },
    ],
    ['nginx:1.19.8', 'nginx -v 2>&1; . /etc/os-release; echo $ID', 'nginx version: nginx/1.19.8\ndebian\n'],
    ['registry.k8s.io/nginx-slim:0.24', 'curl -s localhost | grep -c Welcome', '2\n'],
    [
      'httpd:2.4',
      'head -c 20 htdocs/index.html; echo; httpd -v | head -1; httpd -t 2>&1 | tail -1',
      '<html><body><h1>It w\nServer version: Apache/2.4.65 (Unix)\nSyntax OK\n',
    ],
    [
      'nginx:1.27-alpine',
      ". /etc/os-release; echo $ID; tail -1 /etc/passwd | cut -d: -f1; nginx -V 2>&1 | sed -n 2p; curl -s localhost | grep -c Welcome; ls /docker-entrypoint.d | wc -l; echo 'a $HOME ${NONE}b' | envsubst",
      'alpine\nnginx\nbuilt by gcc 14.2.0 (Alpine 14.2.0) \n2\n4\na /root b\n',
    ],
    [
      'redis:7',
      "redis-cli save >/dev/null; ls -l /data | tail -1 | awk '{print $1, $3, $4, $9}'; grep Uid /proc/1/status",
      'OK\n-rw------- redis redis dump.rdb\nUid:\t999\t999\t999\t999\n'.slice(3),
    ],
    ['redis:7-alpine', 'redis-cli ping; cat /etc/alpine-release', 'PONG\n3.22.2\n'],
    [
      'nginx:1.27',
      "curl -sI localhost -o /dev/null -w '%{http_code}\\n'; curl -I localhost 2>&1 >/dev/null | tr '\\r' '\\n' | tail -1",
      '200\n  0   615    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0\n',
    ],
    [
      'gcr.io/google-samples/kubernetes-bootcamp:v1',
      'curl localhost:8080 2>/dev/null; grep -c createServer server.js',
      'Hello Kubernetes bootcamp! | Running on: box | v=1\n1\n',
    ],
    [
      'bmuschko/nodejs-read-config:1.0.0',
      'mkdir -p /usr/shared/app; echo \'{"dbConfig":{"host":"db","port":5432,"dbName":"shop"}}\' > /usr/shared/app/config.json; curl -s localhost:8080',
      'Database URL: db:5432/shop\n',
    ],
    [
      'kodekloud/webapp-color',
      'curl -s localhost:8080 | grep -o "background: #[0-9a-f]*"',
      'background: #16a085\n',
      { env: { APP_COLOR: 'green' } },
    ],
    [
      'stefanprodan/podinfo:6.9.0',
      'podcli check http localhost:9898/readyz 2>/dev/null; echo $?; curl -s -X POST localhost:9898/readyz/disable; podcli check http localhost:9898/readyz 2>/dev/null; echo $?; curl -s localhost:9898/version | grep version',
      '0\n1\n  "version": "6.9.0"\n',
    ],
    [
      'wordpress:6.2.1-apache',
      "curl -s -o /dev/null -w '%{http_code}\\n' localhost; ls",
      '500\nindex.php\nwp-config.php\nwp-login.php\nwp-settings.php\n',
      { env: { WORDPRESS_DB_HOST: '127.0.0.1' } },
    ],
    [
      'nginx:1.27',
      'head -1 /docker-entrypoint.sh; tail -1 /docker-entrypoint.sh; ls -l /docker-entrypoint.sh | cut -c1-10; /docker-entrypoint.sh echo it runs',
      '#!/bin/sh\nexec "$@"\n-rwxr-xr-x\nit runs\n',
    ],
    ...['postgres:17-alpine', 'mysql:8.4', 'mariadb:11', 'redis:7'].map((name): [string, string, string, object] => [
      name,
      'tail -1 /usr/local/bin/docker-entrypoint.sh; docker-entrypoint.sh echo it runs',
      'exec "$@"\nit runs\n',
      { env: { POSTGRES_PASSWORD: 'x', MYSQL_ROOT_PASSWORD: 'x' } },
    ]),
  ])(
    '%s: %s',
    async (image, script, expected, options) => {
      expect(await ask(image, script, options)).toBe(expected);
    },
    60_000,
  );

  it.each([
    'busybox:1.28.4',
    'alpine:3.17.3',
    'redis:6.2.7-alpine',
    'postgres:14.5',
    'mysql:5.7.40',
    'python:3.9-slim',
    'ubuntu',
    'debian:bookworm-slim',
    'bash:5',
    'registry.k8s.io/busybox:1.27.2',
    'gcr.io/google-samples/hello-app:2.0',
    'mariadb:11',
    'us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5',
    'docker.io/httpd',
    'k8s.gcr.io/pause:3.1',
    'gcr.io/google-containers/busybox',
    'public.ecr.aws/docker/library/nginx:1.27',
    'index.docker.io/nginx',
    'nicolaka/netshoot',
    'radial/busyboxplus:curl',
  ])('%s is there', (name) => {
    expect(findImage(name)?.info.repoTags).toEqual([normalizeReference(name)]);
  });

  it.each(['nginx:1.91', 'nginx:1.27.6', 'nginx:1.30', 'busybox:1.36.2', 'nginx:latest-none', 'nope'])(
    '%s is not',
    (name) => expect(findImage(name)).toBeUndefined(),
  );

  it.each([
    ['debian:bullseye-slim', 'debian 11 bullseye\n'],
    ['debian', 'debian 13 trixie\n'],
    ['ubuntu:22.04', 'ubuntu 22.04 jammy\n'],
    ['alpine:3.17', 'alpine 3.17.10\n'],
    ['curlimages/curl:8.5.0', 'alpine 3.22.2\n'],
  ])('%s says which release it is', async (name, expected) => {
    const box = new TestContainer(name, { command: ['sleep', '60'] });
    await box.clock.advance(1_000);
    expect((await box.sh('. /etc/os-release; echo $ID $VERSION_ID $VERSION_CODENAME')).out).toBe(expected);
    box.dispose();
  });

  // Each is asked once, by a neighbour; the lines are as the real program writes them.
  it.each<[string, readonly string[], number, string, readonly string[]]>([
    [
      'python:3.13',
      ['python3', '-m', 'http.server'],
      8000,
      '/',
      [
        'Serving HTTP on 0.0.0.0 port 8000 (http://0.0.0.0:8000/) ...',
        'IP - - [01/Jan/2026 00:00:02] "GET / HTTP/1.1" 200 -',
      ],
    ],
    [
      'hashicorp/http-echo',
      ['/http-echo', '-text=hi'],
      5678,
      '/a?b',
      [
        '2026/01/01 00:00:00 [INFO] server is listening on :5678',
        '2026/01/01 00:00:02 box IP:PORT "GET /a HTTP/1.1" 200 3 "probe" TIME',
      ],
    ],
    ['traefik/whoami', [], 80, '/', ['2026/01/01 00:00:00 Starting up on port 80']],
    [
      'registry.k8s.io/e2e-test-images/agnhost:2.53',
      ['/agnhost', 'netexec'],
      8080,
      '/echo?msg=hi&code=418',
      [
        'I0101 00:00:00.000000       1 log.go:245] Started HTTP server on port 8080',
        'I0101 00:00:00.000000       1 log.go:245] Started UDP server on port  8081',
        'I0101 00:00:02.000000       1 log.go:245] GET /echo?msg=hi&code=418',
      ],
    ],
  ])('%s %j logs', async (image, command, port, path, expected) => {
    const box = new TestContainer(image, { command: [...command] });
    await box.clock.advance(2_000);
    const asking = box.network
      .attach('n', 'neighbour', { hostNetwork: false })
      .dial(box.address, port)
      .then((connection) => fetchOver(connection, { host: 'box', path, headers: { 'User-Agent': 'probe' } }));
    await box.clock.advance(1_000);
    await asking;
    const lines = box.container.logs.lines.map(({ bytes }) =>
      Buffer.from(bytes)
        .toString()
        .trimEnd()
        .replace(/10\.[\d.]+/, 'IP')
        .replace(/IP:\d+/, 'IP:PORT')
        .replace(/\d\d\.\d{3}µs/, 'TIME'),
    );
    expect(lines).toEqual(expected);
    box.dispose();
  });

  it('agnhost netexec runs commands, answers over UDP and exits as it is told', async () => {
    const box = new TestContainer('registry.k8s.io/e2e-test-images/agnhost:2.53', { command: ['/agnhost', 'netexec'] });
    await box.clock.advance(1_000);
    expect(
      (
        await box.sh(
          "curl -s 'localhost:8080/shell?cmd=echo+%22a%26b%22;ls+/nope'; echo; echo hostname | nc -u -w1 localhost 8081; echo; curl -s localhost:8080/hostname",
          { advanceMs: 5_000 },
        )
      ).out,
    ).toBe('{"error":"exit status 1","output":"a\\u0026b\\nls: /nope: No such file or directory\\n"}\nbox\nbox');
    expect(
      (
        await box.sh(
          "curl -s 'localhost:8080/dial?host=localhost&port=8080&request=hostname&tries=2'; curl -s 'localhost:8080/dial?host=127.0.0.1&protocol=udp&port=8081&request=hostname'; curl -s 'localhost:8080/dial?host=127.0.0.1&port=81&request=x'",
          { advanceMs: 5_000 },
        )
      ).out,
    ).toBe(
      '{"responses":["box","box"]}{"responses":["box"]}{"errors":["Get \\"http://127.0.0.1:81/x\\": dial tcp 127.0.0.1:81: connect: connection refused"]}',
    );
    expect(
      (
        await box.sh(
          "curl -sL 'localhost:8080/redirect?location=/hostname'; echo 'echo ran' > /tmp/f; f=$(curl -s -F file=@/tmp/f localhost:8080/upload | sed 's/.*:\"//; s/\".*//'); $f",
          { advanceMs: 5_000 },
        )
      ).out,
    ).toBe('boxran\n');
    await box.sh('curl -s localhost:8080/exit?code=7');
    await box.clock.advance(1_000);
    expect(box.container.status()).toMatchObject({ state: 'exited', exitCode: 7 });
    box.dispose();
  });

  it('postgres says when it was shut down, or that it was not', async () => {
    const box = new TestContainer('postgres:17', {
      command: [
        'sh',
        '-c',
        'docker-entrypoint.sh postgres & sleep 5; kill -INT $!; sleep 5; docker-entrypoint.sh postgres & sleep 5; kill -9 $!; docker-entrypoint.sh postgres',
      ],
      env: [{ name: 'POSTGRES_PASSWORD', value: 'x' }],
    });
    await box.clock.advance(20_000);
    const lines = box.container.logs.lines.map(({ bytes }) => Buffer.from(bytes).toString());
    expect(lines.flatMap((line) => /system was .*/.exec(line) ?? [])).toEqual([
      'system was shut down at 2026-01-01 00:00:01 UTC',
      'system was shut down at 2026-01-01 00:00:05 UTC',
      'system was interrupted; last known up at 2026-01-01 00:00:10 UTC',
      'system was not properly shut down; automatic recovery in progress',
    ]);
    box.dispose();
  });

  it('vish/stress takes the memory that it is told to', async () => {
    const box = new TestContainer('vish/stress', {
      command: [],
      args: ['-mem-total', '150Mi', '-mem-alloc-size', '10Mi', '-mem-alloc-sleep', '1s'],
      resources: { memoryLimitBytes: 100 << 20 },
    });
    await box.clock.advance(5_000);
    expect(box.container.status().state).toBe('running');
    await box.clock.advance(10_000);
    expect(box.container.status()).toMatchObject({ state: 'exited', reason: 'OOMKilled' });
    box.dispose();
  });

  it('a leaker ends OOMKilled', async () => {
    const box = new TestContainer('orrery/leak', { command: [], resources: { memoryLimitBytes: 32 << 20 } });
    await box.clock.advance(10_000);
    expect(box.container.status()).toMatchObject({ state: 'exited', reason: 'OOMKilled', exitCode: 137 });
    box.dispose();
  });
});
