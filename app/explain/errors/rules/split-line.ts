import { parseCommandLine } from '../command-line.ts';
import { replaceValue, type Rule } from '../failure.ts';
import { findKind } from '../../objects/kinds.ts';

/** `&` written for "and". The shell ends the command there, so kubectl acts on less than was typed. */
export const splitLine: Rule = {
  when: /^/,
  typed: /&/,
  program: 'kubectl',
  explainsSuccess: true,
  explain(failure) {
    const { line, call, around } = failure;
    const end = call.words.at(-1)!.end;
    const [, sign, rest = ''] = /^ *(&&?) *(\S.*)$/.exec(line.slice(end)) ?? [];
    const [next] = parseCommandLine(rest);
    if (!sign) return undefined;
    const said = `In the shell, ${sign} ends a command, so kubectl did not get ${rest}`;
    const selector = failure.flag('selector');
    if (selector && /^[\w./-]+=[\w.-]+$/.test(rest)) {
      const { start, text } = replaceValue(selector, `${selector.value},${rest}`);
      const isLast = (selector.valueWord ?? selector.word).end === end;
      return {
        explanation: `${said} and selected only by ${selector.value}. A comma joins labels.`,
        fix: isLast && call.command !== 'delete' ? line.slice(0, start) + text : undefined,
        topic: 'labels-and-selectors',
      };
    }
    if (!findKind(around.kinds, next?.words[0]?.text ?? '') || !/^(get|describe|delete)$/.test(call.command))
      return undefined;
    return { explanation: `${said} at all. That needs a command of its own.`, fix: `kubectl ${call.command} ${rest}` };
  },
};
