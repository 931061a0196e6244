// How each object of a file stands to the cluster.
import type { CustomResourceDefinition, KubeObject, Stored } from '../../contracts/k8s/index.ts';
import type { Subject } from '../advice/subjects.ts';
import type { CheckContext } from '../checks/check.ts';
import { liveObjects } from '../manifests/live-objects.ts';
import { byObject, type Definition } from '../manifests/read-manifests.ts';
import { lastApplied } from '../manifests/writers.ts';
import type { Candidate } from './candidates.ts';
import { isSubject } from './concerns.ts';
import { divergenceOf, divergenceOverTime, type Divergence } from './unsent-changes.ts';

export interface Standing extends Divergence {
  readonly file: Candidate;
  readonly definition: Definition;
  /** Where it goes. Undefined for a kind without namespaces, or one that is not served. */
  readonly namespace?: string | undefined;
  /** Undefined if the cluster does not serve the kind. */
  readonly resource?: string;
  readonly live?: KubeObject | undefined;
  /** The file names no namespace, and was applied as it is to this other one. */
  readonly appliedIn?: string | undefined;
  /** Helm and Flux deliver their objects themselves. */
  readonly isDelivered?: boolean;
}

/** These are requests. The API server stores no such object, so nothing shows whether one was sent. */
const REQUEST_KINDS = /^(Binding|Eviction|TokenRequest|(Token|\w*Subject\w*)Review)$/;

const AGREES: Divergence = { unsent: [], overwritten: [] };

/** Undefined if the kind is not served. That is remembered for a while, but the learner may just have defined it. */
async function objectsOfKind(
  { object: { apiVersion, kind } }: Definition,
  context: CheckContext,
): Promise<KubeObject[] | undefined> {
  const known = await liveObjects({ apiVersion, kind }, context);
  if (known) return known;
  const definitions = (await liveObjects({ kind: 'CustomResourceDefinition' }, context)) ?? [];
  const isDefined = (definitions as Stored<CustomResourceDefinition>[]).some(({ spec }) => spec.names.kind === kind);
  return isDefined ? liveObjects({ apiVersion, kind }, { ...context, memory: new Map() }) : undefined;
}

async function standingOf(
  file: Candidate,
  definition: Definition,
  subjects: readonly Subject[],
  context: CheckContext,
): Promise<Standing> {
  const { object } = definition;
  const { apiVersion, kind, metadata } = object;
  const all = await objectsOfKind(definition, context);
  if (!all) return { ...AGREES, file, definition };
  const { namespaced, resource } = await context.cluster.client.resolveKind(apiVersion, kind);
  const namesakes = all.filter((one) => one.metadata.name === metadata.name);
  const homes = namesakes.map((one) => one.metadata.namespace);
  const asked = subjects.find((one) => one.namespace && isSubject(object, one))?.namespace;
  const likeliest = file.sending?.namespace ?? asked ?? (homes.includes('default') ? undefined : homes[0]);
  const namespace = namespaced ? String(metadata.namespace || (likeliest ?? 'default')) : undefined;
  const live = namesakes.find((one) => one.metadata.namespace === namespace);
  const holdsFile = (one: KubeObject): boolean => !!lastApplied(one) && divergenceOf(object, one).unsent.length === 0;
  const appliedIn = metadata.namespace
    ? undefined
    : namesakes.find((one) => one !== live && holdsFile(one))?.metadata.namespace;
  const { labels } = (live ?? object).metadata;
  const isDelivered =
    labels?.['app.kubernetes.io/managed-by'] === 'Helm' || !!labels?.['kustomize.toolkit.fluxcd.io/name'];
  const divergence = live ? await divergenceOverTime(definition, live, context) : AGREES;
  return { ...divergence, file, definition, namespace, resource, live, appliedIn, isDelivered };
}

/** @param subjects what the failing checks concern */
export function standingsOf(file: Candidate, subjects: readonly Subject[], context: CheckContext): Promise<Standing[]> {
  // Of two definitions of an object, the later one takes effect.
  const effective = byObject(file.reading.definitions, '').map((copies) => copies.at(-1)!);
  const stored = effective.filter(({ object }) => !REQUEST_KINDS.test(object.kind));
  return Promise.all(stored.map((definition) => standingOf(file, definition, subjects, context)));
}
