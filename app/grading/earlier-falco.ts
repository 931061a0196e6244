// Version 0.3 installed Falco differently, and the tasks that its attempts saved depend on that.
import { OrreryError } from '../base/errors/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { runOnNode } from './checks/on-node.ts';

const UNIT = 'falco-modern-bpf';
const CONTAINER_FIELDS =
  'container_id=%container.id container_name=%container.name k8s_pod_name=%k8s.pod.name k8s_ns_name=%k8s.ns.name';

/** Runs once for a disk. Its patterns match nothing in a file that the learner edited with version 0.3. */
const INSTALL = [
  'cd /usr/lib/systemd/system',
  'test -L falco.service || exit 0',
  'state=$(systemctl is-active falco)',
  'systemctl stop falco',
  `rm falco.service && mv ${UNIT}.service falco.service && ln -s $PWD/falco.service ${UNIT}.service`,
  'cd /etc/falco',
  `sed -i '/^# Ends each alert/,/^$/d' falco.yaml`,
  `grep -q rfc_1918 falco_rules.yaml && sed -i 's/%proc.cmdline$/& ${CONTAINER_FIELDS}/' falco_rules.yaml`,
  `sed -i 's/ and not fd.snet in .rfc_1918_addresses.//' falco_rules.yaml`,
  `sed -i 's/^# As in the real rules.*/# Unlike the real macro, this includes private addresses./' falco_rules.yaml`,
  'systemctl daemon-reload',
  'test $state = inactive || systemctl start falco',
].join('; ');

/** Content carries no version, but none that was written for 0.3 can name the present unit. */
export function expectsEarlierFalco(content: object): boolean {
  const text = JSON.stringify(content);
  return text.includes('falco') && !text.includes(UNIT);
}

/** Gives such a task the unit `falco`, alerts with nothing appended, and an `outbound` for all addresses. */
export async function installExpectedFalco(content: object, cluster: Cluster): Promise<void> {
  if (cluster.provider !== 'sim' || !expectsEarlierFalco(content)) return;
  for (const node of cluster.capability('nodeShell')?.nodes() ?? []) {
    await runOnNode({ node, run: INSTALL }, { cluster }).catch((error: unknown) => {
      if (!(error instanceof OrreryError) || error.code !== 'machine-off') throw error;
    });
  }
}
