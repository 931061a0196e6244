import { closest } from '../../base/text/similar.ts';
import type { KubeObject, Pod } from '../../contracts/k8s/index.ts';
import type { Subject } from './subjects.ts';

export type ListKind = (kind: string) => Promise<readonly KubeObject[]>;

/** What is wrong with a check's subject. The texts are Markdown. */
export interface SubjectProblem {
  /** Undefined if the object exists. */
  readonly missing?: string;
  /** Things in the cluster that may be a mistaken attempt at it, the likeliest first. */
  readonly nearMisses: readonly string[];
}

/** `kubectl run` where `kubectl create deployment` was meant, and the reverse. */
const CONFUSED_KINDS: Readonly<Record<string, string>> = {
  Pod: 'Deployment',
  Deployment: 'Pod',
  Job: 'Pod',
  CronJob: 'Job',
};

export const labelOf = ({ kind, name, namespace }: Subject): string =>
  (name ? `${kind} \`${name}\`` : `the ${kind}`) + (namespace ? ` in namespace \`${namespace}\`` : '');

export async function findSubjectProblem(subject: Subject, list: ListKind): Promise<SubjectProblem> {
  const { kind, namespace, name } = subject;
  const isHere = ({ metadata }: KubeObject): boolean => !namespace || (metadata.namespace ?? namespace) === namespace;
  const isNamed = ({ metadata }: KubeObject): boolean => !name || metadata.name === name;
  const all = await list(kind);
  const found = all.find((object) => isHere(object) && isNamed(object));
  if (found) return { nearMisses: kind === 'Pod' && name ? await unknownNode(found as Pod, list) : [] };

  const listed = await list('Namespace');
  const namespaces = listed.map(({ metadata }) => metadata.name);
  // The learner has already removed that attempt.
  const isLeaving = (object: KubeObject): boolean =>
    [object, listed.find(({ metadata }) => metadata.name === object.metadata.namespace)].some(
      (one) => one?.metadata.deletionTimestamp,
    );
  const lacksNamespace = namespace !== undefined && !namespaces.includes(namespace);
  const likeNamespace = (other: string): boolean =>
    closest(namespace!, [other]) === other || other.slice(0, 4) === namespace!.slice(0, 4);
  const confused = name && CONFUSED_KINDS[kind] ? await list(CONFUSED_KINDS[kind]) : [];
  const nearMisses = [
    ...namespaces
      .filter((other) => lacksNamespace && likeNamespace(other))
      .map((other) => `There is a namespace \`${other}\`, but this step needs \`${namespace}\`.`),
    ...all
      .filter((object) => isNamed(object) && !isLeaving(object))
      .map(
        ({ metadata }) =>
          `${kind} \`${metadata.name}\` is in namespace \`${metadata.namespace}\`. It belongs in \`${namespace}\`.`,
      ),
    ...all
      .filter((object) => name && isHere(object) && closest(name, [object.metadata.name]))
      .map(({ metadata }) => `There is no ${kind} \`${name}\`, but there is \`${metadata.name}\`. Check the name.`),
    ...confused
      .filter((object) => isHere(object) && isNamed(object))
      .map(() => `\`${name}\` is a ${CONFUSED_KINDS[kind]}, but this step needs a ${kind}.`),
  ];
  const where = namespace ? ` in namespace \`${namespace}\`` : '';
  const missing = lacksNamespace
    ? `There is no namespace \`${namespace}\`.`
    : `There is no ${kind}${name ? ` \`${name}\`` : ''}${where}.`;
  return { missing, nearMisses };
}

async function unknownNode({ metadata, spec }: Pod, list: ListKind): Promise<string[]> {
  const nodes = spec?.nodeName ? (await list('Node')).map((node) => node.metadata.name) : [];
  if (!spec?.nodeName || nodes.includes(spec.nodeName)) return [];
  const meant = closest(spec.nodeName, nodes);
  return [
    `There is no node \`${spec.nodeName}\`${meant ? `, only \`${meant}\`` : ''}. Correct \`nodeName\`, remove the Pod with \`kubectl delete pod ${metadata?.name} --force\` and create it again.`,
  ];
}
