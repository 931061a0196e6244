import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { expect, it } from 'vitest';
import type { CertificateSigningRequest } from '../../../../contracts/k8s/index.ts';
import { validateSigningRequest } from './validation.ts';

const EC = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const ED = { name: 'Ed25519' };
const rsa = (modulusLength: number, name = 'RSASSA-PKCS1-v1_5'): typeof EC =>
  ({ name, hash: 'SHA-256', modulusLength, publicExponent: new Uint8Array([1, 0, 1]), saltLength: 32 }) as never;

const keysOf = (algorithm: object): Promise<CryptoKeyPair> =>
  crypto.subtle.generateKey(algorithm as never, true, ['sign', 'verify']);

/** A request for one key, signed by its own private key or by another one. */
async function requestFor(algorithm: object, signer?: object): Promise<string> {
  const { publicKey, privateKey } = await keysOf(algorithm);
  const keys = { publicKey, privateKey: signer ? (await keysOf(signer)).privateKey : privateKey };
  const made = await x509.Pkcs10CertificateRequestGenerator.create(
    { name: 'CN=ana', keys, signingAlgorithm: (signer ?? algorithm) as never },
    crypto,
  );
  return Buffer.from(made.toString('pem')).toString('base64');
}

const findingsOf = (request: string, signerName = 'example.com/people'): string[][] =>
  validateSigningRequest({
    metadata: { name: 'ana' },
    spec: { request, signerName, usages: ['client auth'] },
  } as CertificateSigningRequest).map(({ field, detail }) => [field, detail]);

it.each([
  ['ECDSA', EC, undefined, undefined],
  ['RSA', rsa(2048), undefined, undefined],
  ['RSA-PSS', rsa(2048, 'RSA-PSS'), undefined, undefined],
  ['Ed25519', ED, undefined, undefined],
  ['ECDSA by another key', EC, EC, 'x509: ECDSA verification failure'],
  ['RSA by another key', rsa(2048), rsa(2048), 'crypto/rsa: verification error'],
  ['Ed25519 by another key', ED, ED, 'x509: Ed25519 verification failure'],
  [
    'ECDSA by a key of another kind',
    EC,
    rsa(2048),
    'x509: signature algorithm specifies an RSA public key, but have public key of type *ecdsa.PublicKey',
  ],
  [
    'RSA with a short key',
    rsa(512),
    undefined,
    'crypto/rsa: 512-bit keys are insecure (see https://go.dev/pkg/crypto/rsa#hdr-Minimum_key_size)',
  ],
])('a signature: %s', async (_, algorithm, signer, problem) => {
  expect(findingsOf(await requestFor(algorithm, signer))).toEqual(problem ? [['spec.request', problem]] : []);
});

// By `openssl req -new`, of kinds that webcrypto does not make.
it.each([
  [
    'P-224',
    'MIHFMHQCAQAwHTEMMAoGA1UEAwwDYW5hMQ0wCwYDVQQKDARkZXZzME4wEAYHKoZIzj0CAQYFK4EEACEDOgAEPHDvqXMYOycfMa6tnKRofC7d1z7lgamgksUQ4xzELEW8UNiW2DbwN2PZjfNLskbU5kbF5YnP8eWgADAKBggqhkjOPQQDAgNBADA+Ah0A2MDKcrqW8iSd/ASmxvYXx/pk/SHSZj5drzvsigIdALNLeENDYruou9r3Yrq/l5sBqSGPuU8gzG+gujM=',
    undefined,
  ],
  [
    'secp256k1',
    'MIHTMHwCAQAwHTEMMAoGA1UEAwwDYW5hMQ0wCwYDVQQKDARkZXZzMFYwEAYHKoZIzj0CAQYFK4EEAAoDQgAEs2s5ufA3Q+XLRnQVQizYg6oMFZQPcrvrwRHHoFC2uGXD6igPjVPoBQQiC9jjdTAURKaFknByTgxraa85WzjmEqAAMAoGCCqGSM49BAMCA0cAMEQCIAtiXqXXafZwKQxB9EJvFwPUIRsM0p6WXk6EDVDB/Yc0AiBVnpQrNV8OJ67oYIU0ZUVN0CUViJimgNvfGRiu1aROew==',
    'x509: unsupported elliptic curve',
  ],
])('a curve: %s', (_, der, problem) => {
  const request = Buffer.from(
    `-----BEGIN CERTIFICATE REQUEST-----\n${der}\n-----END CERTIFICATE REQUEST-----\n`,
  ).toString('base64');
  expect(findingsOf(request)).toEqual(problem ? [['spec.request', problem]] : []);
});

it('refuses the signer of v1beta1, and a body that is no request', async () => {
  expect(findingsOf(await requestFor(EC), 'kubernetes.io/legacy-unknown')).toEqual([
    ['spec.signerName', 'the legacy signerName is not allowed via this API version'],
  ]);
  const body = Buffer.from('-----BEGIN CERTIFICATE REQUEST-----\nMAA=\n-----END CERTIFICATE REQUEST-----\n').toString(
    'base64',
  );
  expect(findingsOf(body)).toEqual([['spec.request', "asn1: structure error: tags don't match"]]);
});
