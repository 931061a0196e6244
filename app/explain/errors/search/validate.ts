import type { Command } from '../command/command.ts';
import { MANIFEST } from '../command/files.ts';
import { containersOf } from '../command/images.ts';
import type { Flag } from '../command/invocation.ts';
import { namesOf, objectNamed, objectsOf, targetObject } from '../command/targets.ts';
import { flagsOf, subcommandsOf, type Tool } from '../command/tools.ts';
import { argumentProblems, fileProblems, kindProblems } from './arguments.ts';
import { formOfFlag, REQUIRED_FLAGS } from './flag-values.ts';
import type { Problem } from './problem.ts';

/** Their value is a path, or `key=path`. */
const FILE_FLAGS = /^(filename|kustomize|values|from-file|from-env-file|patch-file|cert|key|kubeconfig)$/;

/** Why a command must fail, in the order in which its program would notice. Empty if it may work. */
export function validate(command: Command): Problem[] {
  const { tool, verb, flags, args, words, rest } = command;
  if (!tool || command.flag('help') || /^(help|options)$/.test(args[0]?.text ?? '')) return [];
  const unread = subcommandProblems(command, tool);
  if (unread.length > 0) return unread;
  const choices = () => flagsOf(tool, verb).map(({ name }) => name);
  const unknown = flags.filter(({ isKnown }) => !isKnown);
  if (unknown.length > 0)
    return unknown.map((flag) => ({ type: 'unknown-flag', word: flag.word, text: flag.name, flag, choices }));
  // The shell may expand a word into anything.
  if (words.some((word) => !rest.includes(word) && /^[^']*[$`]/.test(word.raw))) return [];
  if (rest[0] && !/^(exec|run|debug|create|set env)/.test(verb))
    return [{ type: 'extra-argument', word: rest[0], text: '--' }];
  const problems = [
    ...flags.flatMap((flag) => valueProblems(command, flag)),
    ...missingFlags(command),
    ...namespaceProblems(command),
    ...argumentProblems(command),
  ];
  return problems.toSorted((a, b) => Number(isAboutCluster(a)) - Number(isAboutCluster(b)));
}

/** Whether a problem lies in what the cluster holds, and not in the command's form. */
export const isAboutCluster = ({ type }: Problem): boolean =>
  /^(unknown-namespace|missing-object|missing-container|name-taken)$/.test(type);

function subcommandProblems(command: Command, tool: Tool): Problem[] {
  const { verb, args, verbWords } = command;
  const children = subcommandsOf(tool, verb);
  const runsByItself =
    /^(apply|cluster-info)$/.test(verb) || (verb === 'create' && (!args[0] || command.flag('filename')));
  if (children.length === 0 || (tool === 'kubectl' && runsByItself)) return [];
  if (args[0]) return [{ type: 'unknown-command', word: args[0], text: args[0].text, choices: () => children }];
  const isBegun = verb !== '' || command.flags.some(({ isKnown }) => isKnown);
  return isBegun ? [{ type: 'missing-argument', word: verbWords.at(-1) ?? command.program, text: 'subcommand' }] : [];
}

function valueProblems(command: Command, flag: Flag): Problem[] {
  const { name, value, takesValue, valueWord, word = flag.word } = { ...flag, word: flag.valueWord };
  const isNextFlag = /^--?[a-z]/i.test(valueWord?.raw ?? '');
  if (takesValue && (value === undefined || isNextFlag || (value === '' && formOfFlag(command, name))))
    return [{ type: 'missing-value', word: flag.word, text: name, flag }];
  if (!value) return [];
  const form = formOfFlag(command, name);
  if (form && !form.fits.test(value))
    return [{ type: 'bad-value', word, text: value, flag, choices: () => form.choices ?? [] }];
  if (FILE_FLAGS.test(name)) return fileProblems(command, word, value.replace(/^[\w.-]+=/, ''));
  if (name === 'resource') return kindProblems(command, word, value.replaceAll(/\/\w+|\*/g, ''));
  const { contexts } = command.around.kubeconfig;
  if (/^(kube-)?context$/.test(name) && contexts.length > 0 && !contexts.includes(value))
    return [{ type: 'unknown-context', word, text: value, choices: () => contexts }];
  return [];
}

function missingFlags(command: Command): Problem[] {
  if (command.tool !== 'kubectl') return [];
  const needed = REQUIRED_FLAGS.filter(([verbs]) => verbs.test(command.verb)).map(([, names]) => names);
  const containers = command.verb === 'expose' ? containersOf(targetObject(command)) : [];
  if (containers.length > 0 && containers.every(({ ports }) => !ports?.length)) needed.push('port|cluster-ip');
  // `kubectl get pod.yaml`
  if (
    command.args.length === 1 &&
    /^(get|describe|delete)$/.test(command.verb) &&
    /^[^/]+$|^\./.test(command.args[0]!.text)
  )
    if (MANIFEST.test(command.args[0]!.text)) needed.push('filename');
  return needed
    .filter((names) => !command.flag(...names.split('|')))
    .map((names) => ({ type: 'missing-flag', word: command.words.at(-1)!, text: names.split('|')[0]! }));
}

function namespaceProblems(command: Command): Problem[] {
  const { value, word, valueWord = word } = command.flag('namespace') ?? {};
  const isUnused =
    /^(config|template|lint|create namespace)/.test(command.verb) || command.flag('dry-run', 'create-namespace');
  if (!value || !valueWord || isUnused || !command.around.objects.knows('Namespace')) return [];
  if (objectNamed(command, value, ['Namespace'])) return [];
  const choices = () => namesOf(objectsOf(command, 'Namespace'));
  return [{ type: 'unknown-namespace', word: valueWord, text: value, choices }];
}
