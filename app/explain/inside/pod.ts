import { amountOf } from '../../base/k8s/amount.ts';
import type { ContainerInside, PodInside, RunningContainer, VolumeInside } from '../../contracts/explain/inside.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { ifReadable } from '../../contracts/inspection/node-facts.ts';
import type { Container, Pod, PodSpec, Volume } from '../../contracts/k8s/index.ts';
import type { Explanations } from '../explanations.ts';
import { poweredOffNodes } from '../traffic/entry.ts';
import { clusterTime } from '../why/why.ts';
import { isTokenVolume } from './settings/references.ts';
import { usesSecrets } from './settings/secrets.ts';
import { settingsOf } from './settings/settings.ts';

const MAX_FILES = 6;
/** A ServiceAccount's, which nearly every Pod has. */
const TOKEN = /eyJ[\w-]+\.[\w.-]+/g;

/** A Pod's spec and status, joined with what its node knows. Nothing is run in the Pod. */
export async function podInside({ cluster, why }: Explanations, ref: ObjectRef): Promise<PodInside | undefined> {
  const context = await why.investigation();
  const pod = context.objects.get<Pod>({ ...ref, kind: 'Pod' });
  if (!pod?.spec) return undefined;
  const { spec, status, metadata } = pod;
  const diagnostics = cluster.capability('diagnostics');
  // The node knows a static Pod by another UID than its mirror has.
  const uid = metadata.annotations?.['kubernetes.io/config.mirror'] ?? metadata.uid;
  const running = diagnostics?.runningContainers(spec.nodeName ?? '', uid) ?? [];
  // A real node would be read in vain: its kubelet's state is not among the facts.
  const node = diagnostics && ifReadable(await cluster.capability('nodeFacts')?.pods(spec.nodeName ?? ''));
  const worker = ifReadable(node?.workers)?.find((one) => one.pod === `${metadata.namespace}/${metadata.name}`);
  const containers: Container[] = [
    ...(spec.initContainers ?? []),
    ...spec.containers,
    ...(spec.ephemeralContainers ?? []),
  ];
  const statuses = [
    status?.initContainerStatuses,
    status?.containerStatuses,
    status?.ephemeralContainerStatuses,
  ].flat();

  function containerInside(container: Container): ContainerInside {
    const { name, image = '', resources, lifecycle } = container;
    const inputs = diagnostics?.containerInputs(spec.nodeName ?? '', uid, name);
    const { cpu, memory } = resources?.limits ?? {};
    const reported = statuses.find((one) => one?.name === name);
    const live = running.find((one) => one.name === name);
    return {
      name,
      image,
      cpuLimit: amountOf(cpu) || undefined,
      memoryLimit: amountOf(memory) || undefined,
      settings: settingsOf(pod!, container, context.objects, inputs),
      hasPreStop: Boolean(lifecycle?.preStop),
      exitCode: reported?.state?.terminated?.exitCode,
      lastEnd: reported?.lastState?.terminated?.reason,
      running: live && {
        name,
        cpus: live.cpus,
        memoryBytes: live.memoryBytes,
        processes: live.processes.map((one) => ({ ...one, command: shownCommand(one.command, spec) })),
      },
      kubelet: worker?.containers.find((one) => one.name === name),
    };
  }

  const sockets = running.length > 0 && status?.podIP && !spec.hostNetwork ? diagnostics?.listeners(status.podIP) : [];
  return {
    at: clusterTime(cluster),
    isNodeOff: spec.nodeName !== undefined && poweredOffNodes(context).has(spec.nodeName),
    usesHostNetwork: spec.hostNetwork ?? false,
    listeningPorts: [...new Set(sockets?.map(({ port }) => port))],
    graceSeconds: metadata.deletionGracePeriodSeconds ?? spec.terminationGracePeriodSeconds ?? 30,
    containers: containers.map(containerInside),
    volumes: (spec.volumes ?? []).map((volume) => volumeInside(volume, containers, running)),
  };
}

/** A program can put a Secret's value into an argument in any encoding, so searching for the value would not do. */
function shownCommand(command: string, spec: PodSpec): string {
  return usesSecrets(spec) ? command.replace(/:?\s.*/s, ' …') : command.replaceAll(TOKEN, '…');
}

function volumeInside(
  volume: Volume,
  containers: readonly Container[],
  running: readonly RunningContainer[],
): VolumeInside {
  const { name, ...source } = volume;
  const mounts = containers.flatMap(({ name: container, volumeMounts = [] }) =>
    volumeMounts
      .filter((mount) => mount.name === name)
      .map(({ mountPath, readOnly = false }) => ({ container, path: mountPath, isReadOnly: readOnly })),
  );
  const files = mounts
    .map(({ container, path }) => running.find((one) => one.name === container)?.files[path])
    .find(Boolean);
  return {
    name,
    type: source.hostPath ? `hostPath ${source.hostPath.path}` : (Object.keys(source)[0] ?? 'emptyDir'),
    mounts,
    files: files?.slice(0, MAX_FILES),
    fileCount: files?.length ?? 0,
    isToken: isTokenVolume(volume),
  };
}
