import { isDeepStrictEqual } from 'node:util';
import type { HostedProgram } from '../../linux/processes/hosted.ts';
import type { Process } from '../../linux/processes/process.ts';
import { API_LOAD_BALANCER } from '../../machinery/network/api-endpoint.ts';
import { isRecord } from '../../machinery/objects.ts';
import { CommandFlags } from '../../settings/command-flags.ts';
import { KUBE_PROXY_FLAGS } from '../../settings/flags/kube-proxy.ts';
import type { AddonDoors } from '../addon.ts';
import { passingOver } from '../control-plane/part.ts';
import { logOf } from '../../linux/processes/process-log.ts';
import { serviceAccountUser } from '../service-account.ts';
import { readYaml, YamlError } from '../../../base/yaml/read-yaml.ts';
import { CONFIGURATION, KUBECONFIG } from './manifests.ts';
import { openProxyPorts, serveServiceHealth } from './ports.ts';
import { connectLog, releaseOf } from '../control-plane/logging/start-and-exit.ts';

const MODES = ['', 'iptables', 'ipvs', 'nftables'];

interface Configuration {
  readonly mode: string;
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
    try {
      flags = new CommandFlags(process.argv, KUBE_PROXY_FLAGS);
      configuration = read(process, flags.text('config') ?? '');
    } catch (error) {
      log.error('run.go:72', 'command failed', { err: error });
      return 1;
    }
    if (!proxy) return 1;
    for (const field of [...flags.notSimulated(), ...configuration.changed]) passingOver(process)(field);
    const mode = configuration.mode || 'iptables';
    if (mode === 'iptables') log.info('server_linux.go:132', 'Using iptables Proxier');
    log.info('server.go:219', 'Successfully retrieved NodeIPs', { NodeIPs: process.world.network.addresses });
    log.info('server.go:522', 'Version info', { version: releaseOf(process) });
    connectLog(proxy.log, process, flags);
    const running = proxy.host(serviceAccountUser(pod, 'kube-proxy').name, pod.name);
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
function read(process: Process, file: string): Configuration {
  const { files } = process.world;
  if (file === '') return { mode: '', changed: [] };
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
  const usual: Readonly<Record<string, unknown>> = CONFIGURATION;
  const changed = Object.keys(body).filter(
    (field) => body[field] !== '' && !isDeepStrictEqual(body[field], usual[field]),
  );
  return { mode, changed: [...changed, ...kubeconfigChanges(process)] };
}

/** It always reaches the cluster's API server as its ServiceAccount, whatever this file says. */
function kubeconfigChanges({ world: { files } }: Process): string[] {
  const path = CONFIGURATION.clientConnection.kubeconfig;
  if (!files.isFile(path)) return [`${path} left out`];
  const text = files.readText(path).replaceAll(`//${API_LOAD_BALANCER.name}:`, '//control-plane:');
  try {
    return changedFields(readYaml(text).value, KUBECONFIG, '').map((field) => `${field || 'the content'} of ${path}`);
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    return [`the content of ${path}`];
  }
}

/** Their paths, such as `clusters.0.cluster.server`. */
function changedFields(found: unknown, usual: unknown, path: string): string[] {
  if (!found || !usual || typeof found !== 'object' || typeof usual !== 'object') return found === usual ? [] : [path];
  return Object.keys({ ...usual, ...found }).flatMap((key) =>
    changedFields(Reflect.get(found, key), Reflect.get(usual, key), path ? `${path}.${key}` : key),
  );
}
