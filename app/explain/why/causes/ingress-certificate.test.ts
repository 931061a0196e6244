import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { expect, test } from 'vitest';
import { objectOf, whyAbout } from '../testing.ts';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
x509.cryptoProvider.set(crypto);
const keys = await crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
const key = x509.PemConverter.encode(await crypto.subtle.exportKey('pkcs8', keys.privateKey), 'PRIVATE KEY');

/** Its common name is shop.test. */
async function pairFor(...names: string[]) {
  const alternatives = new x509.SubjectAlternativeNameExtension(names.map((value) => ({ type: 'dns', value })));
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    name: 'CN=shop.test',
    signingAlgorithm: ALGORITHM,
    keys,
    extensions: names.length > 0 ? [alternatives] : [],
  });
  return { 'tls.crt': btoa(certificate.toString('pem')), 'tls.key': btoa(key) };
}

function objects(hosts: string[], data?: object) {
  const spec = { ingressClassName: 'nginx', tls: [{ secretName: 'tls', hosts }] };
  const status = { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } };
  return [objectOf('Ingress', 'web', { spec, status }), objectOf('Secret', 'tls', { data })];
}

const SHOP = await pairFor('shop.test');
const FINE = 'No problem found with Ingress web.';

test.each([
  ['names its host', ['shop.test'], SHOP, FINE],
  ['has only a common name', ['shop.test'], await pairFor(), FINE],
  ['has a wildcard', ['www.shop.test', '*.shop.test'], await pairFor('*.shop.test'), FINE],
  ['is for no listed host', [], SHOP, FINE],
  ['lacks a host', ['shop.test', 'blog.test'], SHOP, 'lists Secret tls for blog.test. The certificate in'],
  ['lacks its key', ['shop.test'], { ...SHOP, 'tls.key': '' }, 'Secret tls does not hold a certificate and its key.'],
])('an Ingress whose certificate %s', async (_, hosts, data, words) => {
  const { verdict, summary } = await whyAbout(objects(hosts, data), { provider: 'sim' });
  expect(verdict).toBe('healthy');
  expect(summary).toContain(words);
});

test("a real cluster's Secret is not blamed for the data that Orrery does not read", async () => {
  const { summary } = await whyAbout(objects(['shop.test']), { provider: 'context' });
  expect(summary).not.toContain('certificate');
});
