// Helm works in order: pre hooks by weight, the ordinary objects, the wait for them, and then post hooks.
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { KubeObject, Secret, Stored } from '../../../contracts/k8s/index.ts';
import { namespaceFlag } from '../../../shared/kubectl.ts';
import {
  isInManifest,
  releaseIn,
  releaseSecrets,
  type HelmHook,
  type HelmRelease,
} from '../../objects/helm-release.ts';
import { firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';

/** From a Pod to its Deployment or CronJob. */
const OWNER_STEPS = 2;

interface Hook extends HelmHook {
  /** `pre-install` */
  readonly event: string;
}

const described = ({ event, kind, name }: Hook): string => `the ${event} hook ${kind} ${name}`;
const isPost = ({ event }: Hook): boolean => event.startsWith('post-');
const hasStarted = ({ last_run }: Hook): boolean => Boolean(last_run?.phase);

/** The hooks of an install or upgrade that has not succeeded, without those that have. */
function openHooks({ version, info, hooks }: HelmRelease): Hook[] {
  if (!['failed', 'pending-install', 'pending-upgrade'].includes(info.status)) return [];
  const operation = version === 1 ? '-install' : '-upgrade';
  return hooks.flatMap((hook) => {
    const event = hook.events.find((one) => one.endsWith(operation));
    return event && hook.last_run?.phase !== 'Succeeded' ? { ...hook, event } : [];
  });
}

/** Those of the release that the object or an owner of it belongs to, the newest first. */
export function revisionsOf(object: KubeObject, context: Investigation, steps = OWNER_STEPS): Stored<Secret>[] {
  const { annotations = {}, namespace, ownerReferences = [] } = object.metadata;
  const name = annotations['meta.helm.sh/release-name'];
  const home = annotations['meta.helm.sh/release-namespace'];
  if (name && home) return releaseSecrets(context.objects, home).get(name) ?? [];
  const owner = steps > 0 && ownerReferences[0] && context.objects.get({ ...ownerReferences[0], namespace });
  return owner ? revisionsOf(owner, context, steps - 1) : [];
}

/** Why an object is missing although a chart contains it. */
export function notYetInstalled(ref: ObjectRef, context: Investigation): Finding | undefined {
  if (!ref.namespace) return undefined;
  return firstFinding(releaseSecrets(context.objects, ref.namespace), ([name, [newest]]) => {
    const release = releaseIn(newest);
    const reason = release && reasonToHoldBack(ref, release);
    if (!reason) return undefined;
    return {
      summary: `${ref.kind} ${ref.name} is in the chart of release ${name}, but Helm creates it ${reason}`,
      object: ref,
      commands: [`helm get hooks ${name}${namespaceFlag(ref.namespace)}`],
    };
  });
}

function reasonToHoldBack(ref: ObjectRef, release: HelmRelease): string | undefined {
  const hooks = openHooks(release);
  const current = hooks.find(hasStarted);
  const own = hooks.find((hook) => hook.kind === ref.kind && hook.name === ref.name && !hasStarted(hook));
  if (current && (own || (!isPost(current) && isInManifest(release, ref))))
    return `only after ${described(current)} has succeeded. What that hook needs must be a ${current.event} hook with a lower helm.sh/hook-weight, or else the hook must run later.`;
  if (!own || !isPost(own)) return undefined;
  return `as a ${own.event} hook: with --wait, only once the release's Pods are ready. If they need it, remove its helm.sh/hook annotation.`;
}

/** Adds a hook that a container may be waiting for, where its program gives no other reason for not being ready. */
export function withWaitingHook(
  finding: Finding | undefined,
  pod: KubeObject,
  context: Investigation,
): Finding | undefined {
  if (!finding || finding.because) return finding;
  const release = releaseIn(revisionsOf(pod, context)[0]);
  const hooks = release ? openHooks(release) : [];
  const hook = hooks.find((one) => isPost(one) && ['Job', 'Pod'].includes(one.kind));
  if (!hook || hooks.some(hasStarted)) return finding;
  const note = `Helm has not run ${described(hook)}, which with --wait comes after this Pod is ready. If the Pod needs that hook's work, each waits for the other: make it an ordinary ${hook.kind}, or leave out --wait.`;
  return { ...finding, summary: `${finding.summary.replace(/\.?$/, '.')} ${note}` };
}

/** An object can be healthy because the change that was meant for it never arrived, or was taken back. */
export function failedReleaseNote(object: KubeObject, context: Investigation): string | undefined {
  const [newest, previous] = revisionsOf(object, context).slice(0, 2).map(releaseIn);
  const isRollback = newest?.info.status === 'deployed' && newest.info.description.startsWith('Rollback to');
  const attempt = isRollback ? previous : newest;
  if (attempt?.info.status !== 'failed') return undefined;
  const outcome = isRollback ? 'failed and was rolled back' : 'failed';
  return `Revision ${attempt.version} of its Helm release ${outcome}, and "helm history" says why.`;
}
