import { conditionOf } from '../../objects/conditions.ts';
import { causeInMessage } from '../causes/message-causes.ts';
import { rivalWriters } from '../causes/rival-writers.ts';
import { about, asNote, faultOnly, firstFinding, resultOf, type Analyzer, type Finding } from '../finding.ts';
import { deliveryProblem } from '../flux/delivery.ts';
import { awaitsHealth, commitOf, FLUX_KINDS, inventoryOf, isOfFlux, type FluxObject } from '../flux/objects.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

export const fluxAnalyzer: Analyzer = {
  kinds: FLUX_KINDS,
  analyze(object, context) {
    if (!isOfFlux(object)) return undefined;
    const problem = deliveryProblem(object, context);
    if (problem?.isNote) return asNote(problem, conditionOf(object, 'Ready')?.status === 'False');
    return problem ?? overwritten(object, context) ?? unfinished(object, context);
  },
};

function overwritten(object: FluxObject, context: Investigation): Finding | undefined {
  const applied = inventoryOf(object).flatMap((ref) => context.objects.get(ref) ?? []);
  return firstFinding(applied, (one) =>
    resultOf(rivalWriters(one, context), object, `${named(object)} applies ${named(one)} again and again.`),
  );
}

function unfinished(object: FluxObject, context: Investigation): Finding | undefined {
  const { status, message = '' } = conditionOf(object, 'Ready') ?? {};
  if (status === 'True') return undefined;
  const name = named(object);
  const commit = commitOf(object.status?.lastAttemptedRevision);
  const unhealthy = awaitsHealth(object)
    ? (causeInMessage(object, message, context) ??
      firstFinding([...(object.spec?.healthChecks ?? []), ...inventoryOf(object)], (ref) =>
        faultOnly(context.follow(ref)),
      ))
    : undefined;
  if (unhealthy && !unhealthy.isNote)
    return resultOf(unhealthy, object, `${name} applied ${commit}, and the result is not healthy.`);
  return status === 'False'
    ? about(object, `${name} fails at ${commit}: ${message}`)
    : context.inProgress(object, `Flux is reconciling ${name}.`);
}
