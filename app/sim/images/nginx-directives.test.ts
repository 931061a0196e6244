import { expect, it } from 'vitest';
import { TestContainer } from '../container-runtime/engine/testing.ts';
import { serveHttp } from '../userland/http-server.ts';
import { plain } from './until-told.ts';

/** Starts nginx with this site. Port 81 repeats the request, 82 never answers, and 83 hangs up. */
async function run(site: string, script: string, options = ''): Promise<string> {
  const box = new TestContainer('nginx:1.27');
  const listen = (port: number, accept: Parameters<typeof box.namespace.listen>[1]): unknown =>
    box.namespace.listen({ port, process: 'backend' }, accept);
  listen(81, (connection) => {
    void serveHttp(connection, ({ path, headers, body }) =>
      plain(`${headers['host']} ${path} ${headers['x-a']} ${Buffer.from(body).toString()}`, 200, { 'X-B': 'back' }),
    );
  });
  listen(82, () => {});
  listen(83, (connection) => connection.close());
  const start = `cat >/etc/nginx/conf.d/default.conf; nginx ${options} -g 'daemon off;' 2>&1 & sleep 1`;
  const { out } = await box.sh(`${start}; ${script}; kill $!`, { input: site, advanceMs: 70_000 });
  box.dispose();
  return out;
}

const proxy = (to: string, more = ''): string => `server { ${more} location /a/ { proxy_pass http://${to}; } }`;
const STATUS = `curl -so /dev/null -w 'got %{http_code} after %{time_total}' localhost/a/`;

it.each<[string, string, RegExp]>([
  [proxy('10.96.0.99'), STATUS, /upstream timed out .* while connecting to upstream.*got 504 after 60\./s],
  [proxy('10.96.0.99', 'proxy_connect_timeout 2s;'), STATUS, /got 504 after 2\./],
  [proxy('127.0.0.1:82', 'proxy_read_timeout 3;'), STATUS, /timed out .* while reading response.*got 504 after 3\./s],
  [proxy('127.0.0.1:83'), STATUS, /prematurely closed.*got 502/s],
  [proxy('127.0.0.1:84'), STATUS, /Connection refused.*got 502/s],
  [`upstream b { server 127.0.0.1:84; server 127.0.0.1:81; } ${proxy('b')}`, STATUS, /refused.*got 200/s],
  [proxy('127.0.0.1:81/b/'), `curl -si -H 'X-A: 1' -d hi 'localhost/a/x?y=1'`, /X-B: back.*:81 \/b\/x\?y=1 1 hi/s],
  [
    proxy('127.0.0.1:84', 'root /usr/share/nginx/html; error_page 502 /50x.html;'),
    'curl -si localhost/a/',
    /HTTP\/1.1 502.*An error occurred/s,
  ],
  [
    'server { add_header A 1; add_header B 2 always; return 404; }',
    'echo got $(curl -si localhost | grep -E "^[AB]:")',
    /got B: 2/,
  ],
  ['server { default_type a/b; return 200 one; location / { return 200 two; } }', 'curl -si localhost', /a\/b.*one/s],
])('answers for %s', async (site, script, expected) => {
  const out = await run(site, script);
  expect(out).toMatch(expected);
  expect(out).not.toContain('not simulated');
});

it.each([
  ['upstream b { server 127.0.0.1 weight=3; }', 'server 127.0.0.1 weight=3'],
  ['server { listen 80 proxy_protocol; }', 'listen 80 proxy_protocol'],
  ['server { location / { location /a { } } }', 'location /a'],
  ['server { location / { try_files $uri @app; } }', 'try_files $uri @app'],
  ['server { return 200 $request_id; }', 'return 200 $request_id'],
  ['server { proxy_set_header Authorization secret; }', 'proxy_set_header Authorization'],
  ['log_format main $status;', 'log_format main'],
  ['keepalive_timeout 0;', 'keepalive_timeout 0'],
  ['lingering_close off;', 'lingering_close'],
])('says what it does not obey of %s', async (site, shown) => {
  expect(await run(site, 'true')).toContain(`the nginx directive "${shown}" is not simulated`);
});

it('says that an option has no effect', async () => {
  expect(await run('', 'true', '-p /tmp')).toContain('the nginx option -p is not simulated');
});

it('starts as many workers as worker_processes says', async () => {
  const reload = `sed -i 's/processes  auto/processes 2/' /etc/nginx/nginx.conf; echo again; kill -HUP $!; sleep 1`;
  const [, afterwards] = (await run('', reload)).split('again');
  expect(afterwards!.match(/start worker process \d/g)).toHaveLength(2);
});
