import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import type { Command } from '../command/command.ts';

/** `tool`: kubectl, helm or `lab why`. `other`: any other program on the learner's computer. `node`: any on a node. */
type Program = 'kubectl' | 'helm' | 'lab' | 'tool' | 'other' | 'node' | 'any';
/** Nothing, when the rule is not sure. */
export type Advice = CommandHelp | string | undefined | false;

/** One kind of mistake that the validator cannot see. */
export interface Rule extends Pick<CommandHelp, 'topic' | 'mayBeIntended' | 'cause'> {
  /** What the output must contain. */
  readonly when: RegExp;
  /** What the line must contain. */
  readonly typed?: RegExp;
  readonly program?: Program;
  /** Which commands of the line it is about, where `program` cannot say that. */
  readonly isFor?: (command: Command) => boolean;
  /** Also tried when the exit status is 0. */
  readonly explainsSuccess?: boolean;
  /** Also tried on what a program in a container or on another machine printed. */
  readonly holdsAnywhere?: boolean;
  /** It only points at the message, so the record of the request says more. */
  readonly isGeneral?: boolean;
  /** Gets the groups of `when` and `typed` that matched. In a text they are `$1`, `$2`…, and `$0` is the command's name. */
  readonly say: string | ((command: Command, ...groups: string[]) => Advice | Promise<Advice>);
  /** The fix, in one of three ways: a command, in which `$n` is the namespace flag, */
  readonly fix?: string;
  /** words to add to the typed command, */
  readonly add?: string;
  /** or a replacement for what `typed` matched. */
  readonly rewrite?: string;
}

export type Rules = Readonly<Record<string, Rule>>;

/** Rules by their ids, with the properties that they share. */
export const group = (
  shared: Partial<Rule>,
  rules: Readonly<Record<string, Partial<Rule> & Pick<Rule, 'say'>>>,
): Rules => Object.fromEntries(Object.entries(rules).map(([id, rule]) => [id, { when: /^/, ...shared, ...rule }]));

export function isAbout({ program = 'any', isFor }: Rule, command: Command): boolean {
  if (isFor) return isFor(command);
  const { tool, around } = command;
  // `lab error --command` is not told the node.
  if (program === 'node') return around.node !== undefined || /^(sudo )?(kubeadm|crictl) /.test(command.line);
  if (program === 'other') return !tool && !around.node;
  return program === 'any' || program === (tool ?? command.program.text) || (program === 'tool' && !!tool);
}

export async function apply(rule: Rule, command: Command): Promise<CommandHelp | undefined> {
  const { when, typed, say, topic, mayBeIntended, cause } = rule;
  const matches = [when.exec(command.output), typed?.exec(command.line)];
  const groups = matches.flatMap((match) => match?.slice(1) ?? []).filter((one) => one !== undefined);
  const filled = (text: string, written: (group: string) => string): string =>
    text.replaceAll(/\$([\dn])/g, (_, key: string) =>
      key === 'n' ? command.namespaceFlag() : key === '0' ? command.name : written(groups[Number(key) - 1] ?? ''),
    );
  const advice = typeof say === 'string' ? filled(say, String) : await say(command, ...groups);
  if (!advice) return undefined;
  const fix =
    (rule.fix && filled(rule.fix, (one) => command.quote(one))) ??
    (rule.add && command.edited(command.append(rule.add))) ??
    (rule.rewrite === undefined ? undefined : command.line.replace(typed!, rule.rewrite));
  return { topic, mayBeIntended, cause, fix, ...(typeof advice === 'string' ? { explanation: advice } : advice) };
}
