import { defaultCommand } from '../../kubelet/static-pods/control-plane.ts';
import type { Process } from '../../linux/processes/process.ts';
import { isIPAddress } from '../../machinery/network/ip-addresses.ts';
import { isKeyOf } from '../../network/tls.ts';
import { CommandFlags } from '../../settings/command-flags.ts';
import { FlagError, StartUpError } from '../../settings/errors.ts';
import { ETCD_FLAGS } from '../../settings/flags/etcd.ts';
import { CIPHER_SUITES, tlsLimits, type TlsLimits } from '../../settings/tls-settings.ts';
import { resolvePath } from '../../userland/tools/input.ts';
import { bindProblem } from './bind.ts';
import type { EtcdListener, EtcdTls } from './etcd-listeners.ts';
import { etcdLogOf } from '../../linux/processes/process-log.ts';
import { passingOver, reportExpiries } from './part.ts';
import { readFile } from './read-file.ts';

const VERSIONS = ['TLS1.2', 'TLS1.3'];
const OTHER_FILES = ['peer-cert-file', 'peer-key-file', 'peer-trusted-ca-file', 'client-crl-file', 'config-file'];
/** In the order in which etcd opens them. */
const LISTEN_FLAGS = ['listen-peer-urls', 'listen-client-urls', 'listen-client-http-urls', 'listen-metrics-urls'];

export interface EtcdSettings {
  readonly dataDirectory: string;
  readonly quotaBytes: number;
  /** It joins members that run already. */
  readonly isJoining: boolean;
  /** `--initial-cluster` names no other member. */
  readonly isAlone: boolean;
  readonly forcesNewCluster: boolean;
  readonly listeners: readonly EtcdListener[];
}

/** Undefined: something is wrong, and its log says what. models go.etcd.io/etcd/server/etcdmain: startEtcdOrProxyV2 */
export function readEtcdSettings(process: Process, node: string): EtcdSettings | undefined {
  try {
    return settingsOf(process, node);
  } catch (error) {
    if (error instanceof StartUpError)
      etcdLogOf(process).write({
        level: 'fatal',
        place: 'etcdmain/etcd.go:204',
        message: 'discovery failed',
        fields: { error: error.message },
      });
    else if (!(error instanceof FlagError)) throw error;
    else if (/^(flag|invalid) /.test(error.message)) process.error(`${error.message}\n`);
    else etcdLogOf(process).warning('etcdmain/etcd.go:75', 'failed to verify flags', { error: error.message });
    return undefined;
  }
}

function settingsOf(process: Process, node: string): EtcdSettings {
  const flags = new CommandFlags(process.argv, ETCD_FLAGS);
  const state = flags.text('initial-cluster-state') ?? 'new';
  if (state !== 'new' && state !== 'existing') throw invalidValue(state, 'initial-cluster-state', 'invalid value');
  const limits = limitsOf(flags);
  const listeners = (flags.list('listen-client-urls') ?? ['http://localhost:2379']).map((url) => {
    const [, scheme, host = '', port] = /^(https?):\/\/([^:/]+):(\d+)$/.exec(url) ?? [];
    if (!scheme) throw invalidValue(flags.text('listen-client-urls')!, 'listen-client-urls', urlProblem(url));
    const tls = scheme === 'https' ? { ...limits, ...certificatesOf(process, flags, url) } : undefined;
    return { address: host === 'localhost' ? '127.0.0.1' : host, port: Number(port), tls };
  });
  checkListenAddresses(process, flags);
  for (const flag of OTHER_FILES) if (flags.text(flag)) readFile(process, flags.text(flag)!);
  const installed = defaultCommand('etcd', { name: node, address: process.world.network.addresses[0] ?? '' });
  for (const setting of flags.notSimulated(installed)) passingOver(process)(setting);
  reportExpiries(process, [flags.text('cert-file'), flags.text('peer-cert-file')]);
  return {
    dataDirectory: resolvePath(process, flags.text('data-dir') ?? 'default.etcd'),
    quotaBytes: flags.number('quota-backend-bytes', 0) || 2 * 1024 ** 3,
    isJoining: state === 'existing',
    isAlone: !flags.text('initial-cluster')?.includes(','),
    forcesNewCluster: flags.isOn('force-new-cluster'),
    listeners,
  };
}

/** models go.etcd.io/etcd/server/embed: checkBindURLs, StartEtcd */
function checkListenAddresses(process: Process, flags: CommandFlags): void {
  for (const url of LISTEN_FLAGS.flatMap((flag) => flags.list(flag) ?? [])) {
    const [, host, port] = /^https?:\/\/([^:/]+):(\d+)$/.exec(url) ?? [];
    if (host === undefined || host === 'localhost') continue;
    if (!isIPAddress(host)) throw new FlagError(`expected IP in URL for binding (${url})`);
    const problem = bindProblem(process, host, Number(port));
    if (problem) throw new StartUpError(problem);
  }
}

const invalidValue = (value: string, flag: string, problem: string): FlagError =>
  new FlagError(`invalid value ${JSON.stringify(value)} for flag -${flag}: ${problem}`);

/** models go.etcd.io/etcd/client/pkg/types: NewURLs */
function urlProblem(url: string): string {
  if (/^\d[^/]*:/.test(url)) return `parse "${url}": first path segment in URL cannot contain colon`;
  return /^https?:\/\//.test(url)
    ? `URL address does not have the form "host:port": ${url}`
    : `URL scheme must be http, https, unix, or unixs: ${url}`;
}

function limitsOf(flags: CommandFlags): TlsLimits {
  const [lowest, highest] = [flags.text('tls-min-version') ?? 'TLS1.2', flags.text('tls-max-version') ?? 'TLS1.3'];
  const suites = flags.list('cipher-suites') ?? [];
  for (const version of [lowest, highest])
    if (!VERSIONS.includes(version))
      throw new FlagError(`unexpected TLS version "${version}" (must be one of: ${VERSIONS.join(', ')})`);
  if (lowest > highest) throw new FlagError(`min version (${lowest}) is greater than max version (${highest})`);
  if (lowest === 'TLS1.3' && suites.length > 0)
    throw new FlagError('cipher suites cannot be configured when only TLS1.3 is enabled');
  const unknown = suites.find((suite) => !CIPHER_SUITES.includes(suite));
  if (unknown) throw new StartUpError(`unexpected TLS cipher suite "${unknown}"`);
  return tlsLimits(lowest.slice(3), highest.slice(3), suites);
}

/** A CA alone makes a client certificate necessary. models go.etcd.io/etcd/client/pkg/transport: ServerConfig */
function certificatesOf(process: Process, flags: CommandFlags, url: string): Omit<EtcdTls, keyof TlsLimits> {
  const [certificate, key, authority] = ['cert-file', 'key-file', 'trusted-ca-file'].map((flag) => {
    const path = flags.text(flag);
    return path && readFile(process, path);
  });
  if (certificate === undefined || key === undefined)
    throw new StartUpError(
      `TLS key/cert (--cert-file, --key-file) must be provided for client url ${url} with HTTPS scheme`,
    );
  if (!isKeyOf(certificate, key)) throw new StartUpError('tls: private key does not match public key');
  return { certificate, requiredCa: authority ?? (flags.isOn('client-cert-auth') ? '' : undefined) };
}
