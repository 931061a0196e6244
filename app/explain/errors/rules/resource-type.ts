import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { kindWord } from '../../../contracts/explain/kubectl.ts';
import { Schema } from '../../../manifest/schema.ts';
import { findKind } from '../../objects/kinds.ts';
import type { Word } from '../command-line.ts';
import { insertBefore, remove, replace, type Edit, type Failure, type Rule } from '../failure.ts';
import { fieldPaths } from '../field-paths.ts';
import { closest, closestOrLonger } from '../../../base/text/similar.ts';
import { containerNames, objectNamed, objectsHere, podArgument, WORKLOADS } from '../targets.ts';
import { findSubcommand } from '../tools.ts';
import { didYouMean, withArticle } from '../wording.ts';

/** What people ask `kubectl get` for that is not a resource, and the command that shows it. */
const NOT_RESOURCES: readonly (readonly [RegExp, string, string])[] = [
  [/^containers?$/, 'Containers are not objects of their own: they run in Pods.', 'kubectl get pods'],
  [
    /^images?$/,
    'Images are not objects of the cluster. A Deployment names the ones it uses.',
    'kubectl get deployments -o wide',
  ],
  [/^contexts?$/, 'Contexts are in your kubeconfig, not in the cluster.', 'kubectl config get-contexts'],
  [/^clusters?$/, 'The cluster itself is not a resource.', 'kubectl cluster-info'],
  [/^labels?$/, 'Labels are fields of objects, not a resource.', 'kubectl get pods --show-labels'],
  [
    /^(users?|groups?)$/,
    'Kubernetes stores no users or groups: they come from certificates and tokens.',
    'kubectl auth whoami',
  ],
  [
    /^env(ironment)?$/,
    "Variables are part of a container, and a Pod's description lists them.",
    'kubectl describe pods',
  ],
  [/^volumes?$/, 'Volumes are part of a Pod. Persistent ones have claims.', 'kubectl get pvc,pv'],
  [/^(releases?|charts?)$/, 'Releases belong to Helm, not to the Kubernetes API.', 'helm list'],
  [/^version$/, 'version is a command of its own.', 'kubectl version'],
];

/** Turns `web` or `deployment web` into what `kubectl logs` takes, so that the correction does not fail in turn. */
function asLogSource(failure: Failure, word: Word | undefined): Edit | undefined {
  const second = word && failure.argAfter(word);
  const pod = second && podArgument(failure, word, second);
  if (pod) return replace(word, pod, second);
  if (!word || word.text.includes('/')) return undefined;
  const name = failure.argAfter(word);
  if (name && findKind(failure.around.kinds, word.text)) return replace(word, `${word.raw}/${name.raw}`, name);
  const kind = objectNamed(failure, word.text, ['Pod', ...WORKLOADS])?.kind;
  return kind && kind !== 'Pod' ? replace(word, `${kindWord(kind)}/${word.raw}`) : undefined;
}

const OTHER_NAMES = new Map(
  Object.entries({
    dep: 'deployments',
    depl: 'deployments',
    replicas: 'replicasets',
    config: 'configmaps',
    workers: 'nodes',
    srv: 'services',
    ss: 'statefulsets',
    np: 'networkpolicies',
  }),
);

const FIELD_PARENTS: readonly (readonly [RegExp, string])[] = [
  [/^(spec|metadata|status)$/, 'pod'],
  [/^(containers|volumes|tolerations|affinity|nodeSelector)$/, 'pod.spec'],
  [/^(env|envFrom|ports|image|command|args|resources|volumeMounts|\w+Probe)$/, 'pod.spec.containers'],
  [/^(replicas|selector|template|strategy)$/, 'deployment.spec'],
];

function nameWithoutType(failure: Failure, word: Word): CommandHelp | undefined {
  const wantsWorkload = /^(scale|rollout|set|expose|autoscale)/.test(failure.call.command);
  const object =
    (wantsWorkload ? objectNamed(failure, word.text, WORKLOADS) : undefined) ?? objectNamed(failure, word.text);
  if (!object?.kind) return undefined;
  const next = failure.argAfter(word);
  if (next && findKind(failure.around.kinds, next.text))
    return {
      explanation: 'The kind comes first, then the name.',
      fix: failure.edited(replace(word, next.raw), replace(next, word.raw)),
    };
  return {
    explanation: `${word.text} is the name of ${withArticle(object.kind)}. kubectl needs the kind before the name.`,
    fix: failure.edited(insertBefore(word, kindWord(object.kind))),
  };
}

