import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { kindWord, shellWord } from '../../../contracts/explain/kubectl.ts';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import { findKind, type ServedKind } from '../../objects/kinds.ts';
import type { Word } from '../command-line.ts';
import { remove, replace, replaceValue, type Edit, type Failure, type Rule } from '../failure.ts';
import { containersOf, portOf } from '../images.ts';
import { joinedPair } from '../pairs.ts';
import { closest, closestOrLonger } from '../../../base/text/similar.ts';
import {
  containerNames,
  mention,
  namesOf,
  objectNamed,
  objectsHere,
  POD_COMMANDS,
  podsOf,
  targetObject,
  targetOf,
  WORKLOADS,
} from '../targets.ts';
import { didYouMean, existingNames, listOf, pluralOf, withArticle } from '../wording.ts';

/** An object that a command names and the cluster does not have. */
interface Missing {
  readonly kind: ServedKind;
  readonly name: string;
  readonly word: Word;
}
type Guess = (failure: Failure, missing: Missing) => CommandHelp | undefined;

function rename({ name, word }: Missing, meant: string): Edit {
  const start = word.text.startsWith(`${name}:`) ? 0 : word.text.lastIndexOf(name);
  return replace(word, shellWord(word.text.slice(0, start) + meant + word.text.slice(start + name.length)));
}

/** `kubectl logs deployment web`, `kubectl get pods services` */
const typeAsName: Guess = (failure, { name, word }) => {
  const { command, args } = failure.call;
  const kind = findKind(failure.around.kinds, name)?.kind;
  const next = failure.argAfter(word);
  if (!kind) return undefined;
  if (POD_COMMANDS.has(command) && next) {
    const said = `${failure.commandName} takes the name of a Pod, or TYPE/NAME with a slash. It read "${name}" as a name.`;
    const object = objectNamed(failure, next.text, [kind, 'Pod', ...WORKLOADS]);
    // The type may be wrong as well, and kubectl debug takes no workload.
    const isWorkload = object && WORKLOADS.includes(object.kind ?? '');
    const pod = isWorkload && (object.kind !== kind || command === 'debug') ? podsOf(failure, object)[0] : undefined;
    if (object && pod)
      return {
        explanation: `${said} ${next.text} is ${withArticle(object.kind ?? '')}, whose Pods have longer names.`,
        fix: failure.edited(replace(word, pod.metadata.name, next)),
      };
    const isPod = (object?.kind ?? kind) === 'Pod';
    return {
      explanation: said,
      fix: failure.edited(replace(word, isPod ? next.raw : `${word.raw}/${next.raw}`, next)),
    };
  }
  if (/^(cordon|uncordon|drain)$/.test(command) && next)
    return { explanation: `${failure.commandName} takes only the node's name.`, fix: failure.edited(remove(word)) };
  const [first, namespace] = args;
  if (command === 'delete' && word === args[1] && next && findKind(failure.around.kinds, first!.text))
    return {
      explanation: `kubectl read "${name}" as a name. A command names one kind, or several joined with commas: ${first!.text},${name}.`,
    };
  const startsAnotherPair = args.indexOf(word) >= 2 && next && findKind(failure.around.kinds, first!.text);
  if (command === 'delete' && startsAnotherPair)
    return {
      explanation: `kubectl read "${name}" as one more name. Each kind needs a command of its own, or the form TYPE/NAME.`,
      fix: failure.edited(remove(first!, args[args.indexOf(word) - 1])),
    };
  if (args.length === 3 && word === args[2] && findKind(failure.around.kinds, first!.text)?.kind === 'Namespace')
    return {
      explanation: `kubectl read "${name}" as a name. Put the kind first, and -n before the namespace.`,
      fix: failure.edited(replace(first!, `${word.raw} -n ${namespace!.raw}`, word)),
    };
  if (command !== 'get' || !args.every(({ text }) => findKind(failure.around.kinds, text))) return undefined;
  return {
    explanation: `kubectl read "${name}" as a name. To list several kinds, join them with commas.`,
    fix: failure.edited(replace(args[0]!, args.map(({ raw }) => raw).join(','), args.at(-1))),
  };
};

