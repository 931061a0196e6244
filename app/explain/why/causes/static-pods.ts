// A static Pod needs its node's kubelet, a container runtime, and one manifest that the kubelet can read.
import { posix } from 'node:path';
import { MANIFESTS } from '../../../contracts/inspection/node-facts.ts';
import type { Pod } from '../../../contracts/k8s/index.ts';
import { compareStaticPod, type StaticPodComparison } from '../../../shared/inside-node/compare/static-pod.ts';
import type { Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { unitDown } from './units.ts';

/** @param pod `namespace/name` */
export function staticPodOn(
  node: string,
  pod: string,
  context: Investigation,
): Partial<StaticPodComparison & { folder: string }> {
  const facts = context.onNode('pods', node);
  return facts ? { ...compareStaticPod(pod, node, facts), folder: facts.manifestFolder } : {};
}

/** Why nothing starts the static Pod of a component, or starts it from the wrong file. */
export function notLaunched(name: string, node: string, context: Investigation): Finding | undefined {
  const pod = `kube-system/${name}-${node}`;
  const { difference, manifest, folder = '' } = staticPodOn(node, pod, context);
  if (difference === 'switched-off') return undefined;
  const because = unitDown('kubelet', node, context) ?? unitDown('container-runtime', node, context);
  const summary = `${name} is a static Pod, which only the kubelet and the container runtime on ${node} can start.`;
  if (because) return { summary, because };
  const shell = `lab shell ${node}`;
  if (difference === 'rejected')
    return {
      summary: `The kubelet on ${node} rejects the manifest of ${name}: ${manifest?.error}`,
      commands: [shell, 'journalctl -u kubelet -n 20'],
    };
  if (difference !== 'no-manifest') return shadowedManifest(pod, node, context);
  if (posix.resolve('/', folder) !== MANIFESTS)
    return {
      summary: `The staticPodPath of the kubelet on ${node} is ${folder}, which has no manifest of ${name}. kubeadm writes that into ${MANIFESTS}. A change to the setting takes effect when the kubelet restarts.`,
      commands: [shell, 'grep staticPodPath /var/lib/kubelet/config.yaml'],
    };
  return {
    summary: `No manifest on ${node} defines the static Pod ${name}. Check ${posix.join(folder, name)}.yaml.`,
    commands: [shell, `ls ${folder}`],
  };
}

/** The kubelet reads every file in its folder, and runs one Pod of each name. */
export function shadowedManifest(pod: string, node: string, context: Investigation): Finding | undefined {
  const { manifest, copy, rival, folder = '' } = staticPodOn(node, pod, context);
  if (!manifest || !(copy ?? rival)) return undefined;
  const state = copy
    ? `The kubelet on ${node} runs this Pod from ${posix.join(folder, copy.name)}, so ${manifest.name} has no effect.`
    : `On ${node}, ${posix.join(folder, manifest.name)} and ${rival?.name} define this Pod differently, and only one of them runs.`;
  return {
    summary: `${state} The kubelet reads every file in that folder, so keep only one for each Pod there.`,
    evidence: [manifest.error],
    commands: [`lab shell ${node}`, `ls ${folder}`],
  };
}

/** Where to change a static Pod. Undefined for any other Pod. */
export function mirrorNote({ metadata, spec }: Pod, context?: Investigation): string | undefined {
  const node = spec?.nodeName;
  if (!node || !metadata?.annotations?.['kubernetes.io/config.mirror']) return undefined;
  const { manifest, folder = '' } = context ? staticPodOn(node, `${metadata.namespace}/${metadata.name}`, context) : {};
  const file = manifest ? posix.join(folder, manifest.name) : `its file, usually in ${MANIFESTS},`;
  return `Pod ${metadata.name} only mirrors a static Pod, so no change through kubectl has an effect. Edit ${file} on node ${node}.`;
}
