// A static Pod that a node needs, against its manifests and its container.
import { ifReadable } from '../../../contracts/inspection/node-facts.ts';
import type { ManifestFile, NodeContainer, NodePods } from '../../../contracts/inspection/node-facts.ts';
import { lastPart } from '../words.ts';
import type { Verdict } from './verdict.ts';

export const ORDINARY_WAITS = ['ContainerCreating', 'PodInitializing'];

export interface StaticPodComparison {
  readonly verdict: Verdict;
  readonly difference?:
    'switched-off' | 'no-manifest' | 'rejected' | 'shadowed' | 'duplicated' | 'not-running' | 'outdated';
  /** The file that should decide, and a copy that does so instead. */
  readonly manifest?: ManifestFile | undefined;
  readonly copy?: ManifestFile | undefined;
  /** With `duplicated`: a different file for the same Pod, which may take over when the kubelet restarts. */
  readonly rival?: ManifestFile | undefined;
  readonly container?: NodeContainer | undefined;
}

export const canStartPods = ({ kubelet, servesCri }: NodePods): boolean => kubelet === 'running' && servesCri;

/** @param pod `kube-system/etcd-control-plane` */
export function compareStaticPod(pod: string, node: string, facts: NodePods): StaticPodComparison {
  const name = lastPart(pod).slice(0, -`-${node}`.length);
  const sandboxes = ifReadable(facts.sandboxes)?.filter((one) => one.pod === pod && one.isReady);
  const containers = sandboxes?.at(-1)?.containers ?? [];
  const container = containers.find(({ state }) => state === 'running');
  const files = facts.manifests
    .filter((file) => file.pod === pod || (file.error && file.name === `${name}.yaml`))
    .sort((a, b) => rankOf(a, name) - rankOf(b, name) || a.name.length - b.name.length);
  const manifest = files[0] ?? facts.manifests.find((file) => file.error && file.name.startsWith(name));
  const used = files.find((file) => file.pod && (file.isInUse ?? (container && isRunFrom(file, container))));
  const found = { manifest, container };

  if (facts.switchedOff?.includes(name)) return { ...found, verdict: 'differs', difference: 'switched-off' };
  if (!manifest) return { ...found, verdict: 'differs', difference: 'no-manifest' };
  if (!manifest.pod) return { ...found, copy: used, verdict: 'differs', difference: 'rejected' };
  if (used && used !== manifest) return { ...found, copy: used, verdict: 'differs', difference: 'shadowed' };
  if (!sandboxes) return { ...found, verdict: 'not-known' };
  if (container && isRunFrom(manifest, container)) {
    const rival = files.find((file) => !isSameManifest(file, manifest));
    return rival ? { ...found, rival, verdict: 'differs', difference: 'duplicated' } : { ...found, verdict: 'agrees' };
  }
  if (container) return { ...found, verdict: canStartPods(facts) ? 'on-its-way' : 'differs', difference: 'outdated' };
  const waiting = ifReadable(facts.workers)?.find((one) => one.pod === pod)?.containers[0]?.waiting;
  const hasFailed =
    containers.some(({ state }) => state === 'exited') || (waiting && !ORDINARY_WAITS.includes(waiting));
  const untilStarted = ifReadable(facts.workers) ? 'on-its-way' : 'not-known';
  return { ...found, verdict: hasFailed || !canStartPods(facts) ? 'differs' : untilStarted, difference: 'not-running' };
}

/** The original is named as kubeadm names it, or else at least as a manifest. */
const rankOf = ({ name: file }: ManifestFile, name: string): number =>
  file === `${name}.yaml` ? 0 : /\.(ya?ml|json)$/.test(file) ? 1 : 2;

const contentOf = ({ image, command, digest, isInUse }: ManifestFile): string =>
  JSON.stringify([image, command, digest, isInUse]);
const isSameManifest = (one: ManifestFile, other: ManifestFile): boolean => contentOf(one) === contentOf(other);

/** An image's own entry point comes before a manifest's arguments, and the kubelet fills in variables. */
function isRunFrom({ image = '', command = [] }: ManifestFile, { image: running, process }: NodeContainer): boolean {
  const words = process?.command.slice(-command.length) ?? command;
  const isSameCommand = command.every((word, index) => word === words[index] || word.includes('$('));
  return isSameCommand && (running === image || running === image.replace(/^docker\.io\/(library\/)?/, ''));
}
