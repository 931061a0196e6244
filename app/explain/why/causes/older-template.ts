import { followsTemplate } from '../../../base/k8s/pod-template.ts';
import type { Pod, StatefulSet, Stored } from '../../../contracts/k8s/index.ts';
import { containerStatusesOf, containersOf, isReady, podTemplateOf } from '../../objects/pods.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

/** A ReplicaSet only counts its Pods, and a StatefulSet's rolling update waits for a broken one. */
export function olderTemplate(pod: Stored<Pod>, context: Investigation, fault?: Finding): Finding | undefined {
  const [set, deployment] = context.owners(pod);
  const template = set && podTemplateOf(set)?.spec;
  if (!template || set.metadata.generation === 1 || fault?.component) return undefined;
  const { spec, status } = set as StatefulSet;
  const isHeld = !isReady(pod) || spec?.updateStrategy?.type === 'OnDelete';
  const isOlder = set.kind?.startsWith('Replica')
    ? deployment?.kind !== 'Deployment' && !followsTemplate(pod.spec, template)
    : isHeld && status?.updateRevision && pod.metadata.labels?.['controller-revision-hash'] !== status.updateRevision;
  if (!isOlder) return undefined;
  const summary = `${named(pod)} still has an older Pod template, and ${named(set)} does not replace it. Delete the old Pods to get new ones.`;
  // An image that the template no longer names needs no correction. Any other fault may be in the new template too.
  const unpulled = containerStatusesOf(pod).find(({ state }) => state?.waiting?.reason?.includes('Image'));
  const [old, fresh] = [pod.spec, template].map((one) => containersOf(one).find(({ name }) => name === unpulled?.name));
  if (old?.image === fresh?.image) return about(set, summary, { because: fault });
  return about(set, summary, { evidence: [`The Pod has image ${old?.image}, and the template ${fresh?.image}.`] });
}
