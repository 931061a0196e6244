// Mirror Pods go out of date just when it matters, so each etcd member and API server is asked on its own node.
import type { InstanceRole } from '../contracts/ipc/map.ts';

/** kubeadm's probes use the same ports, which need no credentials. */
export const SURVEY_ROLES = `
curl -s --noproxy '*' -m 2 http://127.0.0.1:2381/metrics | grep -E '^etcd_server_(has|is)_leader '
curl -sk --noproxy '*' -m 3 -o /dev/null -w 'readyz %{http_code}\\n' https://127.0.0.1:6443/readyz`;

/** @returns undefined if the output of `SURVEY_ROLES` does not tell */
export function roleIn(output: string, component: string): InstanceRole | undefined {
  const lines = output.split('\n');
  return ROLES[component]?.find(([line]) => lines.includes(line))?.[1];
}

const ROLES: Readonly<Record<string, readonly (readonly [line: string, role: InstanceRole])[]>> = {
  etcd: [
    ['etcd_server_has_leader 0', 'alone'],
    ['etcd_server_is_leader 1', 'leader'],
    ['etcd_server_has_leader 1', 'follower'],
  ],
  'kube-apiserver': [
    ['readyz 200', 'ready'],
    ['readyz 500', 'not ready'],
    // A server that restarted without etcd cannot read the RBAC rule that opens /readyz to everyone.
    ['readyz 403', 'not ready'],
    ['readyz 000', 'not ready'],
  ],
};
