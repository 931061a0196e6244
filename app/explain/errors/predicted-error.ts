import { kindOf, manifestsOf, parseDocuments } from '../../manifest/manifest.ts';
import { findKind } from '../objects/kinds.ts';
import type { Failure } from './failure.ts';
import { containersOf, lacksBash } from './images.ts';
import { manifestSources } from './manifest-sources.ts';
import { objectNamed, POD_COMMANDS, targetObject, targetOf } from './targets.ts';
import { subcommandsOf } from './tools.ts';

/** Their first argument is a type, or `TYPE/NAME`, of an object that must exist. */
const OBJECT_COMMANDS = /^(get|describe|delete|edit|label|annotate|patch|scale|autoscale|expose|set \w+|rollout \w+)$/;
/** With these, the arguments are not simply a type and a name in this cluster. */
const OTHER_SOURCES = [
  'filename',
  'kustomize',
  'selector',
  'all',
  'all-namespaces',
  'ignore-not-found',
  'local',
  'raw',
  'dry-run',
  'context',
  'cluster',
  'kubeconfig',
  'server',
  'help',
];
const REQUIRED_FLAGS = new Map(Object.entries({ scale: 'replicas', run: 'image', 'create deployment': 'image' }));
const NAME_OR_PAIR = /^[a-z\d][a-z\d.,=-]*$/;

/** What kubectl would print for a command that is certain to fail. Nothing if it may work. */
export function predictedError(attempt: Failure): string | undefined {
  const { tool, command, flags } = attempt.call;
  if (tool !== 'kubectl' || command === '') return undefined;
  const unknown = flags.find(({ isKnown, name, word }) => !isKnown && name !== 'help' && word.text.startsWith('--'));
  if (unknown) return `error: unknown flag: --${unknown.name}`;
  const misused = wrongForm(attempt) ?? missingPath(attempt);
  if (misused) return misused;
  const sources = flags.filter(({ name }) => OTHER_SOURCES.includes(name));
  if (attempt.around.kinds.length === 0) return undefined;
  if (sources.length > 0) return sources.every(({ name }) => name === 'filename') ? takenByFile(attempt) : undefined;
  return (
    unknownType(attempt) ??
    missingObject(attempt) ??
    takenName(attempt) ??
    refusedChange(attempt) ??
    missingInContainer(attempt)
  );
}

/** What kubectl rejects without asking the cluster. An empty value is left for the learner to type. */
function wrongForm(attempt: Failure): string | undefined {
  const { command, flags, args } = attempt.call;
  if (flags.some(({ name }) => /^h(elp)?$/.test(name))) return undefined;
  const short = flags.find(({ isKnown }) => !isKnown)?.name;
  if (short) return `error: unknown shorthand flag: '${short[0]}' in -${short}`;
  const numeric = flags.find(({ name, value }) => /^(replicas|port)$/.test(name) && value && !/^-?\d+$/.test(value));
  if (numeric && /^(expose|scale|run)$/.test(command))
    return `error: strconv.Atoi: parsing "${numeric.value}": invalid syntax`;
  if (/^(apply|diff|create)$/.test(command) && args.length > 0) return `error: Unexpected args: [${args[0]!.text}]`;
  if (
    /^create service (clusterip|nodeport|loadbalancer)$/.test(command) &&
    !attempt.flag('tcp') &&
    !attempt.flag('clusterip')
  )
    return 'error: at least one tcp port specifier must be provided';
  if (command === 'scale' && args.length === 0 && !attempt.flag('filename') && !attempt.flag('kustomize'))
    return 'error: You must provide one or more resources by argument or filename.';
  const isByName = /^(get|describe|delete)$/.test(command) && (args.length > 1 || args[0]?.text.includes('/'));
  if (isByName && (attempt.flag('selector') ?? attempt.flag('all')))
    return 'error: name cannot be provided when a selector is specified';
  const required = REQUIRED_FLAGS.get(command);
  if (required && !attempt.flag(required)) return `error: required flag(s) "${required}" not set`;
  if (command.startsWith('create ') && args.length > 1 && subcommandsOf('kubectl', command).length === 0)
    return `error: exactly one NAME is required, got ${args.length}`;
  return undefined;
}

/** Only plain paths are judged: not standard input, a URL, or what the shell expands. */
function missingPath({ call, around }: Failure): string | undefined {
  const missing = call.flags
    .filter(({ name, isKnown }) => isKnown && name === 'filename')
    .find(({ value = '' }) => /^[\w./][\w./ -]*$/.test(value) && !around.files.exists(value));
  return missing && `error: the path "${missing.value}" does not exist`;
}

