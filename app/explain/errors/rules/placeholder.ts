import { PLACEHOLDER } from '../../../shared/placeholders.ts';
import type { Command } from '../command/command.ts';
import { containerNames, listing, namesOf, objectsOf, POD_VERBS, targetObject } from '../command/targets.ts';
import type { Advice, Rules } from './rule.ts';

const BRACKETED = /(?<=[\s=/:])(?:<[a-z][\w -]*>|\[[a-z][\w-]*\](?=\s|$)|\{[a-z][\w-]*\}(?=\s|$))/i;
/** Of other people's texts: `POD_NAME`, `your-pod-name`. */
const COMPOUND =
  /(?<=[\s/]|--[\w-]+=)(?:(?:[A-Z]+[_-])+(?:NAME|POD|NODE|NAMESPACE|DEPLOYMENT|SERVICE|CONTAINER|FILE|IMAGE|TYPE|KIND|RELEASE|CHART|REVISION|COUNT|NUMBER|PORT|TOKEN))(?=\s|$|\/)|(?<=[\s/])(?:your-)?(?:pod|node|deployment|service)[_-]?name(?=\s|$)/g;
const COMPLAINT =
  /^.*(?:error|not found|no such|can't|cannot|unable|unknown|invalid|bad |failed|resolve|not known|^lab: ).*$/im;
/** Such a complaint need not repeat the name. */
const FAILED_LOOK_UP = /not known|could not resolve/i;

/** A placeholder of the course explains whatever follows from it, so this is asked before the record of the request. */
export const LEFT_PLACEHOLDER: Rules = {
  placeholder: {
    when: COMPLAINT,
    typed: PLACEHOLDER,
    // A pipe hides the exit status.
    explainsSuccess: true,
    holdsAnywhere: true,
    say(command) {
      const complaints = command.output.match(new RegExp(COMPLAINT, 'gim'))?.join('\n') ?? '';
      const named = new Set(complaints.split(/[^\w$-]+/));
      const isBlamed = ([word]: RegExpExecArray): boolean =>
        named.has(word) || (/^(ADDRESS|HOST|URL|SERVICE)$/.test(word) && FAILED_LOOK_UP.test(complaints));
      // What grep finds repeats its pattern.
      const line = /^grep: /m.test(complaints) ? command.line : command.line.replaceAll(/\bgrep [^|;&]*/g, blank);
      const match = [...unquoted(line).matchAll(new RegExp(PLACEHOLDER, 'g'))].find(isBlamed);
      return match && replacing(command, match);
    },
  },
};

export function placeholderOfAnyText(command: Command): Advice {
  const { line, output, tool, around } = command;
  // A container's command may contain anything.
  const typed = unquoted(line.slice(0, command.rest[0]?.start));
  const match = BRACKETED.exec(typed) ?? [...typed.matchAll(COMPOUND)].find(([word]) => output.includes(word));
  return match && (!!tool || !!around.node || command.name === 'lab') && replacing(command, match);
}

const blank = (text: string): string => '_'.repeat(text.length);
const unquoted = (line: string): string => line.replaceAll(/'[^']*'|"[^"]*"|<<[^]*/g, blank);

function replacing(command: Command, match: RegExpExecArray): Advice {
  const { line, tool, verb, around } = command;
  const [text] = match;
  const isOwnArgument = tool !== undefined && match.index < (command.rest[0]?.start ?? line.length);
  const before = (isOwnArgument && /([\w.-]+)[\s/=]+$/.exec(line.slice(0, match.index))?.[1]) || '';
  const isObject =
    isOwnArgument && tool === 'kubectl' && !/^(create|run)/.test(verb) && !/^-[^-]*[^ift]$|^--/.test(before);
  const type = /^(-n|--namespace)$/.test(before)
    ? 'ns'
    : isObject && (command.kindOf(before) ? before : POD_VERBS.test(verb) && 'pod');
  const kind = command.kindOf(type || undefined)?.kind;
  // The shell takes the word after a closing > for a file, so the parsed flags may lack -n.
  const namespace = / -n ([a-z][\w-]*)/.exec(line)?.[1] ?? around.kubeconfig.namespace;
  const objects = kind
    ? objectsOf(command, kind).filter(({ metadata }) => (metadata.namespace ?? namespace) === namespace)
    : [];
  const names = /^(-c|--target)$/.test(before) ? containerNames(targetObject(command)) : namesOf(objects);
  const name = names.length === 1 ? names[0] : names.find((one) => one === text.slice(1, -1));
  const what = `${kind ? `the name of your ${kind}` : 'your own value'}${names[0] ? `, such as ${names[0]}` : ''}`;
  return {
    explanation: `${text} is a placeholder. Replace it with ${what}${/^\W/.test(text) ? ', without the brackets' : ''}.`,
    fix: name
      ? command.edited({ start: match.index, end: match.index + text.length, text: name })
      : kind && listing(command, kind),
  };
}