/** `kubectl logs web/sidecar`, `kubectl edit sidecar`, `kubectl expose web.default` */
function containerNamed(failure: Failure, word: Word, typed: string): CommandHelp | undefined {
  const workloads = WORKLOADS.slice(0, 3).flatMap((kind) => objectsHere(failure, kind));
  const [, part = ''] = word.text.split(/[./]/);
  const named = workloads.find(({ metadata }) => metadata.name === typed);
  const workload = named ?? workloads.find((one) => containerNames(one).includes(word.text));
  if (!workload?.kind) return undefined;
  const reference = `${kindWord(workload.kind)}/${workload.metadata.name}`;
  if (!named)
    return {
      explanation: `${typed} is a container of ${workload.kind} ${workload.metadata.name}, not an object of its own.`,
      fix: failure.call.command === 'delete' ? undefined : failure.edited(replace(word, reference)),
    };
  if (containerNames(named).includes(part) && /^(logs|exec)$/.test(failure.call.command))
    return {
      explanation: 'A slash joins a kind and a name. Put -c before a container.',
      fix: failure.edited(replace(word, `${reference} -c ${part}`)),
    };
  if (part !== failure.namespace) return undefined;
  return {
    explanation: `kubectl names an object by its kind and its name, not by an address such as ${word.text}.`,
    fix: failure.call.command === 'delete' ? undefined : failure.edited(replace(word, reference)),
  };
}

/** `kubectl explain web.spec`, `kubectl explain env` */
async function explainedName(failure: Failure, word: Word, typed: string): Promise<CommandHelp | undefined> {
  if (/\.ya?ml$/.test(word.text))
    return { explanation: 'kubectl explain takes a kind or a field, such as deployment.spec, not a file.' };
  const kind = objectNamed(failure, typed, [...WORKLOADS, 'Pod', 'Service'])?.kind;
  if (kind)
    return {
      explanation: `kubectl explain describes a kind, not one object. ${typed} is ${withArticle(kind)}.`,
      fix: failure.edited(replace(word, word.raw.replace(typed, kindWord(kind)))),
    };
  if (typed === 'container')
    return {
      explanation: 'Containers are a field of a Pod. kubectl explain takes the whole path.',
      fix: failure.edited(replace(word, word.raw.replace(typed, 'pod.spec.containers'))),
    };
  let parent = FIELD_PARENTS.find(([pattern]) => pattern.test(typed))?.[1];
  for (const type of ['pod', 'deployment', 'service'])
    parent ??= (await fieldPaths(failure.around, type, typed)).map((path) =>
      `${type}.${path}`.replace(/\.\w+$/, ''),
    )[0];
  if (!parent) return undefined;
  return {
    explanation: `${typed} is a field. kubectl explain takes its whole path, starting with the kind.`,
    fix: failure.edited(replace(word, `${parent}.${word.raw}`)),
  };
}

async function unknownType(failure: Failure, typed: string): Promise<CommandHelp | undefined> {
  const { args, words, commandWords } = failure.call;
  const { kinds } = failure.around;
  const word = args[0]?.text.includes(typed) ? args[0] : words.findLast(({ text }) => text.includes(typed));
  if (!word || kinds.length === 0) return undefined;
  const type = failure.argAfter(word);
  if (
    type &&
    findKind(kinds, type.text) &&
    objectNamed(failure, typed, ['Namespace']) &&
    !objectNamed(failure, typed, [findKind(kinds, type.text)!.kind])
  )
    return {
      explanation: `Put -n before ${typed}, which is a namespace.`,
      fix: failure.edited(insertBefore(word, '-n')),
    };
  const explained = failure.call.command === 'explain' && (await explainedName(failure, word, typed));
  if (explained) return explained;
  // kubectl read the rest of the word as an API group.
  if (word.text.startsWith(`${typed}.`) && findKind(kinds, typed)) {
    const rest = word.text.slice(typed.length + 1);
    if (/^(spec|metadata|status)\b/.test(rest))
      return {
        explanation: `${word.text} is the path of a field, which kubectl explain describes.`,
        fix: `kubectl explain ${word.raw}`,
      };
    return {
      explanation: `After a kind, a dot starts an API group, and no group ${rest} has ${typed}. A name follows a space or a slash.`,
      fix:
        objectNamed(failure, rest, [findKind(kinds, typed)!.kind]) && failure.edited(replace(word, `${typed}/${rest}`)),
    };
  }
  const named = nameWithoutType(failure, word);
  if (named) return named;
  if (/^logs?$/.test(typed) && commandWords[0])
    return {
      explanation: 'logs is a command of its own, followed by the name of a Pod or by TYPE/NAME.',
      fix: failure.edited(replace(commandWords[0], 'logs'), remove(word), asLogSource(failure, failure.argAfter(word))),
    };
  const verb = failure.call.command === 'get' && type && findSubcommand('kubectl', '', typed);
  if (verb && /^(describe|explain|edit|scale|exec|expose)$/.test(verb))
    return {
      explanation: `${verb} is a command of its own. Leave out get.`,
      fix: failure.edited(remove(commandWords[0]!)),
    };
  const [, explanation, fix] = NOT_RESOURCES.find(([pattern]) => pattern.test(typed)) ?? [];
  if (explanation) return { explanation, fix };
  const next = failure.argAfter(word);
  if (next && findKind(kinds, typed + next.text))
    return {
      explanation: `The kind is one word: ${typed}${next.text}.`,
      fix: failure.edited(replace(word, typed + next.text, next)),
    };
  const names = kinds.flatMap(({ resource, kind, shortNames }) => [resource, kind.toLowerCase(), ...shortNames]);
  const meantObject =
    next && (typed === 'replicas' || !closest(typed, names))
      ? objectNamed(failure, next.text, [...WORKLOADS, 'Pod'])
      : undefined;
  if (meantObject?.kind && word.text === typed)
    return {
      explanation: `There is no resource type ${typed}. ${next!.text} is ${withArticle(meantObject.kind)}.`,
      fix: failure.edited(replace(word, kindWord(meantObject.kind))),
    };
  const container = containerNamed(failure, word, typed);
  if (container) return container;
  const meant =
    OTHER_NAMES.get(typed) ??
    closest(typed, names) ??
    closestOrLonger(
      typed,
      // A short word inside a long name is chance: get, in poddisruptionbudgets.
      kinds.map(({ resource }) => resource).filter((name) => typed.length > 5 || name.startsWith(typed)),
    );
  if (meant)
    return {
      explanation: `There is no resource type ${typed}. Did you mean ${meant}?`,
      fix: failure.edited(replace(word, word.raw.replace(typed, meant))),
    };
  return {
    explanation: `This cluster has no resource type ${typed}. kubectl expects a kind such as pods first, then any name.`,
    fix: 'kubectl api-resources',
  };
}

