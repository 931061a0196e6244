import { conditionOf } from '../../objects/conditions.ts';
import { causeInMessage } from '../causes/message-causes.ts';
import { about, resultOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';
import { fluxControllerDown } from './controllers.ts';
import { awaitsHealth, commitOf, sourceRefOf, type FluxObject } from './objects.ts';
import { missingFolder, missingRef, missingRepository } from './repositories.ts';

/** A new artifact starts a pass at once. */
const USUAL_LAG_MS = 60_000;

/** Why commits do not get through a GitRepository or a Kustomization. */
export function deliveryProblem(object: FluxObject, context: Investigation): Finding | undefined {
  const name = named(object);
  if (object.spec?.suspend)
    return about(object, `${name} is suspended, so Flux ignores it until spec.suspend is false.`, {
      caption: 'Flux ignores it',
      isNote: true,
    });
  const down = fluxControllerDown(object, context);
  if (down) return resultOf(down, object, `The controller for ${name} is not working, so its status is not updated.`);
  const ready = conditionOf(object, 'Ready');
  if (!ready)
    return resultOf(
      context.inProgress(object, 'It was created a moment ago.'),
      object,
      `No controller has reconciled ${name} yet.`,
    );
  const sourceRef = sourceRefOf(object);
  const ofSource = sourceRef && context.follow(sourceRef);
  if (ofSource) return resultOf(ofSource, object, `${name} gets no new commits from its source.`);
  const source = sourceRef && context.objects.get(sourceRef);
  if (ready.status === 'True') return source && behindSource(object, source, context);
  if (ready.status !== 'False' || awaitsHealth(object)) return undefined;
  const { reason = '', message = '' } = ready;
  const isOfCommit = ['BuildFailed', 'ReconciliationFailed'].includes(reason);
  const state = isOfCommit ? `fails at ${commitOf(object.status?.lastAttemptedRevision)}` : 'is not ready';
  return about(object, `${name} ${state}: ${message.replace(/\.?$/, '.')}`, {
    isLimit: reason === 'NotSimulated',
    because: causeOfFailure(object, source, message, context),
  });
}

function behindSource(object: FluxObject, source: FluxObject, context: Investigation): Finding | undefined {
  const { revision, lastUpdateTime } = source.status?.artifact ?? {};
  const applied = object.status?.lastAppliedRevision;
  if (!applied || applied === revision || context.ageMs(lastUpdateTime) < USUAL_LAG_MS) return undefined;
  const summary = `${named(object)} still shows Ready for ${commitOf(applied)}, but its controller has not applied the newer ${commitOf(revision)}.`;
  return resultOf(context.unknown(object), object, summary);
}

function causeOfFailure(
  object: FluxObject,
  source: FluxObject | undefined,
  message: string,
  context: Investigation,
): Finding | undefined {
  const waited = (other: FluxObject): Finding =>
    about(object, `It had to wait for ${named(other)}. Flux will try again.`, { state: 'waiting', isPast: true });
  const [, namespace, name] = /^dependency '([^/']+)\/([^']+)'/.exec(message) ?? [];
  if (name) {
    const ref = { kind: object.kind, namespace, name };
    const dependency = context.objects.get(ref);
    return dependency ? (context.waitsFor(dependency) ?? waited(dependency)) : context.missing(ref);
  }
  if (source && /^(Source artifact|GitRepository\S* "\S+") not found/.test(message)) return waited(source);
  if (source && message.startsWith('kustomization path not found')) return missingFolder(object, source, context);
  if (message.includes('repository not found')) return missingRepository(object, context);
  const ref = /couldn't find remote ref "([^"]+)"/.exec(message)?.[1];
  if (ref) return missingRef(object, ref, context);
  const homeless = /^(\S+) namespace not specified/.exec(message)?.[1];
  if (homeless)
    return about(
      object,
      `${homeless} has no namespace in Git, and unlike kubectl, Flux assumes none. Give it one, or set spec.targetNamespace in ${named(object)}.`,
    );
  return causeInMessage(object, message, context);
}
