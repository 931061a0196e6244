// How each object of a file stands to the cluster.
import type { CustomResourceDefinition, KubeObject, Stored } from '../../contracts/k8s/index.ts';
import type { Subject } from '../advice/subjects.ts';
import type { CheckContext } from '../checks/check.ts';
import { liveObjects } from '../manifests/live-objects.ts';
import { byObject, type Definition } from '../manifests/read-manifests.ts';
import { lastApplied } from '../manifests/writers.ts';
import type { Candidate } from './candidates.ts';
import { divergenceOf, type Divergence } from './unsent-changes.ts';

export interface Standing extends Divergence {
  readonly definition: Definition;
  /** Where it goes. Undefined for a kind without namespaces, or one that is not served. */
  readonly namespace: string | undefined;
  /** Undefined if the cluster does not serve the kind. */
  readonly resource: string | undefined;
  readonly live: KubeObject | undefined;
  /** The file names no namespace, and was applied as it is to another one. */
  readonly isElsewhere: boolean;
}

/** These are requests. The API server stores no such object, so nothing shows whether one was sent. */
const REQUEST_KINDS = /^(Binding|Eviction|TokenRequest|(Token|\w*Subject\w*)Review)$/;

const AGREES: Divergence = { unsent: [], overwritten: [] };

/** Helm and Flux deliver their objects themselves. */
export function isDelivered({ definition, live }: Standing): boolean {
  const { labels = {} } = (live ?? definition.object).metadata;
  return labels['app.kubernetes.io/managed-by'] === 'Helm' || 'kustomize.toolkit.fluxcd.io/name' in labels;
}

/** Whether it is the object that a check asks for. */
export function isSubject({ definition: { object }, namespace }: Standing, subject: Subject): boolean {
  const isHere = namespace === undefined || (subject.namespace ?? namespace) === namespace;
  return object.kind === subject.kind && object.metadata.name === subject.name && isHere;
}

/** Undefined if the kind is not served. That is remembered for a while, but the learner may just have defined it. */
async function objectsOfKind(
  apiVersion: string,
  kind: string,
  context: CheckContext,
): Promise<KubeObject[] | undefined> {
  const known = await liveObjects({ apiVersion, kind }, context);
  if (known) return known;
  const definitions = (await liveObjects({ kind: 'CustomResourceDefinition' }, context)) ?? [];
  const isDefined = (definitions as Stored<CustomResourceDefinition>[]).some(({ spec }) => spec.names.kind === kind);
  return isDefined ? liveObjects({ apiVersion, kind }, { ...context, memory: new Map() }) : undefined;
}

async function standingOf(
  definition: Definition,
  intended: string | undefined,
  subjects: readonly Subject[],
  context: CheckContext,
): Promise<Standing> {
  const { object } = definition;
  const { apiVersion, kind, metadata } = object;
  const all = await objectsOfKind(apiVersion, kind, context);
  if (!all)
    return { ...AGREES, definition, namespace: undefined, resource: undefined, live: undefined, isElsewhere: false };
  const { namespaced, resource } = await context.cluster.client.resolveKind(apiVersion, kind);
  const namesakes = all.filter((one) => one.metadata.name === metadata.name);
  const homes = namesakes.map((one) => one.metadata.namespace);
  const asked = subjects.find((one) => one.kind === kind && one.name === metadata.name)?.namespace;
  const existing = homes.includes('default') ? undefined : homes[0];
  const namespace = namespaced ? String(metadata.namespace || (intended ?? asked ?? existing ?? 'default')) : undefined;
  const live = namesakes.find((one) => one.metadata.namespace === namespace);
  const holdsFile = (one: KubeObject): boolean => divergenceOf(object, one).unsent.length === 0;
  const isElsewhere = !live && !metadata.namespace && namesakes.some((one) => lastApplied(one) && holdsFile(one));
  return { ...(live ? divergenceOf(object, live) : AGREES), definition, namespace, resource, live, isElsewhere };
}

/**
 * @param namespace where the step puts an object whose manifest names none, if that is known
 * @param subjects what the failing checks ask for
 */
export function standingsOf(
  { reading }: Pick<Candidate, 'reading'>,
  namespace: string | undefined,
  subjects: readonly Subject[],
  context: CheckContext,
): Promise<Standing[]> {
  // Of two definitions of an object, the later one takes effect.
  const effective = byObject(reading.definitions, '').map((copies) => copies.at(-1)!);
  const stored = effective.filter(({ object }) => !REQUEST_KINDS.test(object.kind));
  return Promise.all(stored.map((definition) => standingOf(definition, namespace, subjects, context)));
}
