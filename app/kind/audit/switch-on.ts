import type Docker from 'dockerode';
import { parse, stringify } from 'yaml';
import { OrreryError } from '../../base/errors/index.ts';
import { execute } from '../engine.ts';
import { findManifest } from '../static-pods.ts';
import { AUDIT_POLICY } from './policy.ts';

const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const FOLDER = '/etc/kubernetes/orrery';
const LOGS = '/var/log/kubernetes';

interface StaticPod {
  spec: {
    containers: [{ command: string[]; volumeMounts?: object[] }, ...object[]];
    volumes?: object[];
  };
}

/** Where this control plane writes its audit log; undefined: it writes none. */
export async function auditLogOf(controlPlane: Docker.Container): Promise<string | undefined> {
  return pathIn(await run(controlPlane, `${findManifest('kube-apiserver')}; cat "$f"`));
}

/** How long the API server may take to come back. */
const PATIENCE_SECONDS = 120;
/** The old one answers for a while yet; the new one writes this very question into its log. */
const UNTIL_IT_WRITES = `timeout ${PATIENCE_SECONDS} sh -c 'until kubectl --kubeconfig=/etc/kubernetes/admin.conf get --raw=/api/v1/namespaces/default >/dev/null 2>&1 && [ -s ${LOGS}/audit.log ]; do sleep 1; done'`;
/** The scheduler and the controller manager may lose their Leases meanwhile. No Pod starts until both lead again. */
const UNTIL_LEASES_ARE_RENEWED = `
renewed() {
  kubectl --kubeconfig=/etc/kubernetes/admin.conf -n kube-system get lease "$1" -o 'jsonpath={.spec.renewTime}'
}
for name in kube-scheduler kube-controller-manager; do
  [ -f "/etc/kubernetes/manifests/$name.yaml" ] || continue
  before=$(renewed "$name")
  while [ -n "$before" ] && [ "$(renewed "$name")" = "$before" ]; do sleep 1; done
done`;
const LEASE_PATIENCE_SECONDS = 60;

/**
 * Has a control plane write an audit log: its API server's manifest names a policy and a file from now on, and the kubelet
 * starts it anew. Resolves when the control plane works again. One that writes a log already is left as it is.
 */
export async function switchAuditOn(controlPlane: Docker.Container): Promise<void> {
  const text = await read(controlPlane);
  if (pathIn(text) !== undefined) return;
  // Written beside and moved: the kubelet must not read half a manifest.
  await run(
    controlPlane,
    `mkdir -p ${FOLDER} ${LOGS} && ${writing(`${FOLDER}/audit-policy.yaml`, AUDIT_POLICY)} && ${writing(`${FOLDER}/kube-apiserver.yaml`, withAudit(text))} && mv ${FOLDER}/kube-apiserver.yaml ${MANIFEST} && ${UNTIL_IT_WRITES}`,
  );
  // The log is on even if this times out, as it does when the learner has broken one of the two.
  await execute(controlPlane, ['timeout', String(LEASE_PATIENCE_SECONDS), 'sh', '-c', UNTIL_LEASES_ARE_RENEWED]);
}

export function withAudit(manifest: string): string {
  const pod = parse(manifest) as StaticPod;
  const [server] = pod.spec.containers;
  server.command.push(
    `--audit-policy-file=${FOLDER}/audit-policy.yaml`,
    `--audit-log-path=${LOGS}/audit.log`,
    '--audit-log-maxsize=20',
    '--audit-log-maxbackup=1',
  );
  server.volumeMounts = [
    ...(server.volumeMounts ?? []),
    { name: 'orrery-audit-policy', mountPath: FOLDER, readOnly: true },
    { name: 'orrery-audit-log', mountPath: LOGS },
  ];
  pod.spec.volumes = [
    ...(pod.spec.volumes ?? []),
    { name: 'orrery-audit-policy', hostPath: { path: FOLDER, type: 'DirectoryOrCreate' } },
    { name: 'orrery-audit-log', hostPath: { path: LOGS, type: 'DirectoryOrCreate' } },
  ];
  return stringify(pod);
}

function pathIn(manifest: string): string | undefined {
  const path = /--audit-log-path=([\w./-]+)/.exec(manifest)?.[1];
  return path === '-' ? undefined : path;
}

const read = (controlPlane: Docker.Container): Promise<string> => run(controlPlane, `cat ${MANIFEST}`);
const writing = (file: string, text: string): string =>
  `echo ${Buffer.from(text).toString('base64')} | base64 -d > ${file}`;

async function run(container: Docker.Container, command: string): Promise<string> {
  const { code, output } = await execute(container, ['sh', '-c', command]);
  if (code !== 0) throw new OrreryError('no-audit', `The audit log could not be enabled: ${output.trim()}`);
  return output;
}
