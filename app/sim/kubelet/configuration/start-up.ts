import { isRecord } from '../../machinery/objects.ts';
import { readYaml } from '../../../base/yaml/read-yaml.ts';
import type { NotSimulated } from '../../../contracts/explain/not-simulated.ts';
import { KUBELET_CONFIG } from './default-config.ts';
import { KUBELET_FLAGS } from './known-flags.ts';
import {
  DEFAULT_FIELDS,
  ignoredSettings,
  nodeLabels,
  settingsSchema,
  withFlags,
  type KubeletSettings,
} from './settings.ts';

/** What is on the node's disk; undefined: no such file. */
export type ReadFile = (path: string) => string | undefined;

export interface StartUp {
  /** Why it ends at once, in its own words. */
  readonly problem?: string;
  /** `https://172.18.0.2:6443` */
  readonly server?: string;
  readonly settings?: KubeletSettings;
  readonly ignored?: readonly NotSimulated[];
}

const MISSING = 'no such file or directory';

/**
 * What a kubelet finds when it reads its flags and files. models cmd/kubelet/app: NewKubeletCommand, run, UnsecuredDependencies
 *
 * @param argv as the service's files make it: `/usr/bin/kubelet --kubeconfig=… --config=…`
 */
export function startUp(argv: readonly string[], read: ReadFile): StartUp {
  const flags = flagsOf(argv);
  const unknown = [...flags.keys()].find((name) => !KUBELET_FLAGS.has(name));
  if (unknown) return { problem: `failed to parse kubelet flag: unknown flag: --${unknown}` };
  const path = flags.get('config');
  const file = path === undefined ? {} : readConfiguration(path, read);
  if (typeof file === 'string') return { problem: file };
  const fields = withFlags(file, flags);
  const { data: settings, error } = settingsSchema.safeParse(fields);
  if (error) {
    const reasons = error.issues.map((issue) => `${issue.path.join('.')}: ${issue.message}`);
    return { problem: `failed to validate kubelet configuration, error: ${reasons.join(', ')}` };
  }
  const socket = settings.containerRuntimeEndpoint.replace('unix://', '');
  if (socket.replace(/^\/var/, '') !== '/run/containerd/containerd.sock')
    return {
      problem: `failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint "unix://${socket}": dial unix ${socket}: connect: ${MISSING}`,
    };
  const swaps = settings.failSwapOn ? (read('/proc/swaps')?.trim().split('\n') ?? []) : [];
  if (swaps.length > 1)
    return {
      problem: `failed to run Kubelet: running with swap on is not supported, please disable swap or set --fail-swap-on flag to false. /proc/swaps contained: [${swaps.join(' ')}]`,
    };
  return {
    ...readKubeconfig(flags, read),
    settings: { ...settings, nodeLabels: nodeLabels(flags) },
    ignored: ignoredSettings(fields, flags),
  };
}

function flagsOf(argv: readonly string[]): Map<string, string> {
  const flags = new Map<string, string>();
  for (const [index, word] of argv.entries()) {
    const [, name, value] = /^--([^=]+)(?:=(.*))?$/.exec(word) ?? [];
    if (name) flags.set(name, (value ?? argv[index + 1] ?? '').replace(/^["']|["']$/g, ''));
  }
  return flags;
}

function readKubeconfig(flags: ReadonlyMap<string, string>, read: ReadFile): StartUp {
  const kubeconfig = flags.get('kubeconfig') ?? '';
  const text = read(kubeconfig);
  const bootstrap = flags.get('bootstrap-kubeconfig');
  if (text === undefined)
    return {
      problem:
        bootstrap === undefined
          ? `failed to run Kubelet: invalid kubeconfig: stat ${kubeconfig}: ${MISSING}`
          : `failed to run Kubelet: unable to load bootstrap kubeconfig: stat ${bootstrap}: ${MISSING}`,
    };
  const certificate = /^ *client-certificate: *["']?(\/[^\s"']+)/m.exec(text)?.[1];
  if (certificate && read(certificate) === undefined)
    return {
      problem: `failed to run Kubelet: invalid configuration: unable to read client-cert ${certificate}: ${MISSING}`,
    };
  const server = /^\s*server:\s*["']?([^\s"']+)/m.exec(text)?.[1];
  return server === undefined
    ? { problem: 'failed to run Kubelet: invalid configuration: no server found for cluster "default-cluster"' }
    : { server };
}

/** The file's fields, or what is wrong with it. */
function readConfiguration(path: string, read: ReadFile): Readonly<Record<string, unknown>> | string {
  const text = read(path);
  const loading = `failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error `;
  if (text === undefined)
    return `${loading}failed to read kubelet config file ${JSON.stringify(path)}, error: open ${path}: ${MISSING}`;
  let configuration: unknown;
  try {
    // Every node of a large cluster starts at once, with the same file.
    configuration = text === KUBELET_CONFIG ? DEFAULT_FIELDS : readYaml(text).value;
  } catch (error) {
    return `${loading}error converting YAML to JSON: yaml: ${(error as Error).message}`;
  }
  if (!isRecord(configuration) || configuration['kind'] !== 'KubeletConfiguration')
    return `${loading}no kind ${JSON.stringify(isRecord(configuration) ? String(configuration['kind'] ?? '') : '')} is registered for version "kubelet.config.k8s.io/v1beta1" in scheme "pkg/kubelet/apis/config/scheme/scheme.go:33"`;
  const { authentication } = configuration as { authentication?: { x509?: { clientCAFile?: string } } };
  const authority = authentication?.x509?.clientCAFile;
  if (authority && read(authority) === undefined)
    return `failed to construct kubelet dependencies: unable to load client CA file ${authority}: open ${authority}: ${MISSING}`;
  return configuration;
}

/** What a kubelet says that does not reach the API server. models kubelet_node_status.go, controller.go of leases */
export function unreachable(server: string, node: string): string[] {
  const host = server.replace(/^\w+:\/\//, '').replace(/\/.*$/, '');
  const why = `dial tcp ${/:\d+$/.test(host) ? host : `${host}:443`}: connect: connection refused`;
  return [
    `kubelet_node_status.go:106] "Unable to register node with API server" err="Post \\"https://${host}/api/v1/nodes\\": ${why}" node=${JSON.stringify(node)}`,
    `controller.go:145] "Failed to ensure lease exists, will retry" err="Get \\"https://${host}/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${node}?timeout=10s\\": ${why}" interval="7s"`,
  ];
}
