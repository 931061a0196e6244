// The expected lines are those of curl 7.88.1.
import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { expect, it, onTestFinished } from 'vitest';
import { TestContainer } from '../../../container-runtime/engine/testing.ts';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
const SHOP = 'O=Shop\\, Inc, CN=shop.test';
x509.cryptoProvider.set(crypto);
const newKeys = () => crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
const shopKeys = await newKeys();

async function signedByShop(subject: string, extensions: x509.Extension[]): Promise<string> {
  const { publicKey } = subject === SHOP ? shopKeys : await newKeys();
  const certificate = await x509.X509CertificateGenerator.create({
    serialNumber: '01',
    subject,
    issuer: SHOP,
    notBefore: new Date('2025-12-01T00:00:00Z'),
    notAfter: new Date('2026-12-31T00:00:00Z'),
    signingAlgorithm: ALGORITHM,
    publicKey,
    signingKey: shopKeys.privateKey,
    extensions,
  });
  return certificate.toString('pem');
}

const names = new x509.SubjectAlternativeNameExtension([
  { type: 'dns', value: '*.shop.test' },
  { type: 'ip', value: '127.0.0.1' },
]);
const SETUP = `echo '${await signedByShop(SHOP, [names])}' > /shop.crt
  echo '${await signedByShop('CN=blog.test', [])}' > /etc/nginx/blog.crt
  echo '${await signedByShop('CN=127.0.0.1', [])}' > /etc/nginx/local.crt
  echo 'ssl_certificate /shop.crt;
    server { listen 443 ssl; return 200; }
    server { listen 443 ssl; server_name blog.test; ssl_certificate blog.crt; return 200; }
    server { listen 443 ssl; server_name old.shop.test; ssl_certificate blog.crt; return 200; }
    server { listen 445 ssl; return 200; }
    server { listen 445 ssl default_server; ssl_certificate local.crt; return 200; }
    server { listen 444 ssl; ssl_certificate /etc/hosts; return 200; }' > /etc/nginx/conf.d/default.conf
  nginx; sleep 1`;
const CURL = "curl -sS --resolve '*:443:127.0.0.1'";

async function errorsOf(script: string): Promise<string> {
  const box = new TestContainer('nginx:1.27');
  onTestFinished(() => box.dispose());
  await box.sh(`(${SETUP}) >/dev/null 2>&1`, { advanceMs: 3_000 });
  return (await box.sh(script, { advanceMs: 3_000 })).err;
}

it('shows a certificate that it does not verify', async () => {
  expect(await errorsOf(`${CURL} -kv https://www.shop.test`)).toContain(`* SSL connection using TLSv1.3
* Server certificate:
*  subject: O=Shop, Inc; CN=shop.test
*  start date: Dec  1 00:00:00 2025 GMT
*  expire date: Dec 31 00:00:00 2026 GMT
*  issuer: O=Shop, Inc; CN=shop.test
*  SSL certificate verify result: self-signed certificate (18), continuing anyway.
> GET /`);
});

it.each([
  ['-kv https://blog.test', /subject: CN=blog.test\n[^]*issuer: O=Shop[^]*local issuer certificate \(20\)/],
  ['-kv https://other.test', /subject: O=Shop/],
  ['-v --cacert /shop.crt https://a.shop.test', /"a.shop.test" matched cert's "\*.shop.test"\n.*\n.*verify ok/],
  ['-v --cacert /shop.crt https://127.0.0.1', /"127.0.0.1" matched cert's IP address!/],
  ['-v --cacert /shop.crt https://blog.test', /common name: blog.test \(matched\)/],
  ['-v --cacert /shop.crt https://other.test', /subjectAltName does not match other.test\ncurl: \(60\)/],
  ['-v https://a.shop.test', /\(#0\)\ncurl: \(60\) SSL certificate problem: self-signed certificate\n/],
  ['https://blog.test', /^curl: \(60\) SSL certificate problem: unable to get local issuer/],
  ['--cacert /shop.crt https://blog.test', /^$/],
  [
    '--cacert /shop.crt https://old.shop.test',
    /subject name 'blog.test' does not match target host name 'old.shop.test'/,
  ],
  ['-v --cacert /shop.crt https://127.0.0.1:445', /common name: 127.0.0.1 \(matched\)/],
  ['-kv https://localhost:444', /\[simulator\] This server's own certificate is not simulated/],
])('curl %s', async (rest, expected) => {
  expect(await errorsOf(`${CURL} ${rest}`)).toMatch(expected);
});

it('gets a changed certificate from nginx only after a reload', async () => {
  const show = `${CURL} -kv https://other.test 2>&1 | grep subject: >&2`;
  const script = `cp /etc/nginx/blog.crt /shop.crt; ${show}; nginx -s reload 2>/dev/null; sleep 1; ${show}`;
  expect(await errorsOf(script)).toBe('*  subject: O=Shop, Inc; CN=shop.test\n*  subject: CN=blog.test\n');
});
