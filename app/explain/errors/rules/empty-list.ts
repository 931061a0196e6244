import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import { findKind } from '../../objects/kinds.ts';
import { replaceValue, type Failure, type Rule } from '../failure.ts';
import { closest } from '../../../base/text/similar.ts';
import { namesOf, objectsHere } from '../targets.ts';
import { didYouMean, listOf, pluralOf } from '../wording.ts';

/** Every cluster has objects in these, and the learner is not looking for them. */
const SYSTEM_NAMESPACE = /^kube-|-system$|^local-path-storage$|^orrery-gateway$/;

function misspelledLabel(failure: Failure, kind: string): CommandHelp | undefined {
  const flag = failure.flag('selector');
  const labels = objectsHere(failure, kind).flatMap(({ metadata }) =>
    Object.entries(metadata.labels ?? {}).map((pair) => pair.join('=')),
  );
  const pairs = flag?.value?.split(',') ?? [];
  const keys = pairs.flatMap((pair) => /^[\w./-]+(?==)/.exec(pair)?.[0] ?? []);
  const twice = new Set(pairs).size === pairs.length && keys.find((key, at) => keys.indexOf(key) < at);
  if (twice)
    return {
      explanation: `A comma means "and", and no ${kind} has two values for ${twice}. For either value, write: -l "${twice} in (A,B)"`,
    };
  const absent = pairs.filter((pair) => !labels.includes(pair));
  const meant = absent.map((pair) => meantLabel(pair, labels));
  if (!flag) return undefined;
  if (!meant[0]) return absentLabel(failure, kind, absent[0], labels);
  const corrected = pairs.map((pair) => meant[absent.indexOf(pair)] ?? pair);
  return {
    explanation: `No ${kind} has the label ${listOf(
      absent.filter((_, at) => meant[at]),
      'or',
    )}.${didYouMean(listOf(meant.filter((label) => label !== undefined)))}`,
    fix: failure.edited(replaceValue(flag, corrected.join(','))),
  };
}

/** Nothing is near enough to be a misspelling, so this says what there is. */
function absentLabel(
  failure: Failure,
  kind: string,
  typed: string | undefined,
  labels: readonly string[],
): CommandHelp | undefined {
  const [, key = '', value] = /^([\w./-]+)(?:=([\w.-]+))?$/.exec(typed ?? '') ?? [];
  const sameKey = [...new Set(labels.filter((label) => label.startsWith(`${key}=`)))].sort();
  if (!key || labels.length === 0 || (!value && sameKey.length > 0)) return undefined;
  const flag = failure.flag('selector')!;
  const withValue = (text: string): string | undefined => labels.find((label) => label.endsWith(`=${text}`));
  const whole = value ? undefined : withValue(key);
  if (whole)
    return {
      explanation: `No ${kind} has a label with the key ${key}. A selector needs the key and the value: ${whole}.`,
      fix: failure.edited(
        replaceValue(
          flag,
          flag
            .value!.split(',')
            .map((one) => withValue(one) ?? one)
            .join(','),
        ),
      ),
    };
  return {
    explanation:
      sameKey.length > 0
        ? `No ${kind} has the label ${typed}. With that key, there ${sameKey.length === 1 ? 'is' : 'are'} only ${listOf(sameKey)}.`
        : `No ${kind} has a label with the key ${key}.`,
    fix: `kubectl get ${pluralOf(kind).toLowerCase()}${failure.namespaceFlag()} --show-labels`,
  };
}

function meantLabel(typed: string, labels: readonly string[]): string | undefined {
  if (!/^[\w./-]+=[\w.-]+$/.test(typed)) return undefined;
  const [key = '', value] = typed.split('=');
  // v1 and v2 are different values, not misspellings.
  const unnumbered = labels.filter((label) => label.replaceAll(/\d/g, '') !== typed.replaceAll(/\d/g, ''));
  const similar = closest(typed, unnumbered);
  const isKeyUsed = labels.some((label) => label.startsWith(`${key}=`));
  const underOtherKey = isKeyUsed ? undefined : labels.find((label) => label.endsWith(`=${value}`));
  return similar && similar.split('=')[1]!.length >= 4 ? similar : underOtherKey;
}

export const emptyList: Rule[] = [
  {
    when: /^No resources found\s*$/,
    program: 'kubectl',
    explainsSuccess: true,
    explain(failure) {
      const kind = findKind(failure.around.kinds, failure.call.args[0]?.text ?? '')?.kind;
      return kind && !failure.flag('all-namespaces') ? misspelledLabel(failure, kind) : undefined;
    },
  },
  {
    when: /^No resources found in (\S+) namespace\.\s*$/,
    program: 'kubectl',
    explainsSuccess: true,
    explain(failure, namespace) {
      const { around, call } = failure;
      const type =
        call.command === 'logs' ? 'pods' : /^(get|describe)$/.test(call.command) ? call.args[0]?.text : undefined;
      const kind = findKind(around.kinds, type === 'all' ? 'pods' : (type ?? ''))?.kind;
      const namespaces = namesOf(around.objects.list('Namespace'));
      if (!kind || namespaces.length === 0 || failure.flag('field-selector')) return undefined;
      if (!namespaces.includes(namespace)) {
        const meant = closest(namespace, namespaces);
        return {
          explanation: `There is no namespace ${namespace}.${didYouMean(meant)}`,
          fix: meant ? failure.edited(failure.useNamespace(meant)) : 'kubectl get namespaces',
        };
      }
      if (
        kind === 'Pod' &&
        around.isTimePaused &&
        objectsHere(failure, 'Deployment').length > 0 &&
        objectsHere(failure, kind).length === 0
      )
        return { explanation: 'Time is paused, so no controller creates Pods.', fix: 'lab clock resume' };
      const pairs =
        failure
          .flag('selector')
          ?.value?.split(',')
          .map((pair) => pair.split('=')) ?? [];
      const matches = ({ metadata }: KubeObject): boolean =>
        pairs.every(([key = '', value]) => value && metadata.labels?.[key] === value);
      if (objectsHere(failure, kind).some(matches))
        return (
          failure.flag('sort-by') && {
            explanation: 'No object has the field to sort by. --sort-by takes a whole path, such as .metadata.name.',
            topic: 'jsonpath',
          }
        );
      const found = around.objects
        .list(kind)
        .filter(matches)
        .map(({ metadata }) => metadata.namespace ?? '');
      const elsewhere = [...new Set(found)].filter(
        (other) => other !== namespace && (pairs.length > 0 || !SYSTEM_NAMESPACE.test(other)),
      );
      // Whoever names a namespace means it.
      if (!elsewhere[0] || failure.flag('namespace') || kind === 'Event') return misspelledLabel(failure, kind);
      return {
        explanation: `This command looked only in namespace ${namespace}. There are ${pairs.length > 0 ? 'matching ' : ''}${pluralOf(kind)} in namespace ${listOf(elsewhere)}.`,
        fix: failure.edited(elsewhere.length === 1 ? failure.useNamespace(elsewhere[0]) : failure.append('-A')),
      };
    },
  },
];
