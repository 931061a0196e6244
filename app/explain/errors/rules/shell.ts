import { insertBefore, replace, type Command } from '../command/command.ts';
import { ANY_ERROR, assignment } from '../command/shells.ts';
import { placeholderOfAnyText } from './placeholder.ts';
import { group, type Advice, type Rules } from './rule.ts';

export const SENTENCE =
  /^(how|what|what's|why|which|when|who|can|could|is|are|does|i|please|show|tell|give|the|my) \w/i;

/** An input method for Japanese or Chinese types these in the place of ASCII. After its own letters they are meant. */
const FULL_WIDTH = /(?<![\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}])[\u3000\u30fc\uff01-\uff5e]+/u;
const QUOTED_OR_FULL_WIDTH = new RegExp(`("[^"]*"|'[^']*')|${FULL_WIDTH.source}`, 'gu');

function fullWidth({ line }: Command): Advice {
  // Its hyphen key types the mark for a long vowel.
  const halfWidth = (text: string): string => text.normalize('NFKC').replaceAll('\u30fc', '-');
  const fix = line.replaceAll(QUOTED_OR_FULL_WIDTH, (found, quoted?: string) => quoted ?? halfWidth(found));
  const first = line.split('').find((character, index) => character !== fix[index]);
  const what = first === '\u3000' ? 'a full-width space' : `the full-width character ${first}`;
  return (
    fix !== line &&
    !line.includes('<<') && {
      explanation: `The command contains ${what}, which is not the same as the plain one. Switch your input method to half-width letters.`,
      fix,
    }
  );
}

function typography({ line }: Command): Advice {
  const fix = line
    .replaceAll(/[\u00a0\u2000-\u200a\u202f\u205f]/g, ' ')
    .replaceAll(/[\u00ad\u200b\u200e\u200f\u2060\ufeff]/g, '')
    .replaceAll(/(?<=\s)[-\u2010-\u2015\u2212]*[\u2010-\u2015\u2212]-?(?=([a-z-]*))/gi, (_, flag: string) =>
      flag.length === 1 || /^(it|ti|oyaml|owide|ojson)$/.test(flag) ? '-' : '--',
    )
    .replaceAll(/[\u2010-\u2013]/g, '-')
    .replaceAll(/[“”„]/g, '"')
    .replaceAll(/[‘’]/g, "'");
  const dash = /[\u2010-\u2015\u2212]/.test(line) && 'a typographic dash in the place of plain hyphens (-)';
  const what = dash || (/[“”„‘’]/.test(line) ? 'curly quotes' : 'an invisible character, such as a non-breaking space');
  return (
    fix !== line &&
    !line.includes('<<') && {
      explanation: `The command contains ${what}. This comes from copying formatted text.`,
      fix,
    }
  );
}

