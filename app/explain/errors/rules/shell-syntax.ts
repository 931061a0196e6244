import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { ANY_ERROR } from '../error-patterns.ts';
import { insertBefore, replace, type Rule } from '../failure.ts';
import { SENTENCE_START } from './not-a-command.ts';

export const shellSyntax: Rule[] = [
  {
    when: /unexpected EOF while looking for matching `(["'])'|unmatched (["'])/,
    explain({ line }, bashQuote, zshQuote) {
      const quote = bashQuote || zshQuote;
      if (SENTENCE_START.test(line.split(' ')[0]!))
        return {
          explanation: 'The terminal runs commands, not sentences. It read the apostrophe as the start of a quote.',
        };
      return { explanation: `A quote (${quote}) is opened and never closed.`, fix: line + quote };
    },
  },
  {
    when: /syntax error near unexpected token `\('|no matches found: |unknown file attribute/,
    explain({ line, call }) {
      if (!call.tool) return undefined;
      const value = /(?<=(?:-l|--selector)[ =])[^'"]*\)|(?<=jsonpath=|custom-columns=)[^\s'"]+/.exec(line)?.[0];
      return {
        explanation: 'The shell reads parentheses, brackets and * itself. Put that argument in single quotes.',
        fix: value && line.replace(value, () => shellWord(value)),
      };
    },
  },
  {
    when: ANY_ERROR,
    program: 'shell',
    explain({ line }) {
      const [, start, value] = /^((?:export |alias )?\w+)(?: += *|= +)(\S.*)$/.exec(line) ?? [];
      if (!start) return undefined;
      return { explanation: 'The shell allows no spaces around = in an assignment.', fix: `${start}=${value}` };
    },
  },
  {
    when: /syntax error near unexpected token `(newline|\||&&)'|syntax error: unexpected end of file/,
    explain({ line }) {
      const last = /(\||&&|>+)$/.exec(line)?.[1];
      if (!last) return undefined;
      if (/^<.*>$/.test(line))
        return { explanation: 'This is not a command. An answer to a question goes in the field under that question.' };
      return {
        explanation: `The line ends with ${last}, which must be followed by ${last.includes('>') ? 'a file name' : 'another command'}.`,
      };
    },
  },
  {
    when: /^(\S+\.ya?ml): line \d+: \w+:: (?:command )?not found/m,
    program: 'shell',
    explain: (_, name) => ({
      explanation: `${name} is a manifest, not a script. kubectl sends it to the cluster.`,
      fix: `kubectl apply -f ${shellWord(name)}`,
    }),
  },
  {
    when: /^[Uu]sage: grep /m,
    program: 'shell',
    explain: ({ program, call }) =>
      program.text === 'grep' && call.args.length === 0
        ? { explanation: 'grep needs the text to look for.' }
        : undefined,
  },
  {
    when: /^(\w+): (?:invalid|illegal|unrecognized|unknown) option/m,
    program: 'shell',
    explain(failure, name) {
      if (failure.program.text !== name) return undefined;
      const long = failure.call.args.find(({ text }) =>
        /^-(decode|help|version|color|recursive|all|wrap)\b/.test(text),
      );
      if (long)
        return {
          explanation: `A long option takes two dashes: -${long.text}.`,
          fix: failure.edited(replace(long, `-${long.raw}`)),
        };
      const typed = /option (?:-- )?'?([\w-]+)/.exec(failure.output)?.[1] ?? '';
      if (/^-*$/.test(typed)) return undefined;
      const pattern = name === 'grep' && ' To search for text that starts with a dash, put -e before it.';
      return {
        explanation: `${name} has no option ${typed.startsWith('-') ? typed : `-${typed}`}.${pattern || ''}`,
        fix: `${name} --help`,
      };
    },
  },
  {
    when: /^jq: (?:error.*)?(syntax error|parse error|Cannot index|is not defined)/m,
    program: 'shell',
    explain({ program, line }, problem) {
      if (program.text !== 'jq') return undefined;
      if (problem === 'parse error')
        return /kubectl (?!.*json)/.test(line)
          ? { explanation: 'jq reads only JSON. Add -o json to the kubectl command.' }
          : undefined;
      return {
        explanation:
          "jq cannot apply this filter. A path starts with a dot, a list takes [], and the filter goes in single quotes: '.items[].metadata.name'",
      };
    },
  },
  {
    when: /^base64: invalid input/m,
    program: 'shell',
    explain: ({ program }) =>
      program.text === 'base64'
        ? { explanation: "The input is not base64. Decode one value alone, such as that of -o jsonpath='{.data.KEY}'." }
        : undefined,
  },
  {
    when: /bash: (?:line \d+: )?(?::\w+: command not found|fg: )/,
    explain({ line }) {
      const name = /^(?:%(\w+)%|\$env:(\w+))$/.exec(line)?.slice(1).join('');
      return name
        ? { explanation: `That is how Windows writes a variable. In this shell it is $${name}.`, fix: `echo $${name}` }
        : undefined;
    },
  },
  {
    when: /: (\S+): event not found/,
    explain: (_, word) => ({
      explanation: `The shell reads ${word} as a command from its history. Put the text with ! in single quotes.`,
    }),
  },
  {
    when: /: (\S+): Permission denied|permission denied: (\S+)/,
    program: 'shell',
    explain(failure, bashName, zshName) {
      const name = bashName || zshName;
      if (failure.program.text !== name) return undefined;
      if (/\.ya?ml$/.test(name))
        return {
          explanation: `${name} is a manifest, not a program. kubectl sends it to the cluster.`,
          fix: `kubectl apply -f ${shellWord(name)}`,
        };
      return {
        explanation: `${name} is not marked as executable. Run it with a shell, or use chmod +x first.`,
        fix: name.endsWith('.sh') ? failure.edited(insertBefore(failure.program, 'bash')) : undefined,
      };
    },
  },
  {
    when: /cd: (\S+): Not a directory|cd: not a directory: (\S+)/,
    program: 'shell',
    explain: (_, bashName, zshName) => ({
      explanation: `${bashName || zshName} is a file, and cd enters only folders.`,
      fix: `cat ${shellWord(bashName || zshName)}`,
    }),
  },
  {
    when: /^(?!rm: ).*?([^\s']+)'?: [Ii]s a directory/m,
    program: 'shell',
    explain: (_, name) => ({ explanation: `${name} is a folder, not a file.`, fix: `ls ${shellWord(name)}` }),
  },
];
