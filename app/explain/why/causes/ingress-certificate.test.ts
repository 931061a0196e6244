import { expect, test } from 'vitest';
import { loopbackCertificate } from '../../../cluster/ownership/loopback-certificate.ts';
import { objectOf, whyAbout } from '../testing.ts';

const { cert, key } = await loopbackCertificate(Date.UTC(2026, 0, 1));
const NAMED_HOST = 'orrery-relay';
const PAIR = { 'tls.crt': btoa(cert), 'tls.key': btoa(key) };

function objects(hosts: string[], data?: object) {
  const spec = { ingressClassName: 'nginx', tls: [{ secretName: 'tls', hosts }] };
  const status = { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } };
  return [objectOf('Ingress', 'web', { spec, status }), objectOf('Secret', 'tls', { data })];
}

test.each([
  [[NAMED_HOST], PAIR, 'No problem found with Ingress web.'],
  [[], PAIR, 'No problem found with Ingress web.'],
  [[NAMED_HOST, 'shop.test'], PAIR, 'for shop.test. The certificate in Secret tls does not name that host.'],
  [[NAMED_HOST], { 'tls.crt': btoa(cert) }, 'Secret tls does not hold a certificate and its key.'],
])('the certificate of an Ingress for the hosts %j is read (%#)', async (hosts, data, words) => {
  const { verdict, summary } = await whyAbout(objects(hosts, data), { provider: 'sim' });
  expect(verdict).toBe('healthy');
  expect(summary).toContain(words);
});

test("a real cluster's Secret is not blamed for the data that Orrery does not read", async () => {
  const { summary } = await whyAbout(objects(['shop.test']), { provider: 'context' });
  expect(summary).not.toContain('certificate');
});
