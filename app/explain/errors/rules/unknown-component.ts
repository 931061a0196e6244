import { closestOrLonger } from '../../../base/text/similar.ts';
import { COMPONENT_GROUPS } from '../../../cluster/component-groups.ts';
import { COMPONENT_LABELS, kindOf } from '../../../shared/diagram/parts.ts';
import { replace, type Command } from '../command/command.ts';
import type { Advice } from './rule.ts';

const EVERYTHING = /^(-{0,2}all|-a|everything|cluster|\*)$/i;

/** For a name that `lab component` did not know. */
export function unknownComponent(command: Command): Advice {
  const typed = /no component named (\S+)\.(?: |$)/m.exec(command.output)?.[1];
  const [, , verb, ...names] = command.words;
  const word = names.find(({ text }) => text === typed);
  if (!typed || !verb || !word) return undefined;
  const what = `There is no component ${typed}.`;
  if (EVERYTHING.test(typed))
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
  const known = [...new Set([...COMPONENT_GROUPS, ...ids.map(kindOf), ...ids])];
  const labels = [...COMPONENT_LABELS].filter(([, name]) => known.includes(name)).map(([label]) => label);
  const meant = known.find((name) => name === `kube-${typed}`) ?? closestOrLonger(typed, [...known, ...labels]);
  if (!meant || meant === typed) return { explanation: what, fix: 'lab component list' };
  const name = COMPONENT_LABELS.get(meant) ?? meant;
  return { explanation: `${what} Did you mean ${name}?`, fix: command.edited(replace(word, name)) };
}
