import { expect, test } from 'vitest';
import { makeCertificates } from '../pki/pki.ts';
import { ClientCertificates } from './client-certificates.ts';

const MADE = Date.UTC(2026, 5, 1);
const YEAR = 365 * 24 * 3_600_000;

test('the cluster’s own credentials work in a snapshot that is older than they are, and still expire', async () => {
  const { authority, admin } = await makeCertificates(MADE);
  const certificates = new ClientCertificates(authority.certificate);
  expect(certificates.ofText(admin.certificate, MADE - YEAR)?.subject).toMatchObject({
    commonName: 'kubernetes-admin',
  });
  expect(certificates.ofText(admin.certificate, MADE + 11 * YEAR)?.error).toContain('has expired');
});

test('a refusal names the certificate by its serial number and key identifiers', async () => {
  const { authority, server } = await makeCertificates(MADE);
  const errorOf = (text: string): string | undefined =>
    new ClientCertificates(authority.certificate).ofText(text, MADE + 11 * YEAR)?.error;
  const [, authorityKey] = /SN=\d+, SKID=((?:[\dA-F]{2}:){19}[\dA-F]{2}), /.exec(errorOf(authority.certificate)!)!;
  expect(errorOf(server.certificate)).toContain(`, SKID=, AKID=${authorityKey} failed: x509: certificate has expired`);
});
