// What Flux adds to the diagnosis of an object that it applied.
import type { DiagnosisNote } from '../../../contracts/explain/diagnosis.ts';
import type { KubeObject, Stored } from '../../../contracts/k8s/index.ts';
import { faultOnly, rootOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { limit, warning } from '../note.ts';
import { named, plainText } from '../words.ts';
import { deliveryProblem } from './delivery.ts';
import { applierOf, awaitsHealth, commitOf, isOfFlux, sourceRefOf, type FluxObject } from './objects.ts';
import { unfetchedNote } from './repositories.ts';

interface Origin {
  /** The object itself, or the owner of it that is in Git. */
  readonly applied: KubeObject;
  readonly kustomization: FluxObject;
}

function originOf(object: KubeObject | undefined, context: Investigation): Origin | undefined {
  for (const applied of object ? [object, ...context.owners(object)] : []) {
    const ref = applierOf(applied);
    const kustomization = ref && context.objects.get(ref);
    if (kustomization) return { applied, kustomization };
  }
  return undefined;
}

/** Where the manifest of a failing object comes from. It does not claim that this commit brought the fault. */
export function gitOrigin(chain: readonly Finding[], context: Investigation): string | undefined {
  if (chain[0]?.object?.kind === 'Kustomization' || chain.at(-1)?.component) return undefined;
  const origin = chain.map(({ object }) => originOf(object && context.objects.get(object), context)).findLast(Boolean);
  if (!origin) return undefined;
  const { applied, kustomization } = origin;
  const { status } = kustomization;
  const revision = awaitsHealth(kustomization) ? status?.lastAttemptedRevision : status?.lastAppliedRevision;
  const stuck = faultOnly(deliveryProblem(kustomization, context));
  const outlook = stuck ? `, and cannot deliver a fix: ${stuck.summary}` : '.';
  return revision && `Flux applied ${named(applied)} from ${commitOf(revision)}${outlook}`;
}

/** About a healthy object that may not be what Git says. */
export function deliveryNotes(object: Stored<KubeObject>, context: Investigation): DiagnosisNote[] {
  const applier = originOf(object, context)?.kustomization;
  const stuck = applier && faultOnly(deliveryProblem(applier, context));
  if (stuck) {
    const reasons = [...new Set([stuck, rootOf(stuck)])].map(({ summary }) => plainText(summary));
    return warning(
      applier,
      `Flux cannot deliver commits to it, so it may be behind Git. ${reasons.join(' ')}`,
      'may be behind Git',
    );
  }
  const carrier = isOfFlux(object) ? object : applier;
  if (!carrier) return [];
  const sourceRef = sourceRefOf(carrier);
  const source = sourceRef ? context.objects.get(sourceRef) : carrier;
  return [
    ...(source ? warning(source, unfetchedNote(source, context), 'behind Git') : []),
    ...limit(buildWarning(carrier, context)),
  ];
}

function buildWarning(kustomization: FluxObject, context: Investigation): string | undefined {
  const prefix = `Revision ${kustomization.status?.lastAppliedRevision}: `;
  const said = context
    .events(kustomization)
    .find(({ reason, message }) => reason === 'NotSimulated' && message?.startsWith(prefix))?.message;
  return said?.slice(prefix.length);
}
