import { OrreryError } from '../base/errors/index.ts';

/** Why a cluster cannot be reached, as a clause, and what to do about it. */
export type Reason = readonly [why: string, remedy: string];

/** By the system's error code. */
const CODES: Readonly<Record<string, Reason>> = {
  ECONNREFUSED: ['the connection was refused', 'Is the cluster running? For a local one, start it.'],
  ENOTFOUND: ['its host name was not found', 'Check your network and VPN.'],
  EAI_AGAIN: ['the DNS lookup failed', 'Check your network connection.'],
  ETIMEDOUT: ['the connection timed out', 'Check your network and VPN.'],
  EHOSTUNREACH: ['there is no route to the host', 'Check your network and VPN.'],
  ENETUNREACH: ['there is no route to the host', 'Check your network connection.'],
  ECONNRESET: ['the connection was reset', 'Check whether a proxy is in the way.'],
  CERT_HAS_EXPIRED: ['its certificate has expired', "Renew the cluster's certificates."],
  DEPTH_ZERO_SELF_SIGNED_CERT: [
    'its certificate is signed by an unknown authority',
    'Get a new kubeconfig: the cluster may have been recreated.',
  ],
  SELF_SIGNED_CERT_IN_CHAIN: [
    'its certificate is signed by an unknown authority',
    'Get a new kubeconfig: the cluster may have been recreated.',
  ],
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: [
    'its certificate is signed by an unknown authority',
    'Get a new kubeconfig: the cluster may have been recreated.',
  ],
  CERT_SIGNATURE_FAILURE: [
    'its certificate is signed by an unknown authority',
    'Get a new kubeconfig: the cluster may have been recreated.',
  ],
  ERR_TLS_CERT_ALTNAME_INVALID: ['its certificate is for another name', 'Check the server in the kubeconfig.'],
};

/** How a connection fails after the user has refused that permission, which macOS has had since version 15. */
const REFUSED_LOCAL_NETWORK = new Set(['EHOSTUNREACH', 'ENETUNREACH', 'ENOTFOUND', 'ETIMEDOUT']);
const ALLOW_LOCAL_NETWORK =
  'If the cluster is on your local network, allow Orrery in System Settings → Privacy & Security → Local Network.';

function reasonOfCode(code: string, platform: string): Reason | undefined {
  const reason = CODES[code];
  if (!reason || platform !== 'darwin' || !REFUSED_LOCAL_NETWORK.has(code)) return reason;
  const [why, remedy] = reason;
  return [why, `${remedy} ${ALLOW_LOCAL_NETWORK}`];
}

/** Why a cluster cannot be reached, so that a person knows what to do. */
export function plainly(
  error: unknown,
  name: string,
  server: string,
  platform: string = process.platform,
): OrreryError {
  if (error instanceof OrreryError && !error.code.startsWith('http-')) return error;
  const { code = '', path } = (error ?? {}) as NodeJS.ErrnoException;
  if (code === 'http-401')
    return new OrreryError('unauthorized', `${name} rejected your credentials: they are invalid or have expired.`, {
      remedy: 'Sign in again, as for kubectl.',
      cause: error,
    });
  if (code === 'http-403')
    return new OrreryError('forbidden', `${name} denied access: ${(error as Error).message}`, {
      remedy: 'Set the context’s namespace to one whose Pods you may list, or ask for that permission.',
      cause: error,
    });
  const missingFile: Reason = [`the file ${path} is missing`, 'Restore it, or fetch a fresh kubeconfig.'];
  const unknown: Reason = [error instanceof Error ? error.message : String(error), 'Does kubectl reach it?'];
  return unreachable(name, server, code === 'ENOENT' ? missingFile : (reasonOfCode(code, platform) ?? unknown), error);
}

export function unreachable(name: string, server: string, [why, remedy]: Reason, cause?: unknown): OrreryError {
  return new OrreryError('unreachable', `${name} (${server}) cannot be reached: ${why}.`, { remedy, cause });
}

/** A message may end with the words of another program. */
export function asSentence(message: string): string {
  return message.replace(/(?<![.?!])$/, '.');
}