/** `kubectl get pods shop`, `kubectl get pods in shop` */
const namespaceAsName: Guess = (failure, { kind, name, word }) => {
  const last = (name === 'in' && failure.argAfter(word)) || word;
  const isList = /^(get|describe)$/.test(failure.call.command) && kind.namespaced && word.text === name;
  if (!isList || failure.flag('namespace') || !objectNamed(failure, last.text, ['Namespace'])) return undefined;
  return {
    explanation: `${last.text} is a namespace, and kubectl read it as a name. Put -n before it.`,
    fix: failure.edited(replace(word, `-n ${last.raw}`, last)),
  };
};

/** `kubectl get pod logs web`, `kubectl get deployment web status` */
const commandAsName: Guess = (failure, { kind, name, word }) => {
  const { command, commandWords, args } = failure.call;
  const object = args.slice(1).find((other) => objectNamed(failure, other.text, [kind.kind]));
  if (command !== 'get' || !object || !/^(logs?|describe|status|details)$/.test(name)) return undefined;
  const instead = name.startsWith('log') ? `logs ${kindWord(kind.kind)}/` : `describe ${kindWord(kind.kind)} `;
  return {
    explanation: `kubectl read "${word.text}" as a name. kubectl ${instead.split(' ')[0]} is a command of its own.`,
    fix: failure.edited(replace(commandWords[0]!, instead + object.raw), ...args.map((arg) => remove(arg))),
  };
};

/** `kubectl set env deployment web MODE fast` */
const pairAsNames: Guess = (failure, { name }) => {
  const fix = failure.call.command === 'set env' && targetObject(failure) && joinedPair(failure);
  if (!fix) return undefined;
  return { explanation: `kubectl read "${name}" as a name. A variable is written as KEY=VALUE, with no spaces.`, fix };
};

/** `kubectl get events web` */
const eventsOfObject: Guess = (failure, { kind, name }) => {
  const object = kind.kind === 'Event' && /^(get|describe)$/.test(failure.call.command) && objectNamed(failure, name);
  if (!object || !object.kind) return undefined;
  return {
    explanation: `Events have names of their own. kubectl events --for lists those about ${object.kind} ${name}.`,
    fix: failure.rewritten(`kubectl events --for ${kindWord(object.kind)}/${name}${failure.namespaceFlag()}`),
  };
};

/** More names than this make a line that is too long to check before pressing Enter. */
const MAX_MATCHES = 6;

