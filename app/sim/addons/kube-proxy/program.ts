import { isDeepStrictEqual } from 'node:util';
import type { HostedProgram } from '../../linux/processes/hosted.ts';
import type { Process } from '../../linux/processes/process.ts';
import type { ClientConfig } from '../../machinery/network/api-endpoint.ts';
import { isRecord } from '../../machinery/objects.ts';
import { CommandFlags } from '../../settings/command-flags.ts';
import { FlagError } from '../../settings/errors.ts';
import { KUBE_PROXY_FLAGS } from '../../settings/flags/kube-proxy.ts';
import type { AddonDoors } from '../addon.ts';
import { passingOver } from '../control-plane/part.ts';
import { logOf } from '../../linux/processes/process-log.ts';
import { serviceAccountUser } from '../service-account.ts';
import { readYaml } from '../../../base/yaml/read-yaml.ts';
import { CONFIGURATION } from './manifests.ts';
import { openProxyPorts, serveServiceHealth } from './ports.ts';
import { connectLog, releaseOf } from '../control-plane/logging/start-and-exit.ts';
import { readClientConfig } from '../control-plane/read-file.ts';

const MODES = ['', 'iptables', 'ipvs', 'nftables'];

interface Configuration {
  readonly mode: string;
  readonly kubeconfig: string | undefined;
  /** The fields that differ from kubeadm's. Rules are written in the same way whatever they say. */
  readonly changed: readonly string[];
}

/**
 * `kube-proxy --config=FILE` in its Pod: reads the mounted configuration, and its node's rules are written while it runs. What
 * it cannot read ends it, so that a bad ConfigMap shows as CrashLoopBackOff while the old rules stay.
 */
export function kubeProxyProgram(doors: AddonDoors): HostedProgram {
  return async (process, pod) => {
    const log = logOf(process);
    const proxy = doors.kubeProxy(pod.node);
    let flags: CommandFlags;
    let configuration: Configuration;
    let client: ClientConfig;
    try {
      flags = new CommandFlags(process.argv, KUBE_PROXY_FLAGS);
      configuration = read(process, flags);
      client = readClientConfig(process, configuration.kubeconfig);
    } catch (error) {
      // Flags are parsed before logging is set up.
      if (error instanceof FlagError) process.error(`Error: ${error.message}\n`);
      else log.error('run.go:72', 'command failed', { err: error });
      return 1;
    }
    if (!proxy) return 1;
    for (const field of [...flags.notSimulated(), ...configuration.changed]) passingOver(process)(field);
    const mode = configuration.mode || 'iptables';
    if (mode === 'iptables') log.info('server_linux.go:132', 'Using iptables Proxier');
    log.info('server.go:522', 'Version info', { version: releaseOf(process) });
    connectLog(proxy.log, process, flags);
    const user = serviceAccountUser(pod, 'kube-proxy').name;
    doors.apiFrom(pod.node).connect(proxy.id, user, client);
    const running = proxy.host(user, pod.name);
    const servers = [serveServiceHealth(process, proxy), openProxyPorts(process, proxy, mode)];
    for (const [place, name] of [
      ['config.go:200', 'service'],
      ['config.go:106', 'endpoint slice'],
      ['config.go:329', 'node'],
    ] as const)
      log.info(place, `Starting ${name} config controller`);
    process.onSignal('SIGTERM', () => process.end(0));
    try {
      await process.exited;
    } finally {
      running.dispose();
      for (const server of servers) server.dispose();
    }
    return 0;
  };
}

/** @throws with the words of kube-proxy */
function read(process: Process, flags: CommandFlags): Configuration {
  const file = flags.text('config') ?? '';
  const { files } = process.world;
  if (file === '') return { mode: '', kubeconfig: flags.text('kubeconfig'), changed: [] };
  if (!files.isFile(file)) throw new Error(`failed complete: open ${file}: no such file or directory`);
  const body: unknown = readYaml(files.readText(file)).value;
  if (!isRecord(body) || body['kind'] !== 'KubeProxyConfiguration')
    throw new Error(
      `failed complete: no kind ${JSON.stringify(isRecord(body) ? String(body['kind'] ?? '') : '')} is registered for version "kubeproxy.config.k8s.io/v1alpha1"`,
    );
  const mode = String(body['mode'] ?? '');
  if (!MODES.includes(mode))
    throw new Error(
      `failed validate: KubeProxyConfiguration.Mode: Invalid value: ${JSON.stringify(mode)}: must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])`,
    );
  const path = isRecord(body['clientConnection']) && body['clientConnection']['kubeconfig'];
  const kubeconfig = typeof path === 'string' ? path : undefined;
  const clientConnection = { ...CONFIGURATION.clientConnection, kubeconfig };
  const usual: Readonly<Record<string, unknown>> = { ...CONFIGURATION, clientConnection };
  const changed = Object.keys(body).filter(
    (field) => body[field] !== '' && !isDeepStrictEqual(body[field], usual[field]),
  );
  return { mode, kubeconfig, changed };
}
