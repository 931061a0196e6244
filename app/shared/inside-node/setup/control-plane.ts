// The control plane as files: each component that the node needs, with its manifest beside its running container.
import { isUnreadable } from '../../../contracts/inspection/node-facts.ts';
import type { CertificateFacts, FileSettings, NodePods, NodeSetup } from '../../../contracts/inspection/node-facts.ts';
import { certificateDifference } from '../compare/certificate.ts';
import { compareStaticPod, type StaticPodComparison } from '../compare/static-pod.ts';
import { counted, differs, failed, good, lastPart, plain, quiet, UNKNOWN } from '../words.ts';
import { NOTHING, settingRows, validity, type SetupGroup, type SetupRow } from './row.ts';

const COMPONENT = /^(etcd|kube-apiserver|kube-scheduler|(kube|cloud)-controller-manager)\b/;

const tagOf = (image = ''): string => image.slice(image.lastIndexOf(':') + 1);

/** Undefined on a worker. */
export function controlPlaneGroup(node: string, setup: NodeSetup, pods: NodePods, now: number): SetupGroup | undefined {
  const present = pods.manifests.flatMap(({ name, pod }) => COMPONENT.exec(lastPart(pod ?? name))?.[1] ?? []);
  const names = [...new Set([...(pods.controlPlane ?? []), ...present])].sort();
  if (names.length === 0) return undefined;
  const rows = names.flatMap((name) =>
    componentRows(name, compareStaticPod(`kube-system/${name}-${node}`, node, pods)),
  );
  const running = rows.filter(({ verdict, parent }) => !parent && verdict === 'agrees').length;
  const certificate = setup.certificates.find(({ role }) => role === 'api-server');
  const tone = running === names.length ? good : differs;
  return {
    id: 'control-plane',
    head: {
      name: 'Control plane',
      disk: plain(counted(present.length, 'manifest')),
      effect: isUnreadable(pods.sandboxes) ? UNKNOWN : tone(`${running} of ${names.length} run as written`),
      about: 'Each component runs with the image and the flags that its manifest names.',
      isSummary: true,
    },
    rows: certificate ? [...rows, certificateRow(certificate, now)] : rows,
  };
}

function componentRows(name: string, comparison: StaticPodComparison): SetupRow[] {
  const { verdict, manifest, container } = comparison;
  const loaded = container?.process && flagsOf(container.process.command);
  const flags = manifest?.pod ? settingRows(name, flagsOf(manifest.command), loaded) : [];
  const disk = manifest?.pod ? plain(tagOf(manifest.image)) : failed(manifest ? 'not a valid Pod' : 'no manifest');
  return [{ name, disk, verdict, error: manifest?.error, ...wordsFor(name, comparison) }, ...flags];
}

function wordsFor(name: string, comparison: StaticPodComparison): Pick<SetupRow, 'effect' | 'problem'> {
  const { verdict, difference, manifest, copy, rival, container } = comparison;
  const tag = tagOf(container?.image);
  const left = container ? differs('still running') : failed('not running');
  if (!difference) return { effect: verdict === 'agrees' ? good(`running ${tag}`) : UNKNOWN };
  const file = manifest?.name;
  if (difference === 'switched-off') return { effect: failed('switched off'), problem: `${name} is switched off.` };
  if (difference === 'no-manifest')
    return { effect: left, problem: `The control plane needs ${name}, which has no manifest.` };
  if (difference === 'rejected') return { effect: left, problem: `The kubelet cannot read ${file} as a Pod.` };
  if (copy)
    return { effect: differs('runs from a copy'), problem: `The kubelet runs ${copy.name} instead of ${file}.` };
  if (rival)
    return { effect: differs('has two files'), problem: `${file} and ${rival.name} define ${name} differently.` };
  if (container) return { effect: differs(`old container, ${tag}`), problem: `${file} is newer than its container.` };
  if (verdict === 'on-its-way') return { effect: differs('starting'), problem: `The kubelet is starting ${name}.` };
  return { effect: left, problem: `${name} has a manifest, but does not run.` };
}

function flagsOf(command: readonly string[] = []): FileSettings {
  const flags = command.flatMap((word, index): [string, string][] => {
    const [, name, value] = /^(--[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const next = command[index + 1];
    return name ? [[name, value ?? (next === undefined || next.startsWith('-') ? 'true' : next)]] : [];
  });
  return Object.fromEntries(flags);
}

function certificateRow(certificate: CertificateFacts, now: number): SetupRow {
  const { path, notAfter, servedNotAfter } = certificate;
  const about = 'The API server presents this certificate to its clients.';
  const row = { name: lastPart(path), disk: validity(notAfter, now), about };
  const difference = certificateDifference(certificate, now);
  if (difference === 'expired')
    return { ...row, effect: NOTHING, problem: "The API server's certificate has expired." };
  if (isUnreadable(servedNotAfter)) return { ...row, effect: UNKNOWN, verdict: 'not-known' };
  if (!difference) return { ...row, effect: servedNotAfter === undefined ? NOTHING : plain('presented to clients') };
  const problem = 'The simulated API server keeps the old certificate until it restarts. A real one reloads this file.';
  return { ...row, effect: (difference === 'renewed' ? quiet : failed)('still the old one'), problem };
}
