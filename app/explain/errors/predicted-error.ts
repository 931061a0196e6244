import { findKind } from '../objects/kinds.ts';
import type { Failure } from './failure.ts';
import { objectNamed, POD_COMMANDS, targetOf } from './targets.ts';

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
const PLAIN_NAME = /^[a-z\d][a-z\d.-]*$/;

/** What kubectl would print for a command that is certain to fail. Nothing if it may work. */
export function predictedError(attempt: Failure): string | undefined {
  const { tool, command, flags } = attempt.call;
  if (tool !== 'kubectl' || command === '') return undefined;
  const unknown = flags.find(({ isKnown, name, word }) => !isKnown && name !== 'help' && word.text.startsWith('--'));
  if (unknown) return `error: unknown flag: --${unknown.name}`;
  if (attempt.around.kinds.length === 0 || flags.some(({ name }) => OTHER_SOURCES.includes(name))) return undefined;
  return unknownType(attempt) ?? missingObject(attempt) ?? takenName(attempt);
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
  if (!target || !PLAIN_NAME.test(target.name) || !around.objects.knows(target.kind)) return undefined;
  // kubectl describe also takes the start of a name.
  const isPrefix =
    call.command === 'describe' &&
    around.objects.list(target.kind, attempt.namespace).some(({ metadata }) => metadata.name.startsWith(target.name));
  if (isPrefix || objectNamed(attempt, target.name, [target.kind])) return undefined;
  return `Error from server (NotFound): ${findKind(around.kinds, target.kind)?.resource} "${target.name}" not found`;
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