/** Values that a shell would split or expand: a selector, JSONPath, a schedule and JSON. */
const NEEDS_QUOTES =
  /(?<=(?:-l|--selector)[ =])[^'"]*\)|(?<=jsonpath=)\{.*\}|(?<=custom-columns=)[^\s'"]*[[*]\S*|(?<=--schedule[= ])(?:[\d*/,-]+ ){4}[\d*/,-]+|(?<=(?:-p|--patch)[= ])(?:[{[].*[}\]]|"[{[]+".*")/;

function missingQuotes(command: Command, value: string): Advice {
  const { line, output, around } = command;
  // Bash passes on a pattern that matches no file, so there the error is about something else.
  const isMangled = /[\s"(]/.test(value) || around.shell === 'powershell' || /^(zsh|fish): /m.test(output);
  const fix = line.replace(value, () => command.quote(value.replace(/^"(.*)"$/, '$1')));
  return (
    isMangled && {
      explanation: 'The shell reads spaces, brackets, quotes and * itself. Put that whole value in quotes.',
      fix,
    }
  );
}

/** The shell refused the line, or passed on something other than what the learner meant. */
export const SHELL: Rules = group(
  { when: ANY_ERROR },
  {
    'pasted-prompt': {
      when: new RegExp(`${ANY_ERROR.source}|no job control|no such job`, 'm'),
      typed:
        /^(?!(?:kubectl|k|helm) )(?:([$%❯]|\S*@\S+[$#%]|[\w~./-]+ ?[$%]|PS \S*>)\s+(?=[a-z])|(\$)(?=kubectl|helm))/,
      say: '"$1" is the prompt, not part of the command. Type the command without it.',
      rewrite: '',
    },
    'full-width': { say: fullWidth },
    'pasted-typography': { say: typography },
    'pasted-backslash': {
      typed: / \\ +/,
      say: 'A backslash continues a command only at the very end of a line. On one line, leave it out.',
      rewrite: ' ',
    },
    'pasted-in-quotes': {
      typed: /^(["'`])((?:kubectl|helm|lab) [^"'`]+)\1$/,
      say: 'The $1 marks around the command are not part of it. Type it without them.',
      rewrite: '$2',
    },
    'foreign-continuation': {
      typed: /\s\\\s*$/,
      say: ({ around: { shell } }) =>
        /^(powershell|cmd)$/.test(shell) &&
        `In this shell, ${shell === 'cmd' ? '^' : 'a backtick (`)'} continues a line, not a backslash.`,
    },
    placeholder: { say: placeholderOfAnyText },
    'unclosed-quote': {
      when: /looking for matching `(["'])'|unmatched (["'])|missing the terminator: (["'])/,
      say: ({ line }, quote) =>
        SENTENCE.test(line)
          ? 'The terminal runs commands, not sentences. It read the apostrophe as the start of a quote.'
          : { explanation: `A quote (${quote}) is opened and never closed.`, fix: line + quote },
    },
    'missing-quotes': { program: 'tool', typed: new RegExp(`(${NEEDS_QUOTES.source})`), say: missingQuotes },
    'single-quotes-in-cmd': {
      typed: /'([^']*)'/,
      say: (command, value) =>
        command.around.shell === 'cmd' && {
          explanation: 'cmd knows only double quotes, and passes single ones on as text.',
          fix: command.line.replace(`'${value}'`, () => command.quote(value)),
        },
    },
    'json-in-powershell': {
      when: /invalid character|unable to parse|cannot unmarshal/,
      typed: /'[{[][^'\\]*"[^'\\]*'/,
      say: ({ around }) =>
        around.shell === 'powershell' &&
        'Before version 7.3, PowerShell removes double quotes from an argument. Write each as \\", or put the patch in a file and use --patch-file.',
    },
    'unmatched-pattern': {
      when: /no matches found: (\S+)|No matches for wildcard '(.+?)'/,
      say: 'The shell read $1 as a pattern for file names, and no file matches. If it is meant as text, put it in quotes.',
    },
    assignment: {
      typed: /^(export )?\$?(\w+) *= *([^=\s]\S*|".*"|'.*')$/,
      say({ line, around }) {
        const [, exported, name = '', value = ''] = /^(export )?\$?(\w+) *= *(.*)$/.exec(line)!;
        const fix = assignment(name, value, !!exported, around.shell);
        return fix !== line && { explanation: `In this shell, a variable is set like this: ${fix}`, fix };
      },
    },
    'dollar-before-key': {
      program: 'tool',
      typed: / \$([A-Za-z_]\w*)=/,
      say: 'The shell replaced $$1 with its value, which is empty. To set a key, write its name without $.',
      rewrite: ' $1=',
    },
    'empty-variable': {
      program: 'tool',
      when: /flag needs an argument|is a required argument|no name was specified|name may not be empty|must be specified|single resource and name|NAME is required, got 0/,
      typed: /[ /](\$\{?\w+\}?)(?: |$)/,
      say: 'The shell variable $1 is empty in this terminal. Set it first, or type its value.',
    },
    'and-sign': {
      program: 'kubectl',
      when: /^/,
      explainsSuccess: true,
      typed: /(&&?) *(\S.*)$/,
      say(command, sign, rest) {
        const said = `In the shell, ${sign} ends a command, so kubectl did not get ${rest}.`;
        if (command.flag('selector') && /^[\w./-]+=[\w.-]+$/.test(rest)) return `${said} A comma joins labels.`;
        const isObject = command.kindOf(rest.split(/[ /]/)[0]) && /^(get|describe|delete)$/.test(command.verb);
        return isObject && { explanation: `${said} That needs a command of its own.`, fix: `${command.name} ${rest}` };
      },
    },
    'lost-backslash': {
      typed: /\s([\w.:]*(?:\\[\w.-]+)+)/,
      say: ({ line, output }, path) =>
        output.includes(path.replaceAll('\\', '')) && {
          explanation: 'This shell removes backslashes. Write a forward slash.',
          fix: line.replace(path, path.replaceAll('\\', '/')),
        },
    },
    'git-bash-path': {
      program: 'tool',
      when: /path "(\/.+?)" (?:does not exist|not found)| (\/[^:\n]+): The system cannot find/,
      say: ({ around }, path) =>
        around.isWindows &&
        around.shell === 'bash' &&
        !around.node &&
        `Only Git Bash understands the path ${path}. A Windows program needs a relative path, or one that starts with a drive, such as C:/.`,
    },
    'unfinished-line': {
      typed: /[^<]*(\||&&|>+)$/,
      say: 'The line ends with $1. Something must follow it: a file name after >, or else a command.',
    },
    'history-expansion': {
      when: /: (\S+): event not found|event not found: (\S+)/,
      say: 'The shell reads ! as a command from its history. Put the text with ! in single quotes.',
    },
    'unclosed-bracket': {
      when: /^\S*bash: .*(?:looking for matching|missing) `([)}\]])'/m,
      say: 'A closing $1 is missing.',
    },
    'syntax-error': {
      when: /^\S*(?:bash: .*syntax error near unexpected token|zsh: parse error near) `(.+)'/m,
      say({ line }, token) {
        const said = `The shell did not expect ${/^(newline|\\n)$/.test(token) ? 'the line to end' : token} there.`;
        if (/\b(for|while|until) /.test(line)) return `${said} A loop has the form: …; do COMMAND; done`;
        if (/^[a-z]+$/.test(token) && token !== 'newline')
          return `${said} That word belongs to a block, such as an if or a loop.`;
        return `${said} It reads ( ) ; & | < and > itself, so text that contains them needs quotes.`;
      },
    },
    'bad-variable': {
      when: /^\S*sh: .*(?:bad substitution|not a valid identifier)/m,
      say: "The shell cannot read a variable's name here. A name has only letters, digits and underscores.",
    },
    'empty-redirection': {
      when: /(\S+): ambiguous redirect/,
      say: 'A redirection needs one file name, and $1 is empty or several words.',
    },
    'redirection-outside': {
      program: 'kubectl',
      when: /sh: (?:line \d+: )?(\S+): (?:Permission denied|No such file)/,
      typed: / -- [^'"]*[<>]/,
      say: (command, path) =>
        command.others.some(({ text }) => text === path) &&
        `Your own shell handles < and >, so ${path} is a file here, not in the container.`,
    },
    'pipe-to-file': {
      typed: /\| *(\S+\.(?:ya?ml|json|txt))$/,
      say: '| sends output to a program. To save it in a file, use >.',
      rewrite: '> $1',
    },
    'missing-redirection': {
      program: 'kubectl',
      when: /exactly one NAME|" not found|output format ".*\./,
      typed: /(-o[ =]?(?:yaml|json)) ([\w./-]+\.(?:ya?ml|json))$/,
      say: 'kubectl read $2 as a name. A > before it saves the output to that file.',
      rewrite: '$1 > $2',
    },
    'names-from-pipe': {
      program: 'kubectl',
      when: /no name was specified|must provide one or more resources|must specify the type/,
      say: (command) =>
        /\|\s*$/.test(command.line.slice(0, command.program.start)) && {
          explanation: 'kubectl does not read names from a pipe. xargs turns them into arguments.',
          fix: command.edited(insertBefore(command.program, 'xargs')),
        },
    },
    'exe-suffix': {
      when: /\.exe: command not found|command not found: \S+\.exe/,
      say: (command) =>
        command.tool && {
          explanation: 'In this shell, the name of a program has no .exe.',
          fix: command.edited(replace(command.program, command.tool)),
        },
    },
  },
);
