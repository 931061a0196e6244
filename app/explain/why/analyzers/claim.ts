import type { PersistentVolume, PersistentVolumeClaim, StorageClass, Stored } from '../../../contracts/k8s/index.ts';
import { eventTime } from '../../objects/object-index.ts';
import { claimsOf } from '../../objects/pods.ts';
import { controllerDown } from '../causes/components.ts';
import { operatorDown } from '../causes/operators.ts';
import { mismatches, overlookedVolume } from '../causes/volume-fit.ts';
import { about, firstFinding, resultOf, type Analyzer, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import { provisionerLimit } from '../../../base/k8s/provisioners.ts';
import { notSimulatedMessage } from '../../../shared/not-simulated-message.ts';

type Claim = Stored<PersistentVolumeClaim>;
const LONGEST_BACKOFF_MS = 300_000;

export const claimAnalyzer: Analyzer<PersistentVolumeClaim> = {
  kinds: ['PersistentVolumeClaim'],
  analyze(claim, context) {
    const phase = claim.status?.phase ?? 'Pending';
    if (phase === 'Bound') return undefined;
    return resultOf(unbound(claim, context), claim, `${named(claim)} is ${phase}: it is not bound to a volume.`);
  },
};

/** Undefined while the claim rightly waits for its first Pod. */
function unbound(claim: Claim, context: Investigation): Finding | undefined {
  const { storageClassName: className, volumeName } = claim.spec ?? {};
  const binderDown = controllerDown('persistentvolume-binder-controller', context);
  const volumes = context.objects.list('PersistentVolume');
  const binding = binderDown ?? context.inProgress(claim, 'A matching volume exists and is being bound.', volumes);
  if (volumeName)
    return (
      context.missing({ kind: 'PersistentVolume', name: volumeName }) ?? noMatchingVolume(claim, context) ?? binding
    );
  const classRef = { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', name: className ?? '' };
  const storageClass = context.objects.get<StorageClass>(classRef);
  if (!storageClass) {
    // Volumes created by hand can share a class name that has no StorageClass object.
    const isStatic =
      !className ||
      context.objects
        .list<PersistentVolume>('PersistentVolume')
        .some(({ spec }) => spec?.storageClassName === className);
    return (isStatic ? noMatchingVolume(claim, context) : context.missing(classRef)) ?? binding;
  }
  const waitsForPod = storageClass.volumeBindingMode === 'WaitForFirstConsumer';
  if (storageClass.provisioner === 'kubernetes.io/no-provisioner')
    return noMatchingVolume(claim, context) ?? (waitsForPod ? consumerProblem(claim, context) : binding);
  // No provisioner accepts a selector: such a claim is meant for an existing volume.
  const overlooked = claim.spec?.selector && overlookedVolume(claim, context);
  if (overlooked) return about(overlooked.volume, overlooked.summary, { commands: ['kubectl get pv,storageclass'] });
  // A provisioner that fails removes the selected node, so that the scheduler tries again.
  const hasBeenTried =
    claim.metadata.annotations?.['volume.kubernetes.io/selected-node'] ?? provisioningError(claim, context);
  if (waitsForPod && !hasBeenTried) return consumerProblem(claim, context);
  return binderDown ?? notProvisioned(claim, storageClass, context);
}

function consumerProblem(claim: Claim, context: Investigation): Finding | undefined {
  const { name, namespace } = claim.metadata;
  const pods = context.activePods(namespace).filter((pod) => claimsOf(pod).some((ref) => ref.name === name));
  return firstFinding(pods, (pod) =>
    pod.spec?.nodeName
      ? about(pod, `${named(pod)} sets nodeName and bypasses the scheduler, which a WaitForFirstConsumer claim needs.`)
      : context.diagnose(pod),
  );
}

function provisioningError(claim: Claim, context: Investigation): string | undefined {
  return context.warning(claim, /^ProvisioningFailed$/, /^(?!storageclass.*not found)/);
}

function notProvisioned(claim: Claim, storageClass: Stored<StorageClass>, context: Investigation): Finding {
  const { provisioner } = storageClass;
  const error = provisioningError(claim, context);
  const event = error && context.events(claim).find(({ message }) => message === error);
  if (event) {
    const failure = about(claim, `The provisioner ${provisioner} could not create the volume.`, { evidence: [error] });
    const timing = { at: eventTime(event), longestWaitMs: LONGEST_BACKOFF_MS };
    const past = context.ifOutdated({ ...failure, ...timing }, storageClass);
    return past ?? about(claim, `The provisioner ${provisioner} cannot create the volume: ${error}`);
  }
  const hasStarted = context.events(claim).some(({ reason }) => reason === 'Provisioning');
  if (hasStarted) return context.inProgress(claim, `The provisioner ${provisioner} is creating the volume.`);
  const limit = context.cluster.provider === 'sim' && provisionerLimit(provisioner);
  if (limit) return about(storageClass, `In ${named(storageClass)}, ${notSimulatedMessage(limit)}`, { isLimit: true });
  const isNew = [claim, storageClass].some(({ metadata }) => context.ageMs(metadata.creationTimestamp) < 20_000);
  const isDriver = context.objects.get({ kind: 'CSIDriver', name: provisioner });
  return about(
    storageClass,
    `The provisioner ${provisioner} of ${named(storageClass)} has not reacted to the claim. Is it installed and running?`,
    {
      because: isDriver && operatorDown('storage.k8s.io', 'volumeattachments/status', context),
      state: isNew ? 'waiting' : undefined,
    },
  );
}

function noMatchingVolume(claim: Claim, context: Investigation): Finding | undefined {
  const { volumeName, storageClassName } = claim.spec ?? {};
  const [closest] = context.objects
    .list<PersistentVolume>('PersistentVolume')
    .filter(({ metadata, spec }) =>
      volumeName
        ? metadata.name === volumeName
        : !spec?.claimRef || (spec.storageClassName ?? '') === (storageClassName ?? ''),
    )
    .map((volume) => ({ volume, reasons: mismatches(claim, volume) }))
    .sort((a, b) => a.reasons.length - b.reasons.length);
  const commands = ['kubectl get pv,storageclass'];
  if (!closest) {
    const provisioning = storageClassName
      ? `StorageClass ${storageClassName} creates none`
      : 'the claim has no StorageClass that could create one';
    return about(claim, `No PersistentVolume is available, and ${provisioning}.`, { commands });
  }
  const { volume, reasons } = closest;
  return reasons.length > 0
    ? about(volume, `${named(volume)} does not fit the claim: ${reasons.join('; ')}.`, { commands })
    : undefined;
}
