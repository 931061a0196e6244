import { expect, it, onTestFinished } from 'vitest';
import { TestContainer } from '../container-runtime/engine/testing.ts';

async function outputOf(image: string, site: string, script: string, before = ':'): Promise<string> {
  const box = new TestContainer(image);
  onTestFinished(() => box.dispose());
  const start = `${before}; echo '${site}' > /etc/nginx/conf.d/default.conf; nginx >/tmp/out 2>&1; sleep 1`;
  return (await box.sh(`${start}; ${script}`, { advanceMs: 5_000 })).out;
}

it('picks a server by its exact name, a wildcard, a pattern, or default_server', async () => {
  const names = ['first', '~^www', 'www.*', '*.test', '.shop.test', 'www.shop.test'];
  const site = `${names.map((name) => `server { server_name ${name}; return 200 "${name} "; }`).join(' ')}
    server { listen 80 default_server; return 200 default; }`;
  const hosts = 'WWW.shop.test www.a.shop.test shop.test www.test www.example www2 other';
  expect(await outputOf('nginx:1.27', site, `for host in ${hosts}; do curl -s -H "Host: $host" localhost; done`)).toBe(
    'www.shop.test .shop.test .shop.test *.test www.* ~^www default',
  );
});

it('logs requests where access_log says, and to a file once the link to its output is gone', async () => {
  const site = 'server { location /a { access_log off; return 200; } location /b { access_log /tmp/b; return 200; } }';
  const script = `curl -s localhost/a localhost/b localhost/c >/dev/null; cd /var/log/nginx; grep -o 'GET /.' /tmp/out /tmp/b *.log`;
  expect(await outputOf('nginx:1.27', site, script, 'rm /var/log/nginx/*')).toBe(
    '/tmp/b:GET /b\naccess.log:GET /c\nerror.log:GET /c\n',
  );
});

it('signals the process in its own pid file', async () => {
  const script =
    'nginx -s stop; sleep 1; curl -s localhost; echo $?; rm /tmp/nginx.pid; nginx -s reload 2>&1 | tail -1; grep -c super-user /tmp/out';
  expect(await outputOf('nginxinc/nginx-unprivileged', 'server {}', script)).toBe(
    '7\nnginx: [error] open() "/tmp/nginx.pid" failed (2: No such file or directory)\n0\n',
  );
});
