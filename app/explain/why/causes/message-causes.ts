import type { CustomResourceDefinition, KubeObject } from '../../../contracts/k8s/index.ts';
import { conditionsOf } from '../../objects/conditions.ts';
import { groupOf } from '../../objects/kinds.ts';
import { about, faultOnly, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { listed, named } from '../words.ts';
import { configurationOf } from './admission.ts';

/** The API server's `secrets "tls" not found`, and the same with a kind, a group or a namespace. */
const NOT_FOUND = /\b([A-Za-z]+)(?:\.[\w.-]+)? ["'](?:([\w-]+)\/)?([\w.:-]+)["'] not found/g;
/** `Deployment/shop/web status: 'InProgress'` */
const AWAITED = /\b([A-Z]\w+)\/(?:([\w-]+)\/)?([\w.:-]+) status:/g;
const REFERRED_KINDS = ['Namespace', 'Secret', 'ConfigMap', 'Service', 'ServiceAccount', 'PersistentVolumeClaim'];

/** Follows a controller's message to the object that it names, if the cluster's current state confirms a fault there. */
export function causeInMessage(object: KubeObject, message: string, context: Investigation): Finding | undefined {
  const webhook = configurationOf(/failed calling webhook "([^"]+)"/.exec(message)?.[1], context);
  return (
    unservedKind(object, message, context) ??
    (webhook && context.waitsFor(webhook)) ??
    firstFinding(message.matchAll(NOT_FOUND), ([, word = '', namespace = object.metadata.namespace, name = '']) => {
      const kind = kindCalled(word, context);
      if (kind === 'Namespace') return context.missing({ kind, name });
      return namespace ? context.missing({ kind, namespace, name }) : undefined;
    }) ??
    firstFinding(message.matchAll(AWAITED), ([, kind = '', namespace, name = '']) =>
      faultOnly(context.follow({ kind, namespace, name })),
    )
  );
}

function kindCalled(word: string, { objects }: Investigation): string {
  const custom = objects.list<CustomResourceDefinition>('CustomResourceDefinition').map(({ spec }) => spec.names);
  const builtIn = REFERRED_KINDS.map((kind) => ({ kind, plural: `${kind.toLowerCase()}s` }));
  return [...builtIn, ...custom].find(({ kind, plural }) => [kind.toLowerCase(), plural].includes(word))?.kind ?? word;
}

function unservedKind(object: KubeObject, message: string, context: Investigation): Finding | undefined {
  const { objects } = context;
  const [, kind, apiVersion = ''] = /no matches for kind "(\w+)" in version "([^"]+)"/.exec(message) ?? [];
  if (!kind || !objects.knows('CustomResourceDefinition')) return undefined;
  const commands = ['kubectl api-resources'];
  const definition = objects
    .list<CustomResourceDefinition>('CustomResourceDefinition')
    .find(({ spec }) => spec.names.kind === kind && spec.group === groupOf(apiVersion));
  if (!definition) {
    const summary = objects.knows(kind)
      ? `The cluster serves ${kind} under another apiVersion than ${apiVersion}.`
      : `The cluster has no kind ${kind} in ${apiVersion}. Unless that is misspelt or outdated, its CustomResourceDefinition must be applied first.`;
    return about(object, summary, { commands });
  }
  const versions = definition.spec.versions.filter(({ served }) => served).map(({ name }) => name);
  const at = Date.parse(conditionsOf(object).find((one) => one.message === message)?.lastTransitionTime ?? '');
  return versions.some((version) => apiVersion.endsWith(`/${version}`))
    ? context.ifOutdated({ ...about(definition, `${apiVersion} was not served.`), at }, definition)
    : about(definition, `${named(definition)} serves ${listed(versions)}, and not ${apiVersion}.`, { commands });
}
