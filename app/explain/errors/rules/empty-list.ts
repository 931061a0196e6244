import { closest } from '../../../base/text/similar.ts';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import type { Command } from '../command/command.ts';
import { listing, objectsHere, objectsOf } from '../command/targets.ts';
import { listOf, pluralOf } from '../wording.ts';
import { group, type Advice, type Rules } from './rule.ts';

/** Every cluster has objects in these, and the learner is not looking for them. */
const SYSTEM_NAMESPACE = /^kube-|-system$|^local-path-storage$|^orrery-gateway$/;

const labelsOf = ({ metadata }: KubeObject): string[] =>
  Object.entries(metadata.labels ?? {}).map((pair) => pair.join('='));
const selected = (command: Command): string[] => command.flag('selector')?.value?.split(',') ?? [];

function kindListed(command: Command): string | undefined {
  if (!/^(get|describe|delete|logs)$/.test(command.verb) || command.flag('field-selector', 'all-namespaces'))
    return undefined;
  return command.kindOf(command.verb === 'logs' ? 'pods' : command.args[0]?.text.replace(/^all$/, 'pods'))?.kind;
}

function elsewhere(command: Command): Advice {
  const [kind, pairs] = [kindListed(command), selected(command)];
  // Whoever names a namespace means it.
  if (!kind || kind === 'Event' || command.verb === 'delete' || command.flag('namespace', 'sort-by')) return undefined;
  const matching = objectsOf(command, kind).filter((one) => pairs.every((pair) => labelsOf(one).includes(pair)));
  const all = [...new Set(matching.map(({ metadata }) => metadata.namespace ?? ''))];
  const others = all.filter((namespace) => pairs.length > 0 || !SYSTEM_NAMESPACE.test(namespace));
  if (!others[0] || all.includes(command.namespace)) return undefined;
  return {
    explanation: `This command looked only in namespace ${command.namespace}. There are ${pairs[0] ? 'matching ' : ''}${pluralOf(kind)} in namespace ${listOf(others)}.`,
    fix: command.edited(others[1] ? command.append('-A') : command.useNamespace(others[0])),
  };
}

function absentLabel(command: Command): Advice {
  const [kind, flag, pairs] = [kindListed(command), command.flag('selector'), selected(command)];
  const labels = kind ? [...new Set(objectsHere(command, kind).flatMap(labelsOf))].sort() : [];
  const withKey = (key: string): string[] => labels.filter((label) => label.startsWith(`${key}=`));
  const absent = pairs.find(
    (pair) => /^[\w./-]+(=[\w.-]+)?$/.test(pair) && !labels.includes(pair) && !withKey(pair)[0],
  );
  const twice = pairs
    .map((pair) => pair.split('=')[0]!)
    .find((key, at, keys) => /\w$/.test(key) && keys.indexOf(key) < at);
  if (twice)
    return `A comma means "and", and no object has two values for ${twice}. For either value, write: -l "${twice} in (A,B)"`;
  if (!kind || !flag || !absent || labels.length === 0) return undefined;
  const [key = '', value = key] = absent.split('=');
  // v1 and v2 are different values, not misspellings.
  const unnumbered = labels.filter(
    (label) => label.replaceAll(/\d/g, '') !== absent.replaceAll(/\d/g, '') && !/=.{0,3}$/.test(label),
  );
  const meant =
    closest(absent, unnumbered) ?? (withKey(key)[0] ? undefined : labels.find((label) => label.endsWith(`=${value}`)));
  const said = `No ${kind} has the label ${absent}.`;
  if (meant)
    return {
      explanation: `${said} Did you mean ${meant}?`,
      fix: command.edited(command.setValue(flag, flag.value!.replace(absent, meant))),
    };
  return {
    explanation: withKey(key)[0] ? `${said} That key has only ${listOf(withKey(key))}.` : said,
    fix: `${listing(command, kind)} --show-labels`,
  };
}

/** Nobody refused, but the list is empty. */
export const EMPTY_LIST: Rules = group(
  { program: 'kubectl', explainsSuccess: true, when: /^No resources found(?: in \S+ namespace\.)?\s*$/ },
  {
    'empty-while-paused': {
      say: (command) =>
        command.around.isTimePaused &&
        kindListed(command) === 'Pod' &&
        !objectsHere(command, 'Pod')[0] &&
        objectsHere(command, 'Deployment').length > 0 &&
        'Time is paused, so no controller creates Pods.',
      fix: 'lab clock resume',
    },
    'empty-namespace': { say: elsewhere },
    'empty-selection': { say: absentLabel },
    'empty-sort': {
      when: /^No resources found|couldn't find any field with path/,
      typed: /--sort-by[= ]\w+(?: |$)/,
      topic: 'jsonpath',
      say: '--sort-by takes a whole path, such as .metadata.name.',
    },
  },
);
