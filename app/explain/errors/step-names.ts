import { closest } from '../../base/text/similar.ts';
import type { CommandHelp } from '../../contracts/explain/command-help.ts';
import type { Failure } from './failure.ts';

const KINDS = ['Namespace', 'Deployment', 'Service', 'Pod', 'ConfigMap', 'Secret', 'StatefulSet', 'Job'];

const namesIn = (line: string): string[] => line.match(/[a-z\d][a-z\d-]*/g) ?? [];

/**
 * A command and the cluster can disagree because of an earlier mistake. When the command has the name that the open
 * step asks for, the cluster is wrong, and the command must not be "corrected" to match it.
 */
export function keepingStepNames(failure: Failure, help: CommandHelp): CommandHelp {
  const { stepNames, objects } = failure.around;
  if (!help.fix || failure.call.command === 'delete') return help;
  const [typed, offered] = [namesIn(failure.line), namesIn(help.fix)];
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
  if (failure.flag('namespace')?.value !== wanted || !added.some((name) => kindOf(name) === 'Namespace')) return help;
  return {
    ...help,
    explanation: `${help.explanation} This step works in ${wanted}, so create it there.`,
    fix: undefined,
  };
}
