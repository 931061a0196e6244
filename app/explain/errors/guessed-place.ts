// Another namespace or context may be another environment, so advice never offers to write to one that it guessed.
import type { CommandHelp } from '../../contracts/explain/command-help.ts';
import type { Command } from './command/command.ts';
import type { Flag } from './command/invocation.ts';
import { mention, targetOf } from './command/targets.ts';

/** Counting tells a namespace from an object of the same name, and `shop` from `shops`. */
function isAdded(name: string, fix: string, typed: string): boolean {
  const asWord = (line: string): number =>
    line
      .replaceAll(/\s-n/g, ' ')
      .split(/[^\w-]+/)
      .filter((word) => word === name).length;
  const asText = (line: string): number => line.split(name).length;
  return asWord(fix) > asWord(typed) || asText(fix) > asText(typed);
}

/** The flag by which a fix goes to a namespace or context that the learner did not choose. */
export function guessedPlace(fix: Command, typed: Command): Flag | undefined {
  return fix.flags.find(({ name, value = '' }) => {
    if (!/^(namespace|(kube-)?context)$/.test(name)) return false;
    // The server's NAMESPACE/NAME repeats what the learner's manifest said.
    const isChosen = name === 'namespace' && (value === typed.namespace || typed.output.includes(` ${value}/`));
    return !isChosen && isAdded(value, fix.line, typed.line);
  });
}

function lookAt(fix: Command, place: Flag): string {
  if (place.name !== 'namespace') return 'kubectl config get-contexts';
  if (fix.tool === 'helm') return `helm list${fix.namespaceFlag()}`;
  const target = targetOf(fix);
  return target ? `kubectl get ${mention(fix, target.kind, target.name)}` : 'kubectl get namespaces';
}

/** Offers to look at the guessed place, and leaves writing there to the learner. */
export const withLookInstead = (help: CommandHelp, fix: Command, place: Flag): CommandHelp => ({
  ...help,
  explanation: `${help.explanation} Check that it is the one you mean, then use ${place.name === 'namespace' ? '-n' : `--${place.name}`} ${place.value} in your command.`,
  fix: lookAt(fix, place),
  effect: 'read',
});
