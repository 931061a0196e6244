import { connectionFailure, missingSocket, type RuntimeError } from '../../../container-runtime/cri.ts';
import { preflight, type Call } from './call.ts';

const IP_FORWARD = '/proc/sys/net/ipv4/ip_forward';
const CONTROL_PLANE_PORTS = [6443, 10259, 10257, 2379, 2380];
const SOCKET = '/var/run/containerd/containerd.sock';

function runtimeFailure(refusal: RuntimeError): string {
  const failure = connectionFailure(refusal.code === 'Unavailable' ? missingSocket(SOCKET) : refusal, SOCKET);
  return `could not connect to the container runtime: failed to create new CRI runtime service: ${failure}`;
}

export const isListening = ({ process }: Call, port: number): boolean =>
  process.world.network.sockets.some(({ state, local }) => state === 'LISTEN' && local.port === port);

export function existingFileFailures({ process }: Call, paths: readonly string[]): [check: string, message: string][] {
  return paths
    .filter((path) => process.world.files.exists(path))
    .map((path) => [`FileAvailable-${path.replaceAll('/', '-')}`, `${path} already exists`]);
}

/** The checks of `init` and `join`. models cmd/kubeadm/app/preflight @param paths files that must not exist yet */
export function checkHost(call: Call, paths: readonly string[], more: ReadonlyMap<string, string> = new Map()): void {
  const { node, say } = call;
  const { files, machine } = call.process.world;
  const failures = new Map(more);
  say('[preflight] Running pre-flight checks');
  if (machine.kernel?.swaps.length)
    say(
      '\t[WARNING Swap]: swap is supported for cgroup v2 only. The kubelet must be properly configured to use swap. ' +
        'Please refer to https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, or disable swap on the node',
    );
  if (!files.exists('/etc/systemd/system/multi-user.target.wants/kubelet.service'))
    say("\t[WARNING Service-kubelet]: kubelet service is not enabled, please run 'systemctl enable kubelet.service'");
  const refusal = node.runtimeRefusal();
  if (refusal) for (const check of ['CRI', 'ContainerRuntimeVersion']) failures.set(check, runtimeFailure(refusal));
  for (const [check, message] of existingFileFailures(call, paths)) failures.set(check, message);
  if (files.readText(IP_FORWARD).trim() !== '1')
    failures.set(`FileContent-${IP_FORWARD.replaceAll('/', '-')}`, `${IP_FORWARD} contents are not set to 1`);
  if (!files.exists('/usr/bin/kubelet'))
    failures.set(
      'KubeletVersion',
      `couldn't get kubelet version: cannot execute 'kubelet --version': executable file not found in $PATH`,
    );
  for (const port of node.isWorker ? [] : CONTROL_PLANE_PORTS)
    if (isListening(call, port)) failures.set(`Port-${port}`, `Port ${port} is in use`);
  if (node.isKubeletRunning()) failures.set('Port-10250', 'Port 10250 is in use');
  preflight(call, failures);
}
