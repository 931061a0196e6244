import { closest } from '../../base/text/similar.ts';
import type { CommandHelp } from '../../contracts/explain/command-help.ts';
import type { Command } from './command/command.ts';

const KINDS = ['Namespace', 'Deployment', 'Service', 'Pod', 'ConfigMap', 'Secret', 'StatefulSet', 'Job'];

const namesIn = (line: string): string[] => line.match(/[a-z\d][a-z\d-]*/g) ?? [];

/**
 * A command and the cluster can disagree because of an earlier mistake. When the command has the name that the open
 * step asks for, the cluster is wrong, and the command must not be "corrected" to match it.
 */
export function keepingStepNames(command: Command, help: CommandHelp): CommandHelp {
  const { stepNames, objects } = command.around;
  if (!help.fix || command.verb === 'delete') return help;
  const [typed, offered] = [namesIn(command.line), namesIn(help.fix)];
  const wanted = stepNames.find((name) => typed.includes(name) && !offered.includes(name));
  if (!wanted) return help;
  const added = offered.filter((name) => !typed.includes(name) && !stepNames.includes(name));
  const kindOf = (name: string): string | undefined =>
    KINDS.find((kind) => objects.list(kind).some(({ metadata }) => metadata.name === name));
  const misspelled = closest(wanted, added);
  const kind = misspelled && kindOf(misspelled);
  if (kind && !kindOf(wanted))
    return {
      explanation: `This step needs the name ${wanted}, but you have a ${kind} ${misspelled}. An object cannot be renamed, so create it again as ${wanted}.`,
      fix: kind === 'Namespace' ? `kubectl create namespace ${wanted}` : undefined,
    };
  if (command.flag('namespace')?.value !== wanted || !added.some((name) => kindOf(name) === 'Namespace')) return help;
  return {
    ...help,
    explanation: `${help.explanation} This step works in ${wanted}, so create it there.`,
    fix: undefined,
  };
}
