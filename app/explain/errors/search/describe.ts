import path from 'node:path';
import { closest } from '../../../base/text/similar.ts';
import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { CONTROL_PLANE_PODS } from '../../../contracts/inspection/node-facts.ts';
import { replace, type Command } from '../command/command.ts';
import { MANIFEST } from '../command/files.ts';
import { containersOf, portOf } from '../command/images.ts';
import { listing, mention, namesOf, objectNamed, objectsHere, WORKLOADS } from '../command/targets.ts';
import { subcommandsOf, usageOf } from '../command/tools.ts';
import { safeWayOrDeletion } from '../deletions.ts';
import type { Surroundings } from '../surroundings.ts';
import { existingNames, listOf, pluralOf, withArticle } from '../wording.ts';
import { kindsFor } from './arguments.ts';
import { formOfFlag, REQUIRED_FLAGS, TRAILING_VALUES } from './flag-values.ts';
import type { Problem, ProblemOf } from './problem.ts';

/** `what` states the problem. `more` and `fix` follow it when no edit solves it. */
export interface Description extends Omit<CommandHelp, 'explanation'> {
  readonly what: string;
  readonly more?: string | false | undefined;
}

/** The form of kubectl get alone fills three lines. */
const MAX_USAGE = 110;

export function formOf({ tool, verb }: Command): string {
  const usage = (tool && usageOf(tool, verb)) ?? '';
  return usage && usage.length <= MAX_USAGE && !usage.includes('<file-spec') ? `Its form is: ${usage}` : '';
}

export function describeMissingFile(command: Command, typed: string): Description {
  const { files } = command.around;
  const { dir, name } = path.posix.parse(typed);
  const what = `There is no ${/^(cd|rmdir)$/.test(command.name) ? 'folder' : 'file'} ${typed}.`;
  const stored = objectNamed(command, name, WORKLOADS);
  if (stored?.kind && /^(kubectl (apply|replace|edit)|cat)$/.test(command.name)) {
    const more = `${stored.kind} ${name} is stored in the cluster, and kubectl edit opens its YAML.`;
    return { what, more, fix: `kubectl edit ${mention(command, stored.kind, name)}` };
  }
  if (!files.exists(dir)) return { what, more: `There is no folder ${dir} either.`, fix: 'ls' };
  const manifests = MANIFEST.test(typed) ? files.list(dir).filter((one) => MANIFEST.test(one)) : [];
  const more = manifests.length > 0 && `The folder has ${listOf(manifests)}.`;
  return { what, more, fix: dir ? `ls ${command.quote(dir)}` : 'ls' };
}

/** A switch moves a component's manifest away, and its mirror Pod goes with it. */
function stoppedOwner({ around, namespace }: Command, pod: string): Surroundings['components'][number] | undefined {
  if (namespace !== 'kube-system') return undefined;
  const podName = (id: string): string => (id.includes('/') ? id.replace('/', '-') : `${id}-`);
  return around.components.find(
    ({ id, running, isNodeOff }) =>
      !running && !isNodeOff && CONTROL_PLANE_PODS.includes(id.split('/')[0]!) && pod.startsWith(podName(id)),
  );
}

export function describeMissingObject(command: Command, kind: string, name: string): Description {
  const isNamespaced = command.kindOf(kind)?.namespaced ?? true;
  const what = `There is no ${kind} ${name}${isNamespaced ? ` in namespace ${command.namespace}` : ''}.`;
  const topic = kind === 'release' ? 'helm' : 'not-found';
  const said = (more: string, fix?: string | false): Description => ({ what, more, fix: fix || undefined, topic });
  const other = objectNamed(command, name, ['Deployment', 'Pod', 'Node']);
  const [only, ...others] = containersOf(other);
  if (/[*?]/.test(name))
    return said(
      'Names have no wildcards. Write each in full, or select with -l.',
      `${listing(command, kind)} --show-labels`,
    );
  const stopped = kind === 'Pod' && stoppedOwner(command, name);
  if (stopped) return said(`${stopped.id} is not running.`, !stopped.hasEnded && `lab component start ${stopped.id}`);
  if (command.name === 'helm upgrade')
    return said('With --install, an upgrade creates it.', command.edited(command.append('--install')));
  if (other?.kind === 'Node' && command.verb === 'exec') return said(`${name} is a node.`, `lab shell ${name}`);
  if (kind === 'Service' && other?.kind && only && command.verb !== 'delete') {
    const expose = !!portOf(other) && `kubectl expose ${mention(command, other.kind, name)} --port=${portOf(other)}`;
    return said(
      `${other.kind} ${name} exists, but a Service is a separate object, which kubectl expose creates.`,
      expose,
    );
  }
  if (kind === 'Deployment' && other?.kind === 'Pod' && only?.image) {
    const isPlain = others.length === 0 && !only.command && !only.args && !only.env;
    const create = isPlain && `kubectl create ${mention(command, kind, name)} --image=${command.quote(only.image)}`;
    return said(`${name} is a single Pod, which has no replicas or rollouts. Create a Deployment first.`, create);
  }
  if (command.kindOf(name) && name.length > 3)
    return said(`kubectl read "${name}" as a name. A command names one kind, or several joined with commas.`);
  const here = namesOf(objectsHere(command, kind));
  return said(here.length > 0 ? existingNames(here) : `There are no ${pluralOf(kind)} at all.`, listing(command, kind));
}

