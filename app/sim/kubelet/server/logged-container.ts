import type { ContainerStatus, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { newBadRequest } from '../../machinery/errors.ts';

const WAITING: Readonly<Record<string, string>> = {
  ErrImagePull: "image can't be pulled",
  ImagePullBackOff: 'trying and failing to pull image',
};

const statusOf = ({ status }: Stored<Pod>, name: string): ContainerStatus | undefined =>
  [
    ...(status?.containerStatuses ?? []),
    ...(status?.initContainerStatuses ?? []),
    ...(status?.ephemeralContainerStatuses ?? []),
  ].find((candidate) => candidate.name === name);

/**
 * The container whose log is meant, `containerd://…`, by what the Pod's status says: the runtime may have removed it meanwhile,
 * as it does with the one before the last that ended. models pkg/kubelet: validateContainerLogStatus
 */
export function loggedContainerId(pod: Stored<Pod>, name: string, previous: boolean): string | undefined {
  const known = statusOf(pod, name);
  const last = known?.lastState?.terminated?.containerID;
  if (previous) return last;
  return known?.state?.running ? known.containerID : known?.state?.terminated?.containerID || last;
}

/** As {@link loggedContainerId}. @throws the kubelet's reason when there is none */
export function loggedContainer(pod: Stored<Pod>, name: string, previous: boolean): string {
  const id = loggedContainerId(pod, name, previous);
  if (id) return id;
  const container = `container ${JSON.stringify(name)} in pod ${JSON.stringify(pod.metadata.name)}`;
  if (previous) throw newBadRequest(`previous terminated ${container} not found`);
  const { terminated, waiting } = statusOf(pod, name)?.state ?? {};
  if (terminated) throw newBadRequest(`${container} is terminated`);
  const reason = waiting?.reason ?? 'ContainerCreating';
  throw newBadRequest(`${container} is waiting to start: ${WAITING[reason] ?? reason}`);
}
