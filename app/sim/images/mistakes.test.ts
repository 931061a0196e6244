import { expect, it, onTestFinished } from 'vitest';
import { TestContainer } from '../container-runtime/engine/testing.ts';
import { findImage } from './catalogue.ts';

const site = (text: string) => `echo 'server { ${text} }' > /etc/nginx/conf.d/default.conf;`;
const reach = (port: number) =>
  `sleep 1; curl -so /dev/null 127.0.0.1:${port}; a=$?; curl -so /dev/null $(hostname -i):${port}; echo "reached $a $?";`;
const init = (sql: string) => `cat > /docker-entrypoint-initdb.d/a.sql <<'E'\n${sql}\nE\n`;
const POSTGRES = 'POSTGRES_PASSWORD=a docker-entrypoint.sh postgres & sleep 3;';
const MYSQL = 'MYSQL_ALLOW_EMPTY_PASSWORD=1 MYSQL_DATABASE=shop docker-entrypoint.sh mysqld & sleep 6;';
const psql = (sql: string) => `${POSTGRES} psql -U postgres -Atc "${sql}"`;

it.each([
  ['nginx', `${site('listen 127.0.0.1:81;')} nginx; ${reach(81)}`, /reached 0 7/],
  ['nginx', `${site('listen localhost;')} nginx; ${reach(80)}`, /reached 0 7/],
  ['nginx', `${site('listen [::]:81;')} nginx; ${reach(81)}`, /reached 7 7/],
  ['nginx', `${site('listen 127.0.0.1:81; listen 81;')} nginx; ${reach(81)}`, /reached 0 0/],
  ['nginx', `${site('listen 10.9.9.9:81;')} nginx -g 'daemon off;'`, /99: Cannot assign requested address/],
  ['nginx', `nginx; sleep 1; nginx -s stop; ${reach(80)}`, /reached 7 7/],
  ['nginx', 'rm /etc/nginx/mime.types; nginx -t', /mime.types" failed \(2: .*\) in \/etc\/nginx\/nginx.conf:15/],
  [
    'nginx',
    `${site('listen 443 ssl; ssl_certificate /tls/a.crt;')} nginx -t`,
    /cannot load certificate "\/tls\/a.crt"/,
  ],
  ['nginx', `${site('listen 443 ssl;')} nginx -t`, /no "ssl_certificate" is defined/],
  [
    'nginx',
    `${site('listen 443 ssl; ssl_certificate /etc/hosts; ssl_protocols TLSv1.3; return 200 secure;')} nginx & sleep 1;
     curl -sSk --tlsv1.3 https://localhost; curl -sSk --tls-max 1.2 https://localhost`,
    /secure.*curl: \(35\) .*alert protocol version/s,
  ],
  [
    'nginx',
    'mkdir /etc/nginx/conf.d/a.conf; nginx',
    /\nnginx: \[crit\] pread\(\) "\/etc\/nginx\/conf.d\/a.conf" failed \(21: Is a directory\)\n$/,
  ],
  ['nginx', 'nginx -t -c /etc', /\[crit\] pread\(\) "\/etc" failed \(21: /],
  ['nginx', 'cd /etc/nginx; rm mime.types; mkdir mime.types; nginx -t', /mime.types" failed \(21: /],
  ['nginx', 'nginx -t -c conf.d/default.conf', /"server" directive is not allowed here/],
  ['nginx', 'echo "http {}" > /a; nginx -t -c /a', /no "events" section/],
  ['python', `python -m http.server 81 --bind 127.0.0.1 & ${reach(81)}`, /reached 0 7/],
  ['redis', 'redis-server --bind 127.0.0.1 & sleep 1; redis-cli -h $(hostname -i) ping', /Connection refused/],
  ['redis', 'redis-server --slowlog-max-len 5 --hz 5', /slowlog-max-len, hz is not simulated.*Ready to accept/s],
  ['redis', 'redis-server --maxmemroy 5', /Bad directive/],
  ['redis', 'redis-server & sleep 1; redis-cli xlen a; redis-cli gte a', /XLEN is not simulated.*unknown command/s],
  ['postgres', 'postgres -c max_connections=5', /"root" execution/],
  ['postgres', psql("select lpad('a', 3)"), /ERROR: {2}the SQL function lpad\(\) is not simulated/],
  ['postgres', psql('select * from pg_stat_activity'), /is not simulated/],
  ['postgres', psql('create table t (a int generated always as (1) stored)'), /is not simulated/],
  ['postgres', psql('select * form t'), /syntax error at or near "form"/],
  ['postgres', `${init('CREAT TABLE t (a int);')} ${POSTGRES}`, /a.sql:1: ERROR: {2}syntax error at or near "CREAT"/],
  [
    'postgres',
    init(`-- it's a start
CREATE EXTENSION pgcrypto;
CREATE FUNCTION f() RETURNS int AS $$ BEGIN RETURN 1; END; $$ LANGUAGE plpgsql;
CREATE TABLE t (a text); INSERT INTO t VALUES ('kept; whole');
-- the end`) + psql('select a from t'),
    /kept; whole\n.*"CREATE EXTENSION pgcrypto" is not simulated/s,
  ],
  [
    'mysql',
    `${init("CREATE USER 'a'@'%'; CREATE TABLE t (a int); INSERT INTO t VALUES (42);")} ${MYSQL} mysql shop -Ne 'select a from t'`,
    /42\n.*is not simulated. It was skipped/s,
  ],
  [
    'mysql',
    `mkdir -p /etc/mysql/conf.d; printf '[mysqld]\\nserver-id=101\\nlog_bin\\n' > /etc/mysql/conf.d/a.cnf; ${MYSQL} mysql -Ne 'select @@server_id'`,
    /\n101\n.*MySQL replication is not simulated/s,
  ],
])('%s: %s', async (image, script, expected) => {
  const box = new TestContainer(image);
  onTestFinished(() => box.dispose());
  const { out, err } = await box.sh(`(${script}\n) >/tmp/out 2>/tmp/err & sleep 8; cat /tmp/out /tmp/err`, {
    advanceMs: 9_000,
  });
  expect(out + err).toMatch(expected);
});

it.each([
  'registry.k8s.io/etcd:3.5.1-0',
  'registry.k8s.io/dra-example-driver/dra-example-driver:v0.2.0',
  'registry.k8s.io/event-exporter:v0.2.3',
  'bprashanth/nginxhttps:1.0',
  'gcr.io/google_samples/gb-frontend:v3',
  'quay.io/crio/artifact:v2',
  'quay.io/kompose/web',
  'registry.k8s.io/nginx:latest',
  'tuna/docker-counter23',
])('has a stand-in for %s, which kubernetes.io uses', (name) => {
  expect(findImage(name)?.image.standIn).toEqual({});
});
