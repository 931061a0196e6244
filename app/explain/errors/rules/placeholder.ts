import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { findKind } from '../../objects/kinds.ts';
import { ANY_ERROR } from '../error-patterns.ts';
import { replace, type Failure, type Rule } from '../failure.ts';
import { containerNames, namesOf, POD_COMMANDS, targetObject } from '../targets.ts';
import { listOf, pluralOf } from '../wording.ts';

const BRACKETED = /(?<=[\s=/:])(?:<[a-z][\w -]*>|\[[a-z][\w-]*\](?=\s|$)|\{[a-z][\w-]*\}(?=\s|$))/i;
const CAPITALS =
  /(?<=[\s/]|--[\w-]+=)(?:[A-Z]+[_-])*(?:NAME|POD|NODE|NAMESPACE|DEPLOYMENT|SERVICE|CONTAINER|FILE|FILENAME|IMAGE|TYPE|KIND|RELEASE|CHART|REVISION|COUNT|NUMBER|PORT)(?=\s|$|\/)|(?<=[\s/])(?:your-)?(?:pod|node|deployment|service)[_-]?name(?=\s|$)/g;

/** The kind of object whose name belongs at that place in the line. */
function kindMeant(failure: Failure, text: string, index: number): string | undefined {
  const { line, call, around } = failure;
  const before = /([\w.-]+)[\s/=]+$/.exec(line.slice(0, index))?.[1] ?? '';
  if (before === '-n' || before === '--namespace') return 'Namespace';
  // The value of a flag, such as --image=IMAGE, is not the name of an object.
  const isValue = call.flags.some(({ word, valueWord = word }) => word.start < index && index < valueWord.end);
  if (
    call.tool !== 'kubectl' ||
    /^(create|run)/.test(call.command) ||
    isValue ||
    /^(-c|--container|--image|--target)$/.test(before)
  )
    return undefined;
  const named = /pod|node|deployment|service/i.exec(text)?.[0];
  return (
    findKind(around.kinds, before)?.kind ??
    findKind(around.kinds, named ?? (POD_COMMANDS.has(call.command) ? 'pod' : ''))?.kind
  );
}

export const placeholder: Rule[] = [
  {
    when: ANY_ERROR,
    explain(failure) {
      const { line, output, call } = failure;
      if (!call.tool && failure.program.text !== 'lab') return undefined;
      // Quoted text and a container's command may contain anything.
      const typed = line
        .slice(0, call.rest[0]?.start)
        .replaceAll(/'[^']*'|"[^"]*"|<<[^]*/g, (text) => '_'.repeat(text.length));
      const match = BRACKETED.exec(typed) ?? [...typed.matchAll(CAPITALS)].find(([word]) => output.includes(word));
      if (!match) return undefined;
      const [text] = match;
      const kind = kindMeant(failure, text, match.index);
      const brackets = /^\W/.test(text) ? ', without the brackets' : '';
      const isContainer = /(?:--target|--container|-c)[= ]$/.test(line.slice(0, match.index));
      // In kubectl debug, -c names a new container.
      const isNew = call.command === 'debug' && !/--target[= ]$/.test(line.slice(0, match.index));
      const containers = isContainer && !isNew ? containerNames(targetObject(failure)) : [];
      if (containers[0])
        return {
          explanation: `${text} is a placeholder. Replace it with the container's name, ${listOf(containers, 'or')}${brackets}.`,
          fix:
            containers.length === 1
              ? failure.edited({ start: match.index, end: match.index + text.length, text: containers[0] })
              : undefined,
        };
      if (!kind) return { explanation: `${text} is a placeholder. Replace it with your own value${brackets}.` };
      // The shell takes the word after a closing > for a file, so the parsed flags may lack -n.
      const namespace = / -n ([a-z][\w-]*)/.exec(line)?.[1] ?? failure.around.kubeconfig.namespace;
      const objects = failure.around.objects.list(kind);
      const names = namesOf(objects.filter(({ metadata }) => (metadata.namespace ?? namespace) === namespace));
      const inner = text.replaceAll(/^\W|\W$/g, '');
      const name = names.includes(inner) ? inner : names.length === 1 ? names[0] : undefined;
      const example = names[0] && !name ? `, such as ${names[0]}` : '';
      const scope = findKind(failure.around.kinds, kind)?.namespaced ? failure.namespaceFlag(namespace) : '';
      return {
        explanation: `${text} is a placeholder. Replace it with the name of your ${kind}${example}${brackets}.`,
        fix: name
          ? failure.edited({ start: match.index, end: match.index + text.length, text: shellWord(name) })
          : `kubectl get ${pluralOf(kind).toLowerCase()}${scope}`,
      };
    },
  },
  {
    when: /^\S+ (?:env updated|labeled|annotated)$/m,
    program: 'kubectl',
    explainsSuccess: true,
    explain(failure) {
      const pair = failure.call.args.find(({ text }) => /^(?:KEY|VARIABLE)=|^NAME=VALUE$/.test(text));
      if (!pair) return undefined;
      return {
        explanation: `${pair.text.replace(/=(?!VALUE$).*/, '')} is a placeholder, and kubectl stored it as typed. Remove it, then use your own name and value.`,
        fix: failure.edited(replace(pair, pair.text.replace(/=.*/, '-'))),
      };
    },
  },
  {
    // Each of these errors is about a word that begins with =, which is what an empty variable leaves.
    when: /no need to specify a resource type|at least one (?:label|annotation) update|^(?:\S*\/|-)?bash: (?:line \d+: )?=\S*: command not found/m,
    explain(failure) {
      const word = failure.call.words.find(({ raw }) => /^\$[A-Za-z_]\w*=/.test(raw));
      if (!word) return undefined;
      return {
        explanation: `The shell replaced ${word.raw.split('=')[0]} with its value, which is empty. To set a variable, write its name without $.`,
        fix: failure.edited(replace(word, word.raw.slice(1))),
      };
    },
  },
  {
    when: /flag needs an argument|is a required argument|no name was specified|name may not be empty|must be specified|must have a single resource and name|exactly one NAME is required, got 0/,
    explain({ call }) {
      const variable = call.words.map(({ text }) => /(?:^|\/)(\$\{?\w+\}?)$/.exec(text)?.[1]).findLast(Boolean);
      if (!call.tool || !variable) return undefined;
      return {
        explanation: `The shell variable ${variable} is empty in this terminal. Set it first, or type its value.`,
      };
    },
  },
];