export function describeTakenName(command: Command, kind: string, name: string): Description {
  const said = {
    what: `${kind === 'release' ? 'The release' : kind} ${name} already exists.`,
    topic: 'already-exists',
  };
  const withVerb = (verb: string): string => command.edited(replace(command.verbWords[0]!, verb));
  if (kind === 'release') return { ...said, more: 'Upgrade it, or choose another name.', fix: withVerb('upgrade') };
  if (command.verb === 'create')
    return {
      ...said,
      more: 'kubectl create is only for new objects, and kubectl apply also updates.',
      fix: withVerb('apply'),
    };
  const rename = `choose another name${command.verb === 'expose' ? ' with --name' : ''}`;
  // Deleting these takes other objects or data with it.
  if (/^(Namespace|PersistentVolume|Node|CustomResourceDefinition)/.test(kind))
    return { ...said, more: `Keep using it, or ${rename}.` };
  const [{ image } = {}, ...others] = containersOf(objectNamed(command, name, [kind]));
  const wanted = command.flag('image')?.value;
  const differs = image && wanted !== image ? `It has the image ${image}. ` : '';
  if (kind === 'Deployment' && differs && wanted && others.length === 0)
    return {
      ...said,
      more: `${differs}To run ${wanted} instead, change its image. For a second app, ${rename}.`,
      fix: `kubectl set image deployment/${name}${command.namespaceFlag()} ${command.quote(`*=${wanted}`)}`,
    };
  const more = differs + safeWayOrDeletion(`Keep using it, or ${rename}.`, kind);
  return { ...said, more, fix: `kubectl delete ${mention(command, kind, name)}` };
}

/** For these, a missing namespace may simply be a new one. */
export const createsObjects = (command: Command): boolean =>
  /^(kubectl (create|apply|run)|helm install)/.test(command.name) || !!command.flag('install');

export function describeNamespace(command: Command, name: string): Description {
  const said = { what: `There is no namespace ${name}.`, topic: 'not-found' };
  if (!createsObjects(command)) return { ...said, fix: 'kubectl get namespaces' };
  const { stepNames } = command.around;
  const similar = stepNames.includes(name) ? undefined : closest(name, namesOf(objectsHere(command, 'Namespace')));
  if (similar && stepNames.includes(similar)) return { ...said, more: `This step works in ${similar}.` };
  const orCorrect = similar ? ` If you meant the existing namespace ${similar}, correct the name instead.` : '';
  if (command.tool === 'helm')
    return {
      ...said,
      more: `Helm creates it with --create-namespace.${orCorrect}`,
      fix: command.edited(command.append('--create-namespace')),
    };
  // A slip and a new namespace look alike, so no command is offered for either.
  if (similar)
    return {
      ...said,
      more: `If you meant ${similar}, correct the name. Otherwise, create it first with kubectl create namespace.`,
      fix: 'kubectl get namespaces',
    };
  return { ...said, more: 'Create it first.', fix: `kubectl create namespace ${command.quote(name)}` };
}

function describeMissingArgument(command: Command, { text }: Problem): Description {
  const { name, tool, verb, args } = command;
  const needs = {
    subcommand: `a subcommand: ${listOf(subcommandsOf(tool!, verb), 'or')}`,
    kind: verb === 'explain' ? 'a kind or a field, such as pod.spec' : 'a kind of object, such as pods or deployments',
    value: TRAILING_VALUES[verb]?.takes,
    command: 'a command for the container, after --',
    'new name': 'a name for the new object, right after the command',
    'release and chart': 'two arguments: a name for the release, then the chart',
  }[text];
  if (needs) return { what: `${name} needs ${needs}.` };
  const kind = text === 'name' ? command.kindOf(args[0]?.text)?.kind : text;
  const what = `${name} needs the name of ${withArticle(kind ?? 'object')}${verb === 'delete' ? ', a selector with -l, or --all' : ''}.`;
  const names = kind ? namesOf(objectsHere(command, kind)) : [];
  return { what, more: names.length > 0 && existingNames(names), fix: kind && listing(command, kind) };
}

