// Pods that run another build than their image's tag stands for.
import { fullImageName } from '../../../base/k8s/image-name.ts';
import type { Container, ContainerStatus, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { namesRegistry } from '../../../shared/registry.ts';
import { containersOf, containerStatusesOf } from '../../objects/pods.ts';
import type { Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

interface Run {
  readonly pod: Stored<Pod>;
  readonly container: Container;
  readonly status: ContainerStatus;
  readonly image: string;
  readonly digest: string;
}

const CURE = 'Give each build a new tag, and put that in the manifest.';

export function reusedTagNote(pods: readonly Stored<Pod>[], context: Investigation): string | undefined {
  const runs = pods.flatMap(runsOf);
  const old = runs.find((run) => hasTagMoved(run, context));
  const mixed = mixedBuilds(runs);
  if (!old) return mixed && `${mixed} ${CURE}`;
  const isCached = namesRegistry(old.image) && old.container.imagePullPolicy === 'IfNotPresent';
  return [
    `${named(old.pod)} runs an older build of ${old.image}: the tag now stands for another image.`,
    isCached && 'With imagePullPolicy: IfNotPresent, a node uses its own copy, even for a new Pod.',
    mixed,
    CURE,
  ]
    .filter(Boolean)
    .join(' ');
}

/** The learner may have cured a Pod's fault already, in a build that the Pod does not run. */
export function withOlderBuild(finding: Finding | undefined, context: Investigation): Finding | undefined {
  if (finding?.because) return { ...finding, because: withOlderBuild(finding.because, context) };
  const pod = finding?.object?.kind === 'Pod' ? context.objects.get<Pod>(finding.object) : undefined;
  const note = pod && reusedTagNote([pod], context);
  return finding && note ? { ...finding, evidence: [...(finding.evidence ?? []), note] } : finding;
}

function runsOf(pod: Stored<Pod>): Run[] {
  return containersOf(pod.spec).flatMap((container) => {
    const { name, image = '' } = container;
    const status = containerStatusesOf(pod).find((one) => one.name === name);
    const digest = /sha256:\w+$/.exec(status?.imageID ?? '')?.[0];
    return status && digest && !image.includes('@') ? { pod, container, status, image, digest } : [];
  });
}

function hasTagMoved({ pod, status, image, digest }: Run, { cluster, lookUp }: Investigation): boolean | undefined {
  const containers = cluster.capability('containers');
  if (containers) {
    const container = { node: pod.spec?.nodeName ?? '', id: status.containerID ?? '' };
    return lookUp(`tag ${container.node} ${image} ${digest}`, () => containers.hasTagMoved(container, image));
  }
  // A look-up makes the whole diagnosis run a second time.
  if (!namesRegistry(image) && cluster.capability('diagnostics')?.hasOwnImage?.(image) === false) return false;
  const hasName = ({ name }: { name: string }): boolean => fullImageName(name) === fullImageName(image);
  const own = cluster.capability('ownImages');
  const current = namesRegistry(image)
    ? cluster.capability('registry')?.tags().find(hasName)?.digest
    : own && lookUp('own images', () => own.list())?.find(hasName)?.id;
  return current !== undefined && current !== digest;
}

function mixedBuilds(runs: readonly Run[]): string | undefined {
  const firsts = new Map<string, Run>();
  for (const run of runs) {
    // A pulled image is reported by its digest and a loaded one by its id, and those cannot be compared.
    const key = `${run.image} ${run.status.imageID.replace(run.digest, '')}`;
    const first = firsts.get(key) ?? run;
    firsts.set(key, first);
    if (first.digest !== run.digest)
      return `${named(first.pod)} and ${named(run.pod)} run different builds of ${run.image}, as their imageIDs show.`;
  }
  return undefined;
}