function refusedChange(attempt: Failure): string | undefined {
  const { command, args } = attempt.call;
  const object = targetObject(attempt);
  if (/^(scale|rollout)/.test(command) && /^(Pod|Service)$/.test(object?.kind ?? ''))
    return 'Error from server (NotFound): the server could not find the requested resource';
  if (command !== 'label' || attempt.flag('overwrite')) return undefined;
  for (const [key = '', value] of args.map(({ text }) => text.split('='))) {
    const old = object?.metadata.labels?.[key];
    if (value && old && old !== value) return `error: '${key}' already has a value (${old}), and --overwrite is false`;
  }
  return undefined;
}

function missingInContainer(attempt: Failure): string | undefined {
  const { command, rest } = attempt.call;
  const containers = containersOf(targetObject(attempt));
  if (containers.length === 0) return undefined;
  if (
    command === 'expose' &&
    !attempt.flag('port') &&
    !attempt.flag('cluster-ip') &&
    containers.every(({ ports }) => !ports?.length)
  )
    return "error: couldn't find port via --port flag or introspection";
  const program = rest[1]?.text ?? '';
  if (command === 'exec' && /(^|\/)bash$/.test(program) && containers.every(({ image = '' }) => lacksBash(image)))
    return `exec: "${program}": executable file not found`;
  return undefined;
}

function takenByFile(attempt: Failure): string | undefined {
  if (attempt.call.command !== 'create') return undefined;
  for (const manifest of manifestSources(attempt).flatMap(({ text }) => parseDocuments(text).flatMap(manifestsOf))) {
    const kind = findKind(attempt.around.kinds, kindOf(manifest).kind);
    const name = manifest.getIn(['metadata', 'name']);
    const namespace = manifest.getIn(['metadata', 'namespace']) ?? attempt.namespace;
    if (kind && typeof name === 'string' && namespace === attempt.namespace && objectNamed(attempt, name, [kind.kind]))
      return `Error from server (AlreadyExists): ${kind.resource} "${name}" already exists`;
  }
  return undefined;
}

function unknownType({ call, around }: Failure): string | undefined {
  const [type = ''] = call.args[0]?.text.split('/') ?? [];
  // Categories, such as all, are not kinds.
  const isType = /^(all|api-extensions)$/.test(type) || findKind(around.kinds, type);
  if (!OBJECT_COMMANDS.test(call.command) || !/^[a-z][a-z\d-]*$/.test(type) || isType) return undefined;
  return `error: the server doesn't have a resource type "${type}"`;
}

function missingObject(attempt: Failure): string | undefined {
  const { call, around } = attempt;
  const target = OBJECT_COMMANDS.test(call.command) || POD_COMMANDS.has(call.command) ? targetOf(attempt) : undefined;
  if (!target || !NAME_OR_PAIR.test(target.name) || !around.objects.knows(target.kind)) return undefined;
  // kubectl describe also takes the start of a name.
  const isPrefix =
    call.command === 'describe' &&
    around.objects.list(target.kind, attempt.namespace).some(({ metadata }) => metadata.name.startsWith(target.name));
  // These commands read every further argument as one more name.
  const more = target.typeWord && /^(get|delete|scale|expose)$/.test(call.command) ? call.args.slice(2) : [];
  const missing = [target.name, ...more.map(({ text }) => text)].find(
    (name) => NAME_OR_PAIR.test(name) && !objectNamed(attempt, name, [target.kind]),
  );
  if (isPrefix || !missing) return undefined;
  return `Error from server (NotFound): ${findKind(around.kinds, target.kind)?.resource} "${missing}" not found`;
}

function takenName(attempt: Failure): string | undefined {
  const [type = '', name] = createdBy(attempt);
  const kind = findKind(attempt.around.kinds, type);
  if (!kind || !name || !objectNamed(attempt, name, [kind.kind])) return undefined;
  return `Error from server (AlreadyExists): ${kind.resource} "${name}" already exists`;
}

/** The type and name of the object that a command would create. */
function createdBy(attempt: Failure): (string | undefined)[] {
  const { command, args } = attempt.call;
  if (command === 'expose') return ['service', attempt.flag('name')?.value ?? targetOf(attempt)?.name];
  if (command === 'run') return ['pod', args[0]?.text];
  return command.startsWith('create ') ? [command.split(' ')[1], args[0]?.text] : [];
}
