import { findKind } from '../objects/kinds.ts';
import { parseCommandLine } from './command-line.ts';
import { Failure } from './failure.ts';
import { readInvocation } from './invocation.ts';
import { predictedError } from './predicted-error.ts';
import type { Surroundings } from './surroundings.ts';
import { objectNamed, POD_COMMANDS, targetObject } from './targets.ts';

const TAKES_PAIRS = /^(label|annotate|set (env|image))$/;
const TAKES_OBJECTS = /^(get|describe|delete|edit|scale|expose|rollout \w+)$/;
const PAIR = /^[\w./-]+=\S+$/;
const LABELS = /^[\w./-]+!?=[\w.-]*\w(,[\w./-]+!?=[\w.-]*\w)*$/;

/**
 * True only for a kubectl command whose every word is understood: its flags, kinds, objects and files all exist.
 * This is much stricter than that no error is predicted, so a guessed correction can be tested with it.
 */
export function isWellFormed(line: string, around: Surroundings): boolean {
  const [simple, ...more] = parseCommandLine(line);
  if (!simple || more.length > 0) return false;
  const attempt = new Failure(line, '', readInvocation(simple), around);
  const { tool, flags } = attempt.call;
  if (tool !== 'kubectl' || predictedError(attempt)) return false;
  const hasBadValue = flags.some(({ isKnown, name, value }) => !isKnown || !fitsFlag(name, value));
  return !hasBadValue && hasRightArguments(attempt);
}

function fitsFlag(name: string, value: string | undefined): boolean {
  if (name === 'selector') return LABELS.test(value ?? '');
  if (name === 'output') return /^(yaml|json|wide|name)$/.test(value ?? '');
  if (name === 'dry-run') return /^(client|server)$/.test(value ?? '');
  if (/^(replicas|port)$/.test(name)) return /^\d+$/.test(value ?? '');
  if (value === undefined) return !/^(filename|namespace|container|image|target|label-columns)$/.test(name);
  return /^[\w.].*(?<!\.)$/.test(value) && !value.includes('--');
}

function hasRightArguments(attempt: Failure): boolean {
  const { command, args, rest } = attempt.call;
  const words = args.map(({ text }) => text);
  if (rest.length > 0 && (rest.length === 1 || !/^(exec|debug|run)$/.test(command))) return false;
  if (attempt.flag('filename')) return /^(apply|diff|create|delete|get)$/.test(command) && words.length === 0;
  if (/^(run|create (deployment|namespace))$/.test(command))
    return words.length === 1 && /^[a-z][a-z\d-]*$/.test(words[0]!);
  if (command === 'explain') return words.length === 1 && isFieldPath(attempt, words[0]!);
  if (command === 'exec' && rest.length === 0) return false;
  if (command === 'debug' && (!attempt.flag('image') || targetObject(attempt)?.kind !== 'Pod')) return false;
  if (POD_COMMANDS.has(command)) return words.length === 1 && !!targetObject(attempt);
  if (TAKES_OBJECTS.test(command)) return namesObjects(attempt, words);
  const firstPair = words.findIndex((word) => word.includes('='));
  if (!TAKES_PAIRS.test(command) || firstPair < 0) return false;
  return namesObjects(attempt, words.slice(0, firstPair)) && words.slice(firstPair).every((word) => PAIR.test(word));
}

function isFieldPath({ around }: Failure, path: string): boolean {
  return /^\w+(\.\w+)*$/.test(path) && !!findKind(around.kinds, path.split('.')[0]!);
}

function namesObjects(attempt: Failure, [first = '', ...names]: readonly string[]): boolean {
  if (first.includes('/')) return names.length === 0 && !!targetObject(attempt);
  const kind = /^\w+$/.test(first) ? findKind(attempt.around.kinds, first)?.kind : undefined;
  if (!kind) return false;
  if (attempt.flag('selector') || attempt.flag('all-namespaces')) return names.length === 0;
  if (names.length === 0) return /^(get|describe)$/.test(attempt.call.command);
  return new Set(names).size === names.length && names.every((name) => objectNamed(attempt, name, [kind]));
}
