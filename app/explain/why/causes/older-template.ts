import { isDeepStrictEqual } from 'node:util';
import { followsTemplate } from '../../../base/k8s/pod-template.ts';
import type { Container, Pod, PodSpec, StatefulSet, Stored } from '../../../contracts/k8s/index.ts';
import { containerStatusesOf, containersOf, isReady, podTemplateOf } from '../../objects/pods.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';
import { missingConfiguration } from './configuration.ts';

const DELETE = 'Delete the old Pods to get new ones.';

/** The fields that can keep a Pod from each stage. */
const PLACEMENT = [
  'nodeSelector',
  'affinity',
  'tolerations',
  'topologySpreadConstraints',
  'schedulerName',
  'resources',
  'volumes',
];
const PULL = ['imagePullSecrets', 'imagePullPolicy'];
const PROGRAM = [
  'image',
  'command',
  'args',
  'env',
  'envFrom',
  'securityContext',
  'volumes',
  'volumeMounts',
  'lifecycle',
];
const RUN = [...PROGRAM, 'resources', 'startupProbe', 'livenessProbe', 'readinessProbe', 'serviceAccountName'];
/** Admission and controllers add to these in a Pod. */
const EXTENDED = ['tolerations', 'volumes', 'volumeMounts', 'resources', 'imagePullSecrets', 'serviceAccountName'];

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
  const summary = `${named(pod)} still has an older Pod template, and ${named(set)} does not replace it.`;
  if (!fault) return about(set, summary);
  // An image that the template no longer names needs no correction. Any other fault may be in the new template too.
  const images = replacedImage(pod, template);
  if (images)
    return about(set, `${summary} ${DELETE}`, {
      evidence: [`The Pod has image ${images.old}, and the template ${images.fresh}.`],
    });
  const stage = pod.spec?.nodeName ? (unpulledOf(pod) ? PULL : RUN) : PLACEMENT;
  return about(set, [summary, ...adviceFor(pod, template, stage, context)].join(' '), { because: fault });
}

const unpulledOf = (pod: Stored<Pod>): string | undefined =>
  containerStatusesOf(pod).find(({ state }) => state?.waiting?.reason?.includes('Image'))?.name;

/** The image that a Pod cannot pull, if the template names another by now. */
export function replacedImage(
  pod: Stored<Pod>,
  template: PodSpec,
): Record<'old' | 'fresh', string | undefined> | undefined {
  const unpulled = unpulledOf(pod);
  const [old, fresh] = [pod.spec, template].map(
    (one) => containersOf(one).find(({ name }) => name === unpulled)?.image,
  );
  return old === fresh ? undefined : { old, fresh };
}

/** Deleting a Pod can cost its data, so it is advised only where the template has changed what the fault depends on. */
function adviceFor(pod: Stored<Pod>, template: PodSpec, fields: readonly string[], context: Investigation): string[] {
  if (missingConfiguration({ ...pod, spec: template }, context)) return [];
  if (fields === RUN && pod.status?.phase === 'Pending' && missingConfiguration(pod, context)) return [DELETE];
  const isWorking = ({ name }: Container): boolean =>
    containerStatusesOf(pod).some((one) => one.name === name && one.ready && one.restartCount === 0);
  const containers = containersOf(pod.spec).filter((one) => !isWorking(one));
  const freshOf = ({ name }: Container): Container | undefined =>
    containersOf(template).find((one) => one.name === name);
  const changed = fields.filter(
    (field) => differs(field, pod.spec, template) || containers.some((one) => differs(field, one, freshOf(one))),
  );
  if (changed.length === 0) return [];
  return [`The template changes ${listed(changed)}. If that corrects the fault, delete the old Pods to get new ones.`];
}

function differs(field: string, old: object | undefined, fresh: object | undefined): boolean {
  const [was, is] = [old, fresh].map((one): unknown => (one as Record<string, unknown> | undefined)?.[field]);
  return EXTENDED.includes(field) ? !isWithin(is, was) : !isDeepStrictEqual(was, is);
}

function isWithin(part: unknown, whole: unknown): boolean {
  if (Array.isArray(part))
    return part.every((item) => Array.isArray(whole) && whole.some((one) => isWithin(item, one)));
  if (typeof part !== 'object' || part === null) return part === undefined || part === whole;
  return Object.entries(part).every(([key, value]) =>
    isWithin(value, (whole as Record<string, unknown> | undefined)?.[key]),
  );
}
