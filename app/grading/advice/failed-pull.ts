import type { Deployment, Pod } from '../../contracts/k8s/index.ts';
import { isPodOf } from '../checks/deployments.ts';
import type { ListKind } from './missing-object.ts';
import type { Subject } from './subjects.ts';

export interface ImageUse {
  readonly image: string;
  /** Markdown. Undefined unless pulling the image has failed. */
  readonly failure?: string | undefined;
}

const PULL_FAILURES = ['ErrImagePull', 'ImagePullBackOff', 'InvalidImageName'];

/** The images of a Pod, or of a Deployment and its Pods. */
export async function imagesOf({ kind, namespace, name }: Subject, list: ListKind): Promise<ImageUse[]> {
  if (!namespace || !name || (kind !== 'Pod' && kind !== 'Deployment')) return [];
  const found = (await list(kind)).find(({ metadata }) => metadata.namespace === namespace && metadata.name === name);
  if (!found) return [];
  if (kind === 'Pod') return imagesOfPod(found as Pod);
  const template = (found as Deployment).spec?.template?.spec;
  const wanted = [...(template?.initContainers ?? []), ...(template?.containers ?? [])].map(({ image = '' }) => image);
  const pods = (await list('Pod')).filter((pod) => isPodOf(pod, namespace, name)) as Pod[];
  return [...wanted.map((image) => ({ image })), ...pods.flatMap((pod) => imagesOfPod(pod, wanted))];
}

/** @param wanted the template's images: a Pod with another one is being replaced, so its failure is already corrected */
function imagesOfPod({ metadata, spec, status }: Pod, wanted?: readonly string[]): ImageUse[] {
  const statuses = [
    status?.initContainerStatuses,
    status?.containerStatuses,
    status?.ephemeralContainerStatuses,
  ].flat();
  const useOf = ({ name, image = '' }: { name: string; image?: string }, remedy: string): ImageUse => {
    const reason = statuses.find((one) => one?.name === name)?.state?.waiting?.reason ?? '';
    const failure = PULL_FAILURES.includes(reason) ? `The image \`${image}\` cannot be pulled. ${remedy}` : undefined;
    return { image, failure };
  };
  const describe = `\`kubectl describe pod ${metadata?.name} -n ${metadata?.namespace}\` shows why, under \`Events\`.`;
  return [
    ...[...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
      .filter(({ image = '' }) => wanted?.includes(image) ?? true)
      .map((container) => useOf(container, describe)),
    // Earlier ones cannot be removed, so only the latest attempt counts.
    ...(spec?.ephemeralContainers ?? [])
      .slice(-1)
      .map((container) =>
        useOf(container, 'Check its name and tag. An ephemeral container cannot be changed, so add another one.'),
      ),
  ];
}
