import { isSystemNamespace } from '../../namespaces.ts';
import { sum } from '../../diagram/geometry.ts';
import { groupBy } from '../../diagram/group-by.ts';
import type { DrawnPod } from '../../diagram/workloads.ts';

/** `registry.k8s.io/pause:3.10@sha256:…` as `pause:3.10`. */
function shortImage(image: string): string {
  const name = image.split('@')[0]!.replace(/^docker\.io\/(library\/)?/, '');
  // The dots tell an image in a registry from its namesake on the learner's computer.
  return name.replace(/^.*\//, '…/');
}

export interface PodNotes {
  /** What tells it from its siblings. It comes before what an overlay says. */
  readonly first: readonly string[];
  readonly namespace: readonly string[];
  /** Shown when there is nothing else to say. */
  readonly usual: readonly string[];
}

/** By Pod id, what tells Pods apart beside their names. Each note is a list of wordings. */
export function podNotes(pods: readonly DrawnPod[]): Map<string, PodNotes> {
  const namespaces = new Set(pods.map(({ namespace }) => namespace).filter((name) => !isSystemNamespace(name)));
  const byName = groupBy(pods, ({ name }) => name);
  const images = new Map(
    [...groupBy(pods, ({ workload }) => workload)].map(([key, own]) => [key, new Set(own.map(({ image }) => image))]),
  );
  const notesOf = ({ namespace, image = '', containers, isStatic, name, workload }: DrawnPod): PodNotes => {
    if (isSystemNamespace(namespace)) return { first: [], namespace: [], usual: [] };
    const restarts = sum(containers.map((container) => container.restarts));
    const ofImage = image
      ? [shortImage(image), shortImage(image).replace('…/', ''), shortImage(image).split(':').at(-1)!]
      : [];
    const isMixed = images.get(workload)!.size > 1;
    // A narrow seat drops the tag before it breaks the line.
    const withOrWithoutTag = ofImage.slice(0, 1).flatMap((whole) => [whole, whole.replace(/:[^:]*$/, '')]);
    const plain = isStatic ? ['static Pod'] : isMixed || namespaces.size > 1 ? [] : withOrWithoutTag;
    return {
      first: isMixed ? ofImage : [],
      // A namesake has its namespace beside its name already.
      namespace: namespaces.size > 1 && byName.get(name)!.length === 1 ? [`in ${namespace}`] : [],
      usual: restarts > 0 ? [`${restarts} ${restarts === 1 ? 'restart' : 'restarts'}`] : plain,
    };
  };
  return new Map(pods.map((pod) => [pod.id, notesOf(pod)]));
}