const wildcard: Guess = (failure, { kind, name, word }) => {
  if (!/[*?[]/.test(name)) return undefined;
  const takesNames = /^(get|describe|delete)$/.test(failure.call.command) && word.text === name;
  const pattern = name.replaceAll('.', '\\.').replaceAll('?', '.').replaceAll(/\*+/g, '.*');
  const names = takesNames && /^[\w.*?-]+$/.test(name) ? namesOf(objectsHere(failure, kind.kind)) : [];
  const matches = names.filter((one) => new RegExp(`^${pattern}$`).test(one));
  return {
    explanation: 'Names have no wildcards. Write each name in full, or select by label with -l.',
    fix:
      matches.length > 0 && matches.length <= MAX_MATCHES
        ? failure.edited(replace(word, matches.join(' ')))
        : `kubectl get ${kind.resource}${failure.namespaceFlag()} --show-labels`,
  };
};

const portsFirst: Guess = (failure, { name, word }) => {
  const next = failure.argAfter(word);
  if (failure.call.command !== 'port-forward' || !/^\d*:?\d+$/.test(name) || !next) return undefined;
  return {
    explanation: 'The Pod comes first, then the ports.',
    fix: failure.edited(replace(word, next.raw), replace(next, word.raw)),
  };
};

const namespaceAfterDashes: Guess = (failure) => {
  const { rest } = failure.call;
  const at = rest.findIndex(({ text }) => text === '-n');
  const [flag, value] = [rest[at], rest[at + 1]];
  if (!flag || !value || !objectNamed(failure, value.text, ['Namespace'])) return undefined;
  return {
    explanation: 'Everything after -- goes to the container, so kubectl did not see the namespace.',
    fix: failure.edited(failure.useNamespace(value.text), remove(flag, value)),
  };
};

const otherNamespace: Guess = (failure, { kind, name }) => {
  const namespaces = failure.around.objects
    .list(kind.kind)
    .flatMap(({ metadata }) => (metadata.name === name && metadata.namespace) || []);
  if (!namespaces[0]) return undefined;
  return {
    explanation: `${kind.kind} ${name} is in namespace ${listOf(namespaces)}, and this command looked in ${failure.namespace}.`,
    fix: failure.edited(failure.useNamespace(namespaces[0])),
  };
};

const podsOfWorkload: Guess = (failure, missing) => {
  const { kind, name } = missing;
  if (kind.kind !== 'Pod') return undefined;
  const named = [...WORKLOADS, 'CronJob']
    .flatMap((one) => failure.around.objects.list(one))
    .filter(({ metadata }) => metadata.name === name);
  const workload = named.find(({ metadata }) => metadata.namespace === failure.namespace) ?? named[0];
  if (!workload) return undefined;
  const namespace = workload.metadata.namespace ?? '';
  const isHere = namespace === failure.namespace;
  const said = `${name} is ${withArticle(workload.kind ?? '')}${isHere ? '' : ` in namespace ${namespace}`}.`;
  if (/^(expose|scale|autoscale|set|rollout)/.test(failure.call.command)) {
    const { typeWord } = targetOf(failure) ?? {};
    const type = kindWord(workload.kind ?? '');
    const edit = typeWord ? replace(typeWord, type) : replace(missing.word, `${type}/${name}`);
    return {
      explanation: `${said.slice(0, -1)}, not a Pod.`,
      fix: failure.edited(edit, !isHere && failure.useNamespace(namespace)),
    };
  }
  const pod = podsOf(failure, workload)[0]?.metadata.name;
  if (!pod)
    return {
      explanation: `${said} It has no Pods at the moment.`,
      fix: `kubectl get ${kindWord(workload.kind ?? '')} ${name}${failure.namespaceFlag(namespace)}`,
    };
  return {
    explanation: `${said} Its Pods have longer names, which kubectl get pods lists.`,
    fix: failure.edited(rename(missing, pod), !isHere && failure.useNamespace(namespace)),
  };
};

const otherKind: Guess = (failure, { kind, name, word }) => {
  const other = objectNamed(failure, name);
  if (!other?.kind || (other.kind === 'Namespace' && failure.flag('namespace'))) return undefined;
  const { typeWord } = targetOf(failure) ?? {};
  const said = `There is no ${kind.kind} ${name}, but there is ${withArticle(other.kind)} of that name.`;
  if (other.kind === 'Node' && failure.call.command === 'exec')
    return { explanation: `${name} is a node, not a Pod.`, fix: `lab shell ${name}` };
  if (kind.kind === 'Service' && failure.call.command === 'expose' && /^(Pod|Deployment)$/.test(other.kind))
    return {
      explanation: `kubectl expose creates the Service. Name what it should expose: ${other.kind} ${name}.`,
      fix: failure.edited(
        typeWord ? replace(typeWord, kindWord(other.kind)) : replace(word, `${kindWord(other.kind)}/${name}`),
      ),
    };
  if (kind.kind === 'Service' && failure.call.command === 'delete') return { explanation: said };
  if (kind.kind === 'Service' && /^(Pod|Deployment)$/.test(other.kind) && !/^(logs|exec)$/.test(failure.call.command))
    return {
      explanation: `${said} A Service is a separate object, which kubectl expose creates.`,
      fix: portOf(other) ? `kubectl expose ${mention(failure, other.kind, name)} --port=${portOf(other)}` : undefined,
    };
  if (other.kind === 'Pod' && kind.kind === 'Deployment' && /^(scale|autoscale|rollout)/.test(failure.call.command)) {
    const [only, ...more] = containersOf(other);
    const image = only && more.length === 0 && !only.command && !only.args && !only.env ? only.image : undefined;
    return {
      explanation: `${name} is a single Pod, which has no replicas or rollouts. Create a Deployment first, then run this command again.`,
      fix: image
        ? `kubectl create deployment ${name} --image=${shellWord(image)}${failure.namespaceFlag()}`
        : undefined,
    };
  }
  // Deleting or changing another kind of object is rarely what was meant.
  if (!/^(get|describe|edit|expose|label|annotate|logs|port-forward)$/.test(failure.call.command))
    return { explanation: said };
  if (POD_COMMANDS.has(failure.call.command) && !['Pod', 'Service', ...WORKLOADS].includes(other.kind))
    return { explanation: said };
  const edit = typeWord
    ? replace(typeWord, kindWord(other.kind))
    : replace(word, `${kindWord(other.kind)}/${shellWord(name)}`);
  return { explanation: said, fix: failure.edited(edit) };
};

const similarName: Guess = (failure, missing) => {
  const { kind, name } = missing;
  const names = namesOf(objectsHere(failure, kind.kind));
  const meant = closestOrLonger(name, names);
  // The start of several names is no misspelling of one of them.
  if (!meant || names.filter((one) => one.startsWith(name)).length > 1) return undefined;
  return {
    explanation: `There is no ${kind.kind} ${name}.${didYouMean(meant)}`,
    fix: failure.edited(rename(missing, meant)),
  };
};

/** The name has a workload's prefix: a Pod that was replaced, or a Pod's name given for its Deployment. */
const generatedName: Guess = (failure, missing) => {
  const { kind, name } = missing;
  const hasPrefix = ({ metadata }: KubeObject): boolean =>
    name.startsWith(`${metadata.name}-`) && /^(\w{5,10}-)?\w{5}$/.test(name.slice(metadata.name.length + 1));
  const workload = WORKLOADS.flatMap((one) => objectsHere(failure, one)).find(hasPrefix);
  if (!workload) return undefined;
  const owner = `${workload.kind} ${workload.metadata.name}`;
  if (kind.kind === workload.kind)
    return {
      explanation: `${name} is the name of a Pod of ${owner}.`,
      fix: failure.edited(rename(missing, workload.metadata.name)),
    };
  const pod = podsOf(failure, workload)[0]?.metadata.name;
  if (kind.kind !== 'Pod' || !pod) return undefined;
  return {
    explanation: `There is no Pod ${name}. Each new Pod of ${owner} gets a new name, such as ${pod}.`,
    fix:
      failure.call.command === 'delete'
        ? `kubectl get pods${failure.namespaceFlag()}`
        : failure.edited(rename(missing, pod)),
  };
};

const misspelledWorkload: Guess = (failure, missing) => {
  const meant =
    missing.kind.kind === 'Pod' ? closest(missing.name, namesOf(objectsHere(failure, 'Deployment'))) : undefined;
  const pod = meant && podsOf(failure, objectNamed(failure, meant, ['Deployment'])!)[0]?.metadata.name;
  return pod
    ? {
        explanation: `There is no Pod ${missing.name}. Did you mean ${pod}, of Deployment ${meant}?`,
        fix: failure.edited(rename(missing, pod)),
      }
    : undefined;
};

/** `kubectl logs sidecar` */
const containerAsPod: Guess = (failure, { kind, name, word }) => {
  if (kind.kind !== 'Pod' || !/^(logs|exec|attach)$/.test(failure.call.command) || failure.flag('container'))
    return undefined;
  const pods = objectsHere(failure, 'Pod').filter((one) => containerNames(one).includes(name));
  const owners = new Set(pods.map(({ metadata }) => metadata.ownerReferences?.[0]?.uid ?? metadata.uid));
  const pod = pods[0]?.metadata.name;
  if (!pod || owners.size > 1) return undefined;
  return {
    explanation: `${name} is a container of Pod ${pod}. Name the Pod, then the container after -c.`,
    fix: failure.edited(replace(word, `${pod} -c ${name}`)),
  };
};

/** `kubectl get service web.default`, `kubectl delete pod a,b` */
const joinedNames: Guess = (failure, missing) => {
  const { kind, name, word } = missing;
  const names = name.split(',');
  if (names.length > 1 && names.every((one) => objectNamed(failure, one, [kind.kind])))
    return {
      explanation: 'Separate names with spaces, not commas.',
      fix: failure.edited(replace(word, names.join(' '))),
    };
  const next = failure.argAfter(word);
  if (next && objectNamed(failure, `${name}-${next.text}`, [kind.kind]))
    return {
      explanation: `The name is ${name}-${next.text}, with a dash and no space.`,
      fix: failure.edited(replace(word, `${word.raw}-${next.raw}`, next)),
    };
  const [short = '', namespace] = name.split('.');
  if (namespace !== failure.namespace || !objectNamed(failure, short, [kind.kind])) return undefined;
  return {
    explanation: `${name} is an address. The name of the ${kind.kind} is only ${short}.`,
    fix: failure.edited(rename(missing, short)),
  };
};

const GUESSES = [
  typeAsName,
  commandAsName,
  pairAsNames,
  eventsOfObject,
  wildcard,
  portsFirst,
  namespaceAfterDashes,
  otherNamespace,
  podsOfWorkload,
  namespaceAsName,
  generatedName,
  otherKind,
  joinedNames,
  containerAsPod,
  similarName,
  misspelledWorkload,
];

function missingNamespace(failure: Failure, name: string): CommandHelp {
  const flag = failure.flag('namespace');
  if (flag && failure.call.command === 'logs' && /^\d+$/.test(name))
    return {
      explanation: 'In kubectl, -n names a namespace. --tail limits the number of lines.',
      fix: failure.edited(replace(flag.word, `--tail=${name}`, flag.valueWord)),
    };
  const meant = closest(name, namesOf(failure.around.objects.list('Namespace')));
  const explanation = `There is no namespace ${name}.`;
  if (meant)
    return {
      explanation: explanation + didYouMean(meant),
      fix: failure.flag('namespace') && failure.edited(failure.useNamespace(meant)),
    };
  if (!/^(create|apply|run)/.test(failure.call.command)) return { explanation, fix: 'kubectl get namespaces' };
  return { explanation: `${explanation} Create it first.`, fix: `kubectl create namespace ${shellWord(name)}` };
}

export const notFound: Rule[] = [
  {
    when: /([\w.]+) "([^"]+)" not found/,
    program: 'kubectl',
    topic: 'not-found',
    explain(failure, resource, name) {
      const { around, call } = failure;
      const kind = findKind(around.kinds, resource);
      if (!kind || !around.objects.knows(kind.kind)) return undefined;
      const word = call.args.find(
        ({ text }) => text === name || text.endsWith(`/${name}`) || text.startsWith(`${name}:`),
      );
      if (kind.kind === 'Namespace' && (!word || failure.flag('namespace')?.value === name))
        return missingNamespace(failure, name);
      const here = namesOf(objectsHere(failure, kind.kind));
      if (here.includes(name)) return undefined;
      const namespaces = namesOf(around.objects.list('Namespace'));
      if (kind.namespaced && !namespaces.includes(failure.namespace))
        return missingNamespace(failure, failure.namespace);
      const file = failure.flag('filename')?.value;
      if (!word && file)
        return {
          explanation: `The cluster has no ${kind.kind} ${name}, which ${file} describes. It was deleted, never applied, or applied in another namespace.`,
        };
      // The shell replaced a pattern with the name of a file.
      const pattern =
        !word && around.files.exists(name) && call.args.find(({ raw }) => /^[\w.-]*\*[\w.*-]*$/.test(raw));
      if (pattern) return wildcard(failure, { kind, name: pattern.text, word: pattern });
      for (const guess of GUESSES) {
        const help = word && guess(failure, { kind, name, word });
        if (help) return help;
      }
      const [, type] = /^(\w+)\//.exec(failure.flag('from')?.value ?? '') ?? [];
      const similar = type && closestOrLonger(name, here);
      if (similar)
        return {
          explanation: `There is no ${kind.kind} ${name}.${didYouMean(similar)}`,
          fix: failure.edited(replaceValue(failure.flag('from')!, `${type}/${similar}`)),
        };
      const scope = kind.namespaced ? ` in namespace ${failure.namespace}` : '';
      const others =
        here.length > 0 ? existingNames(here) : ` There are no ${pluralOf(kind.kind)}${scope && ' there'}.`;
      return {
        explanation: `There is no ${kind.kind} ${name}${scope}.${others}`,
        fix: `kubectl get ${kind.resource}${kind.namespaced ? failure.namespaceFlag() : ''}`,
      };
    },
  },
];
