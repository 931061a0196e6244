import { COMPONENT_GROUPS, meansEverything, nearestComponent } from '../../../cluster/component-groups.ts';
import { replace, type Command } from '../command/command.ts';
import type { Advice } from './rule.ts';

/** For a name that `lab component` did not know. */
export function unknownComponent(command: Command): Advice {
  const typed = /no component named (\S+)\.(?: |$)/m.exec(command.output)?.[1];
  const [, , verb, ...names] = command.words;
  const word = names.find(({ text }) => text === typed);
  if (!typed || !verb || !word) return undefined;
  const what = `There is no component ${typed}.`;
  // Starting everything would end a lesson that starts the components one by one.
  if (meansEverything(typed) && verb.text === 'start')
    return { explanation: `${what} Name the one that you want to start.`, fix: 'lab component list' };
  if (meansEverything(typed))
    return {
      explanation: `${what} Name the groups: control-plane stands for its five components, and each of the other three for that of every worker.`,
      fix: command.edited(replace(word, COMPONENT_GROUPS.join(' '))),
    };
  const ids = command.around.components.map(({ id }) => id);
  const onNode = ids.filter((id) => id.endsWith(`/${typed}`));
  if (onNode.length > 0)
    return {
      explanation: `${typed} is a node. Name its components, or switch its power with lab node ${verb.text}.`,
      fix: command.edited(replace(word, onNode.join(' '))),
    };
  const name = nearestComponent(typed, ids);
  if (!name || name === typed) return { explanation: what, fix: 'lab component list' };
  return { explanation: `${what} Did you mean ${name}?`, fix: command.edited(replace(word, name)) };
}