function describeExtraArgument(command: Command, { text }: Problem): Description {
  const what = `${command.name} did not expect the argument ${text}.`;
  if (command.flag('filename'))
    return { what, more: 'The file says what the objects are. A path with spaces needs quotes.' };
  if (command.flag('selector', 'field-selector', 'all'))
    return { what, more: 'Choose objects by name or by selector, not both. A selector with spaces needs quotes.' };
  if (command.flag('all-namespaces'))
    return { what, more: 'A name is unique only within a namespace, so use -n, not -A.' };
  if (command.verb.startsWith('create '))
    return { what, more: 'It takes one name, and a value with spaces needs quotes.' };
  const isMixed = command.args.some((word) => word.text.includes('/'));
  return {
    what,
    more: isMixed ? 'Write either TYPE NAME or TYPE/NAME, and put -n before a namespace.' : formOf(command),
  };
}

const DESCRIPTIONS: {
  readonly [Type in Problem['type']]: (command: Command, problem: ProblemOf<Type>) => Description;
} = {
  'unknown-command': ({ name, verb }, { text, choices }) => ({
    what: `${name} has no command ${text}.`,
    more:
      verb === 'create'
        ? 'It needs a kind before the name.'
        : choices!().length <= 6 && `It has ${listOf(choices!())}.`,
    fix: `${name} --help`,
  }),
  'unknown-flag': ({ name }, { word }) => ({
    what: `${name} has no flag ${word.text.replace(/=.*/s, '')}.`,
    fix: `${name} --help`,
  }),
  'missing-value'(command, { flag }) {
    const takes = formOfFlag(command, flag.name)?.takes ?? `the ${flag.name}`;
    return { what: `${flag.word.text} needs a value right after it: ${takes}.` };
  },
  'bad-value': (command, { flag, text }) => ({
    what: `"${text}" does not fit --${flag.name}, which takes ${formOfFlag(command, flag.name)?.takes}.`,
    topic: flag.name === 'selector' ? 'labels-and-selectors' : undefined,
  }),
  'missing-flag'({ name, verb }, { text }) {
    const example = REQUIRED_FLAGS.find(([verbs, names]) => verbs.test(verb) && names.startsWith(text))?.[2];
    if (text === 'port')
      return { what: `The containers declare no port, so ${name} needs --port with the one that they listen on.` };
    return {
      what: text === 'filename' ? `${name} needs a manifest: -f FILE.` : `${name} needs --${text}, as in ${example}.`,
    };
  },
  'missing-argument': describeMissingArgument,
  'extra-argument': describeExtraArgument,
  'bad-argument': ({ name, verb }, { text }) => ({
    what: `${name} takes ${TRAILING_VALUES[verb]?.takes}, not "${text}".`,
  }),
  'bad-name': (_, { text }) => ({
    what: `"${text}" is not a valid name. Use lowercase letters and digits, with dashes or dots between them.`,
  }),
  'unknown-kind': (_, { text }) => ({
    what: `There is no resource type ${text}.`,
    more: 'A kind such as pods comes first, then any name.',
    fix: 'kubectl api-resources',
  }),
  'unknown-namespace': (command, { text }) => describeNamespace(command, text),
  'unknown-context': (_, { text, choices }) => ({
    what: `The kubeconfig has no context ${text}.`,
    more: `It has ${listOf(choices!())}.`,
    fix: 'kubectl config get-contexts',
  }),
  'missing-file': (command, { text }) => describeMissingFile(command, text),
  'missing-chart': (_, { text }) => ({
    what: `${text} is not a chart. Name a folder that has a Chart.yaml, or REPO/CHART.`,
    topic: 'helm',
  }),
  'missing-object': (command, { target }) => describeMissingObject(command, target.kind, target.name),
  'missing-container': (_, { target, text, choices }) => ({
    what: `${target.kind} ${target.name} has no container ${text}. It has ${listOf(choices!())}.`,
  }),
  'wrong-kind': (command, { target }) => ({
    what: `${command.name} works on ${listOf(kindsFor(command).slice(0, 3).map(pluralOf))}, not on ${withArticle(target.kind)}.`,
    fix: listing(command, kindsFor(command)[0]!),
  }),
  'name-taken': (command, { target }) => describeTakenName(command, target.kind, target.name),
};

export const PROBLEM_TYPES = Object.keys(DESCRIPTIONS);

export const describe = (command: Command, problem: Problem): Description =>
  (DESCRIPTIONS[problem.type] as (command: Command, problem: Problem) => Description)(command, problem);

export const inFull = ({ what, more, ...help }: Description): CommandHelp => ({
  ...help,
  explanation: more ? `${what} ${more}` : what,
});