async function unknownField(failure: Failure, blamed: string): Promise<CommandHelp | undefined> {
  const [word] = failure.call.args;
  const [type = '', ...path] = word?.text.split('.') ?? [];
  const kind = findKind(failure.around.kinds, type);
  const root = kind && (await failure.around.schemas.schemaOf(kind));
  if (!word || !root || !path.includes(blamed)) return undefined;
  const inside = (schema: Schema | undefined, name: string): Schema | undefined =>
    schema?.field(name)?.items ?? schema?.field(name);
  // kubectl may blame a later field than the first wrong one.
  const wrong = path.findIndex((_, index) => !path.slice(0, index + 1).reduce(inside, new Schema(root)));
  const known = path.slice(0, wrong < 0 ? path.indexOf(blamed) : wrong);
  const field = path[known.length] ?? blamed;
  const schema = known.reduce(inside, new Schema(root));
  const deeper = ['spec', 'metadata', 'template.spec', 'spec.template.spec', 'containers', 'spec.containers'].find(
    (route) => route.split('.').reduce(inside, schema)?.fieldNames.includes(field),
  );
  const names = schema?.fieldNames ?? [];
  const longer = names.filter((name) => name.toLowerCase().startsWith(field.toLowerCase()));
  const completed = field.length >= 4 && longer.length === 1 ? longer[0] : undefined;
  const meant = closest(field, names) ?? (deeper && `${deeper}.${field}`) ?? completed;
  const parent = [type, ...known].join('.');
  // The rest of the path is corrected too, and ends where it has no match.
  const corrected = meant ? meant.split('.') : [];
  for (const later of meant ? path.slice(known.length + 1) : []) {
    const fields = corrected.reduce(inside, schema)?.fieldNames ?? [];
    const match = fields.includes(later) ? later : closest(later, fields);
    if (!match) break;
    corrected.push(match);
  }
  return {
    explanation: `${parent} has no field ${field}.${didYouMean(meant)}`,
    fix: failure.edited(replace(word, [parent, ...corrected].join('.'))),
  };
}

export const resourceType: Rule[] = [
  {
    // kubectl takes any word before TYPE/NAME for a second type.
    when: /no need to specify a resource type as a separate argument/,
    program: 'kubectl',
    explain(failure) {
      const [first, second] = failure.call.args;
      const isStray = first && /^[a-z]+$/.test(first.text) && !findKind(failure.around.kinds, first.text);
      if (!isStray || !second || !findKind(failure.around.kinds, second.text.replace(/\/.*/, ''))) return undefined;
      if (/^logs?$/.test(first.text)) return unknownType(failure, first.text);
      const verb = failure.call.command === 'get' && findSubcommand('kubectl', '', first.text);
      if (verb)
        return {
          explanation: `${verb} is a command of its own. Leave out get.`,
          fix: failure.edited(remove(failure.call.commandWords[0]!)),
        };
      return {
        explanation: `kubectl read "${first.text}" as a kind, but ${second.text} has its kind already. Leave out "${first.text}".`,
        fix: failure.edited(remove(first)),
      };
    },
  },
  { when: /doesn't have a resource type "(.+?)"/, program: 'kubectl', explain: unknownType },
  { when: /field "(.+)" does not exist/, program: 'kubectl', explain: unknownField },
];
