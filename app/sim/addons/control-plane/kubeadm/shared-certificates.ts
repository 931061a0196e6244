// The CAs and keys that all control plane nodes share, and the Secret that carries them. models phases/copycerts
import { createCipheriv, createDecipheriv } from 'node:crypto';
import type { OwnerReference } from '../../../../contracts/k8s/index.ts';
import { secrets } from '../../../client/resource-types.ts';
import { tokenSecretName } from '../../../machinery/credentials/bootstrap-tokens.ts';
import { applyManifests } from '../../index.ts';
import { CERTIFICATES_ACCESS } from './access.ts';
import { expectAdmin, ifNotFound, isOn, KubeadmError, writeFile, type Call } from './call.ts';
import { generateToken, storeToken } from './tokens.ts';

const PKI = '/etc/kubernetes/pki';
const NAMESPACE = 'kube-system';
const SECRET = 'kubeadm-certs';
const CIPHER = 'aes-256-gcm';
const KEY_BYTES = 32;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const SHARED: Readonly<Record<string, readonly string[]>> = {
  CA: ['ca.crt', 'ca.key'],
  'service account': ['sa.key', 'sa.pub'],
  'front-proxy CA': ['front-proxy-ca.crt', 'front-proxy-ca.key'],
  'etcd CA': ['etcd/ca.crt', 'etcd/ca.key'],
};
export const SHARED_FILES = Object.values(SHARED).flatMap((names) => names.map((name) => `${PKI}/${name}`));

const entryOf = (path: string): string => path.slice(PKI.length + 1).replace('/', '-');

export const generateCertificateKey = ({ process }: Call): string => process.world.ids.hex(2 * KEY_BYTES);

/** The value of `--certificate-key`. */
export function givenCertificateKey({ flags }: Call): string | undefined {
  const key = flags.get('certificate-key');
  if (!key) return undefined;
  const refuse = (reason: string): Error => new KubeadmError(`certificateKey: Invalid value: "${key}": ${reason}`);
  const [letter] = /[^\da-f]/i.exec(key) ?? [];
  const code = letter?.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  if (letter) throw refuse(`certificate key decoding error: encoding/hex: invalid byte: U+${code} '${letter}'`);
  if (key.length % 2) throw refuse('certificate key decoding error: encoding/hex: odd length hex string');
  if (key.length !== 2 * KEY_BYTES)
    throw refuse(`invalid certificate key size ${key.length / 2}, the key must be an AES key of size ${KEY_BYTES}`);
  return key;
}

function encryptFile({ process: { world } }: Call, path: string, key: string): string {
  if (!world.files.isFile(path)) return '';
  const nonce = Buffer.from(world.ids.hex(2 * NONCE_BYTES), 'hex');
  const cipher = createCipheriv(CIPHER, Buffer.from(key, 'hex'), nonce);
  const parts = [nonce, cipher.update(world.files.read(path)), cipher.final(), cipher.getAuthTag()];
  return Buffer.concat(parts).toString('base64');
}

/** Undefined: it was encrypted with another key. */
function decrypt(base64: string, key: string): string | undefined {
  const bytes = Buffer.from(base64, 'base64');
  try {
    const cipher = createDecipheriv(CIPHER, Buffer.from(key, 'hex'), bytes.subarray(0, NONCE_BYTES));
    cipher.setAuthTag(bytes.subarray(-TAG_BYTES));
    return Buffer.concat([cipher.update(bytes.subarray(NONCE_BYTES, -TAG_BYTES)), cipher.final()]).toString();
  } catch {
    return undefined;
  }
}

/** A token owns the Secret, so the garbage collector deletes it when that token expires. */
async function createExpiringOwner(call: Call): Promise<OwnerReference> {
  const token = generateToken(call);
  const description = `Proxy for managing TTL for the ${SECRET} secret`;
  await storeToken(call, token, { ttl: '2h', description, usages: [] });
  const name = tokenSecretName(token.split('.')[0]!);
  const { metadata } = await call.client.get(secrets, NAMESPACE, name);
  return { apiVersion: 'v1', kind: 'Secret', name, uid: metadata.uid, controller: true, blockOwnerDeletion: true };
}

/** `kubeadm init phase upload-certs` @returns the key, unless the phase was skipped */
export async function uploadCertificates(call: Call): Promise<string | undefined> {
  const { client, say } = call;
  const givenKey = givenCertificateKey(call);
  if (!isOn(call, 'upload-certs')) {
    say('[upload-certs] Skipping phase. Please see --upload-certs');
    return undefined;
  }
  expectAdmin(call);
  const key = givenKey ?? generateCertificateKey(call);
  say(`[upload-certs] Storing the certificates in Secret "${SECRET}" in the "${NAMESPACE}" Namespace`);
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: SECRET, namespace: NAMESPACE, ownerReferences: [await createExpiringOwner(call)] },
    data: Object.fromEntries(SHARED_FILES.map((path) => [entryOf(path), encryptFile(call, path, key)])),
  };
  const exists = await client.get(secrets, NAMESPACE, SECRET).catch(ifNotFound);
  if (exists) await client.update(secrets, { ...secret, metadata: { ...exists.metadata, ...secret.metadata } }, []);
  else await client.create(secrets, NAMESPACE, secret, []);
  await applyManifests(call.node.transport, CERTIFICATES_ACCESS);
  say('[upload-certs] Using certificate key:', key);
  return key;
}

export async function downloadCertificates(call: Call, key: string): Promise<void> {
  const refuse = (reason: string): Error =>
    new KubeadmError(`error execution phase control-plane-prepare/download-certs: error downloading certs: ${reason}`);
  call.say(`[download-certs] Downloading the certificates in Secret "${SECRET}" in the "${NAMESPACE}" Namespace`);
  const secret = await call.client.get(secrets, NAMESPACE, SECRET).catch(ifNotFound);
  if (!secret)
    throw refuse(
      `error downloading the secret: Secret "${SECRET}" was not found in the "${NAMESPACE}" Namespace. This Secret might have expired. ` +
        'Please, run `kubeadm init phase upload-certs --upload-certs` on a control plane to generate a new one',
    );
  for (const path of SHARED_FILES) {
    const encrypted = secret.data?.[entryOf(path)];
    if (!encrypted) continue;
    const text = decrypt(encrypted, key);
    if (text === undefined)
      throw refuse('error decoding secret data with provided key: cipher: message authentication failed');
    writeFile(call, path, text);
  }
  call.say(`[download-certs] Saving the certificates to the folder: "${PKI}"`);
}

/** kubeadm's words for the shared files that this node lacks. models phases/certs: SharedCertificateExists */
export function missingSharedFiles({ process }: Call): string | undefined {
  const failures = Object.entries(SHARED).flatMap(([owner, names]) => {
    const path = names.map((name) => `${PKI}/${name}`).find((one) => !process.world.files.isFile(one));
    if (!path) return [];
    const keyKind = path.endsWith('.pub') ? 'public key' : 'private key';
    const [what, kind] = path.endsWith('.crt') ? ['certificate', 'certificate'] : ['key', keyKind];
    return `failure loading ${what} for ${owner}: couldn't load the ${kind} file ${path}: open ${path}: no such file or directory`;
  });
  return failures.length > 1 ? `[${failures.join(', ')}]` : failures[0];
}
