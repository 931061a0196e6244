import { createHash, X509Certificate } from 'node:crypto';
import { rfc3339 } from '../../../../base/clock/index.ts';
import type { Secret, Stored } from '../../../../contracts/k8s/index.ts';
import {
  bootstrapTokenOf,
  TOKEN_NAMESPACE,
  TOKEN_TYPE,
  tokenSecretName,
} from '../../../machinery/credentials/bootstrap-tokens.ts';
import { parseGoDuration } from '../../../machinery/go/duration.ts';
import { ADMIN_CONF, CA_FILE, expectAdmin, isOn, KubeadmError, readFile, type Call } from './call.ts';
import { table } from './certificates.ts';

const SECRETS = `/api/v1/namespaces/${TOKEN_NAMESPACE}/secrets`;
const GROUP = 'system:bootstrappers:kubeadm:default-node-token';
const LETTERS = '0123456789abcdefghijklmnopqrstuvwxyz';
export const TOKEN = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;

/** The value of `--discovery-token-ca-cert-hash`. */
export function publicKeyPin(certificate: string): string {
  const key = new X509Certificate(certificate).publicKey.export({ type: 'spki', format: 'der' });
  return `sha256:${createHash('sha256').update(key).digest('hex')}`;
}

export function generateToken({ process }: Call): string {
  const letters = (count: number): string =>
    Array.from({ length: count }, () => LETTERS[process.world.random.int(LETTERS.length)]).join('');
  return `${letters(6)}.${letters(16)}`;
}

interface TokenSettings {
  readonly ttl: string;
  readonly usages: readonly string[];
  readonly description?: string | undefined;
  readonly groups?: string;
}

/** A token is a Secret by which the API server knows a node that joins. models cmd/kubeadm/app/cmd/token.go */
export async function storeToken(call: Call, token: string, settings: TokenSettings): Promise<void> {
  const { description, usages, groups } = settings;
  const { transport } = call.node;
  const { clock } = call.process.world;
  const [, id, secret] = TOKEN.exec(token) ?? [];
  if (id === undefined)
    throw new KubeadmError(
      `the bootstrap token ${JSON.stringify(token)} was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`,
    );
  const nanoseconds = parseGoDuration(settings.ttl);
  if (typeof nanoseconds === 'string') throw new KubeadmError(`invalid argument for "--ttl" flag: ${nanoseconds}`);
  const ttl = Number(nanoseconds) / 1e9;
  const data = {
    ...(groups ? { 'auth-extra-groups': groups } : {}),
    ...(description ? { description } : {}),
    ...(ttl > 0 ? { expiration: rfc3339(clock.now() + ttl * 1000).replace(/\.\d+Z$/, 'Z') } : {}),
    'token-id': id,
    'token-secret': secret!,
    ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
  };
  await transport.send({
    method: 'POST',
    path: SECRETS,
    cause: [],
    body: { metadata: { name: tokenSecretName(id) }, type: TOKEN_TYPE, stringData: data },
  });
}

export function storeJoinToken(call: Call, token: string): Promise<void> {
  const { flags } = call;
  return storeToken(call, token, {
    ttl: flags.get('ttl') ?? '24h',
    usages: flags.get('usages')?.split(',') ?? ['authentication', 'signing'],
    description: flags.get('description'),
    groups: flags.get('groups') ?? GROUP,
  });
}

/** For a worker. It ends with a blank, as the real one does. */
export function joinCommand(call: Call, token: string): string {
  const pin = publicKeyPin(readFile(call, CA_FILE, 'failed to load the CA certificate'));
  const [, server] =
    /server: *"?https:\/\/([^\s"]+)/.exec(readFile(call, ADMIN_CONF, 'failed to load kubeconfig')) ?? [];
  if (!server) throw new KubeadmError('failed to get join command: failed to get default cluster config');
  return `kubeadm join ${server} --token ${token} --discovery-token-ca-cert-hash ${pin} `;
}

/** `kubeadm token create` */
export async function createToken(call: Call): Promise<void> {
  expectAdmin(call);
  const token = call.args[0] ?? generateToken(call);
  const key = call.flags.get('certificate-key');
  await storeJoinToken(call, token);
  if (isOn(call, 'print-join-command'))
    return call.say(joinCommand(call, token) + (key ? `--control-plane --certificate-key ${key}` : ''));
  if (key) throw new KubeadmError('cannot use --certificate-key without --print-join-command');
  call.say(token);
}

export async function listTokens(call: Call): Promise<void> {
  expectAdmin(call);
  const { process } = call;
  const { transport } = call.node;
  const { items } = (
    await transport.send<{ items: Stored<Secret>[] }>({
      method: 'GET',
      path: SECRETS,
      query: { fieldSelector: `type=${TOKEN_TYPE}` },
      cause: [],
    })
  ).body;
  const rows = items.flatMap((object) => {
    const known = bootstrapTokenOf(object);
    if (!known) return [];
    const left =
      known.expiresAt === undefined ? undefined : Math.trunc((known.expiresAt - process.world.clock.now()) / 1000);
    const ttl =
      left === undefined
        ? '<forever>'
        : left < 0
          ? '<invalid>'
          : left < 3600
            ? `${Math.trunc(left / 60)}m`
            : `${Math.trunc(left / 3600)}h`;
    const usages = [known.authenticates ? 'authentication' : '', known.signs ? 'signing' : '']
      .filter(Boolean)
      .join(',');
    const description = Buffer.from(object.data?.['description'] ?? '', 'base64').toString();
    return [
      [
        `${known.id}.${known.secret}`,
        ttl,
        known.expiresAt === undefined ? '<never>' : rfc3339(known.expiresAt).replace(/\.\d+Z$/, 'Z'),
        usages || '<none>',
        description || '<none>',
        known.groups.join(',') || '<none>',
      ],
    ];
  });
  if (rows.length > 0)
    process.print(table([['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS'], ...rows]));
}

export async function deleteTokens(call: Call): Promise<void> {
  expectAdmin(call);
  if (call.args.length === 0) throw new KubeadmError("missing argument; 'token delete' needs a token or its ID");
  for (const word of call.args) {
    const id = word.split('.')[0]!;
    await call.node.transport.send({
      method: 'DELETE',
      path: `${SECRETS}/${tokenSecretName(encodeURIComponent(id))}`,
      cause: [],
    });
    call.say(`bootstrap token ${JSON.stringify(id)} deleted`);
  }
}
