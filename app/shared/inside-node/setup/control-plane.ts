// The control plane as files: each manifest's image and flags, beside those of its running container.
import { ifReadable, isUnreadable } from '../../../contracts/inspection/node-facts.ts';
import type { CertificateFacts, FileSettings, ManifestFile } from '../../../contracts/inspection/node-facts.ts';
import type { NodePods, NodeSetup } from '../../../contracts/inspection/node-facts.ts';
import { counted, differs, failed, good, lastPart, plain, UNKNOWN } from '../words.ts';
import { NOTHING, settingRows, validity, type SetupGroup, type SetupRow } from './row.ts';

const COMPONENT = /^(etcd|kube-apiserver|kube-scheduler|(kube|cloud)-controller-manager)\b/;

const tagOf = (image = ''): string => image.slice(image.lastIndexOf(':') + 1);

/** Undefined on a worker. */
export function controlPlaneGroup(setup: NodeSetup, pods: NodePods, now: number): SetupGroup | undefined {
  const manifests = pods.manifests.filter(({ name, pod }) => COMPONENT.test(lastPart(pod ?? name)));
  if (manifests.length === 0) return undefined;
  const rows = manifests.flatMap((manifest) => manifestRows(manifest, pods));
  const running = rows.filter(({ effect }) => effect.tone === 'good').length;
  const certificate = setup.certificates.find(({ role }) => role === 'api-server');
  const tone = running === manifests.length ? good : differs;
  return {
    id: 'control-plane',
    head: {
      name: 'Control plane',
      disk: plain(counted(manifests.length, 'manifest')),
      effect: isUnreadable(pods.sandboxes) ? UNKNOWN : tone(`${running} running as written`),
      about: 'Each component runs with the image and the flags that its manifest names.',
      isSummary: true,
    },
    rows: certificate ? [...rows, certificateRow(certificate, now)] : rows,
  };
}

function manifestRows(manifest: ManifestFile, { sandboxes }: NodePods): SetupRow[] {
  const name = manifest.name.replace(/\.yaml$/, '');
  if (!manifest.pod) {
    const problem = `The kubelet cannot read ${manifest.name} as a Pod.`;
    return [{ name, disk: failed('not a valid Pod'), effect: NOTHING, error: manifest.error, problem }];
  }
  const running = ifReadable(sandboxes)
    ?.flatMap(({ pod, containers }) => (pod === manifest.pod ? containers : []))
    .find(({ state }) => state === 'running');
  const flags = settingRows(name, flagsOf(manifest.command), running?.process && flagsOf(running.process.command));
  const disk = plain(tagOf(manifest.image));
  const rows = (rest: Pick<SetupRow, 'effect' | 'problem' | 'isUnderway'>): SetupRow[] => [
    { name, disk, ...rest },
    ...flags,
  ];
  if (isUnreadable(sandboxes)) return rows({ effect: UNKNOWN });
  if (!running) return rows({ effect: failed('not running'), problem: `${name} has a manifest, but does not run.` });
  const tag = tagOf(running.image);
  if (tag === disk.text && flags.every(({ effect }) => effect.tone !== 'differs'))
    return rows({ effect: good(`running ${tag}`) });
  const problem = `${manifest.name} has changed, and the kubelet has not yet replaced its container.`;
  return rows({ effect: differs(`old container, ${tag}`), problem, isUnderway: true });
}

function flagsOf(command: readonly string[] = []): FileSettings {
  const flags = command.flatMap((word, index): [string, string][] => {
    const [, name, value] = /^(--[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const next = command[index + 1];
    return name ? [[name, value ?? (next === undefined || next.startsWith('-') ? 'true' : next)]] : [];
  });
  return Object.fromEntries(flags);
}

function certificateRow({ path, notAfter, servedNotAfter }: CertificateFacts, now: number): SetupRow {
  const about = 'The API server presents this certificate to its clients.';
  const row = { name: lastPart(path), disk: validity(notAfter, now), about };
  if (notAfter <= now) return { ...row, effect: NOTHING, problem: "The API server's certificate has expired." };
  if (servedNotAfter === undefined) return { ...row, effect: NOTHING };
  if (isUnreadable(servedNotAfter)) return { ...row, effect: UNKNOWN };
  if (servedNotAfter === notAfter) return { ...row, effect: plain('presented to clients') };
  const problem = 'The simulated API server keeps the old certificate until it restarts. A real one reloads this file.';
  return { ...row, effect: differs('still the old one'), problem };
}
