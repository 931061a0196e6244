// What a kind node's logs tell of its components. A process that exists may still be refused, or wait for its Lease.
import type { ApiRefusal } from '../cluster/cluster.ts';
import { exitReason } from '../cluster/exit-reason.ts';
import { CONTROL_PLANE_PODS, MANIFESTS } from './static-pods.ts';
import { keepsRestarting } from './unit-state.ts';

/** client-go waits at most a minute between two tries. */
const LONGEST_RETRY_SECONDS = 65;
/** A server that has just started refuses everybody until it has read the RBAC rules. */
const START_SECONDS = 20;
/** 6443, as /proc/net/tcp writes it. */
const API_PORT_IN_HEX = '192B';
/** The loops that try until they succeed, and log each failure. */
const RETRIED = ' E[0-9]{4} .* (reflector|leaderelection|kubelet_node_status|schedule_one)[.]go:';

/**
 * Prints `clock SECONDS`, and then lines of the form `TOPIC COMPONENT TEXT`. A log file is named after the number of
 * restarts, and belongs to one run. It is of an earlier boot or manifest unless it is newer than both.
 */
export const SURVEY_LOGS = `
echo "clock $(date +%s)"
for u in ${CONTROL_PLANE_PODS.join(' ')} kube-proxy; do
  f=$(ls -t /var/log/pods/kube-system_$u-*/$u/*.log 2>/dev/null | head -n 1)
  [ -n "$f" ] || continue
  echo "file $u $f"
  since=$(stat -c %Z /run/systemd/system ${MANIFESTS}/$u.yaml 2>/dev/null | sort -n | tail -n 1)
  [ "\${f##*/}" = 0.log ] || [ "$(stat -c %Y "$f")" -lt "$since" ] || echo "restarted $u yes"
  tail -n 2 "$f" | sed "s/^/last $u /"
  case $u in etcd|kube-apiserver) continue;; esac
  tail -n 40 "$f" | grep -E '${RETRIED}' | tail -n 8 | sed "s/^/error $u /"
  head -n 200 "$f" | grep -qi 'to acquire leader lease' && ! grep -qi 'acquired lease' "$f" && echo "standby $u yes"
done
grep -qs ':${API_PORT_IN_HEX} 0*:0000 0A' /proc/net/tcp /proc/net/tcp6 && echo "listens kube-apiserver yes"
for u in kubelet containerd; do
  systemctl show $u --timestamp=us+utc -p SubState,NRestarts,ExecMainStartTimestamp | sed "s/^/unit $u /; s/=/ /"
done
journalctl -u kubelet "_PID=$(systemctl show -p MainPID --value kubelet)" -n 40 -o short-iso --no-pager 2>/dev/null |
  grep -E '${RETRIED}' | tail -n 8 | sed 's/^/error kubelet /'`;

/** A node is often forbidden to read the ConfigMap of a Pod that has just gone, so its user is left out. */
const REFUSALS: readonly (readonly [ApiRefusal['kind'], RegExp])[] = [
  ['authority', /x509: certificate signed by unknown authority/],
  ['credential', /Unauthorized|provide credentials/],
  ['anonymous', /User \\?"system:anonymous/],
  ['permission', /is forbidden: User \\?"(?!system:node:)/],
  ['address', /dial tcp.*(connection refused|no such host)/],
];

/** The output of {@link SURVEY_LOGS} on one node. Programs are named as there: `kube-scheduler`, `containerd`. */
export class ComponentLogs {
  readonly #lines: readonly string[];

  constructor(output: string) {
    this.#lines = output.split(/\r?\n/);
  }

  /** In seconds, on the node's clock. */
  get now(): number {
    return Number(this.#after('clock')[0]);
  }

  /** Names the run of this node's API server. Undefined: the node has none. */
  get apiServerRun(): string | undefined {
    return this.#after('file kube-apiserver')[0];
  }

  /** The process of an API server outlives its port by up to half a minute. */
  get isApiPortOpen(): boolean {
    return this.#after('listens kube-apiserver').length > 0;
  }

  /** Of a program that does not run: it has exited, and is being started again. */
  isRestarted(program: string): boolean {
    return this.#after(`restarted ${program}`).length > 0;
  }

  /** Of a systemd unit, whose program may be running for a moment. */
  keepsRestarting(unit: string): boolean {
    return keepsRestarting((name) => this.#after(`unit ${unit} ${name}`)[0], this.now);
  }

  awaitsLease(program: string): boolean {
    return this.#after(`standby ${program}`).length > 0;
  }

  exitReason(program: string): string | undefined {
    return exitReason(this.#after(`last ${program}`));
  }

  /** @param servedSince since when the API server has run without a break. An earlier error is that server's fault. */
  refusal(program: string, servedSince: number): ApiRefusal | undefined {
    const since = Math.max(servedSince + START_SECONDS, this.now - LONGEST_RETRY_SECONDS);
    const refusals = this.#after(`error ${program}`).flatMap((entry) => {
      const [, time = '', line = ''] = /^(\S+) .*? E\d{4} \S+ +\d+ (.*)/.exec(entry) ?? [];
      const kind = REFUSALS.find(([, pattern]) => pattern.test(line))?.[0];
      return kind && Date.parse(time) / 1_000 > since ? { kind, line } : [];
    });
    return refusals.at(-1);
  }

  #after(start: string): string[] {
    return this.#lines.flatMap((line) => (line.startsWith(`${start} `) ? line.slice(start.length + 1) : []));
  }
}
