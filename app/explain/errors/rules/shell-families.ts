import { shellWord } from '../../../contracts/explain/kubectl.ts';
import type { Rule } from '../failure.ts';

/** Errors of the shell and its common tools that no more exact rule explains. Each sentence fits its whole family. */
export const shellFamilies: Rule[] = [
  {
    when: /^\S*bash: .*syntax error near unexpected token `(.+)'/m,
    explain({ line }, token) {
      if (/^(fi|done|then|do|else|elif|esac|\})$/.test(token) && !/\b(if|for|while|until|case) |\{/.test(line))
        return {
          explanation: `${token} is a word of the shell's own language. It belongs to a block, such as an if or a loop, and none is open.`,
        };
      if (/^[|&;]+$/.test(token) && /(^|[|&;])\s*$/.test(line.slice(0, line.lastIndexOf(token))))
        return { explanation: `${token} needs a command before it.` };
      if (token === ';;' && !line.startsWith('case '))
        return { explanation: 'One ; is enough to end a command.', fix: line.replace(';;', ';') };
      const said = `The shell did not expect ${token === 'newline' ? 'the line to end' : token} there.`;
      if (/\b(for|while|until) /.test(line)) return { explanation: `${said} A loop has the form: …; do COMMAND; done` };
      if (/\bif /.test(line)) return { explanation: `${said} The form is: if TEST; then COMMAND; fi` };
      return { explanation: `${said} It reads ( ) ; & | < and > itself, so text that contains them needs quotes.` };
    },
  },
  {
    when: /^\S*bash: .*(?:looking for matching `([)}])'|missing `(\])')/m,
    explain: (_, bracket, square) => ({
      explanation: bracket ? `A closing ${bracket} is missing.` : `A test ends with ${square}, with a space before it.`,
    }),
  },
  {
    when: /^\S*bash: .*(?:bad substitution|not a valid identifier)/m,
    explain: () => ({
      explanation:
        "The shell cannot read a variable's name here. A name has only letters, digits and underscores, and does not start with a digit.",
    }),
  },
  {
    when: /^\S*bash: .*?(\S+): ambiguous redirect/m,
    explain: (_, word) => ({
      explanation: `A redirection needs one file name, and ${word} is empty or several words.`,
    }),
  },
  {
    when: /^\S*bash: (?:line \d+: )?(?:kill|fg|bg|wait|disown): .*(?:no such job|no job control)/m,
    explain: () => ({
      explanation: 'This terminal has no such background job. jobs lists those that it has.',
      fix: 'jobs',
    }),
  },
  {
    when: /kill: .*(?:arguments must be process or job IDs|not a pid or valid job spec|No such process)/,
    program: 'shell',
    explain: () => ({
      explanation:
        'kill takes the ID of a running process on your computer. To remove a Pod, use kubectl delete pod NAME.',
    }),
  },
  {
    when: /cd: OLDPWD not set/,
    program: 'shell',
    explain: () => ({
      explanation: 'cd - returns to the previous folder, and there is none yet. cd .. goes one folder up.',
    }),
  },
  {
    when: /bash: (?:line \d+: )?help: no help topics/,
    program: 'shell',
    explain: () => ({ explanation: "help describes only the shell's own commands. Try kubectl --help or lab help." }),
  },
  {
    when: /^No manual entry for (kubectl|helm|lab)/m,
    program: 'shell',
    explain: (_, name) => ({
      explanation: `${name} has no manual page here. Its help is built in.`,
      fix: `${name} --help`,
    }),
  },
  {
    when: /bash: (?:line \d+: )?type: (\S+): not found/,
    program: 'shell',
    explain: ({ around }, name) =>
      around.files.exists(name)
        ? { explanation: 'In this shell, type describes a command. cat prints a file.', fix: `cat ${shellWord(name)}` }
        : undefined,
  },
  {
    when: /^[gm]?awk: .*(?:syntax error|missing [)}]|runaway|unexpected newline|unterminated)|^[gm]?awk: .*\^ /m,
    program: 'shell',
    explain: () => ({
      explanation:
        "awk cannot read its program. Put all of it in single quotes and close each brace, as in awk '{print $1}'.",
    }),
  },
  {
    when: /cd: too many arguments/,
    program: 'shell',
    explain: () => ({ explanation: 'cd takes one folder. A name with spaces needs quotes.' }),
  },
  {
    when: /^(cp|mv|rm|mkdir|rmdir|touch): missing (?:destination )?(?:file )?operand/m,
    program: 'shell',
    explain: (_, name) => ({
      explanation: `${name} needs ${/^(cp|mv)$/.test(name) ? 'two paths: the source, then the destination' : 'a path after it'}.`,
    }),
  },
  {
    when: /^cp: -r not specified/m,
    program: 'shell',
    explain: () => ({ explanation: 'cp copies a folder only with -r.' }),
  },
  {
    when: /^(?:head|tail|sleep): invalid (?:number of \w+:|time interval) .(.+).$|^grep: (.+): invalid context length/m,
    program: 'shell',
    explain: (_, ...groups) => ({ explanation: `A number is expected in the place of "${groups.join('')}".` }),
  },
  {
    when: /^grep: (?:Unmatched|Invalid (?:regular|range|preceding)|Trailing backslash)/m,
    program: 'shell',
    explain: () => ({
      explanation:
        'grep reads the pattern as a regular expression, and this one is not valid. grep -F searches for plain text.',
    }),
  },
  {
    when: /^\s*$/,
    typed: /^kubectl describe [^|]+\| *grep +(?:"[a-z ]+"|'[a-z ]+'|[a-z]+) *$/,
    program: 'shell',
    explain: ({ line }) => ({
      explanation: 'grep found no such line. It tells upper case from lower case, unless you add -i.',
      fix: line.replace(/\| *grep/, '$& -i'),
    }),
  },
  {
    when: /^sed: .*(?:unterminated|unknown option to) `s'/m,
    program: 'shell',
    explain: () => ({
      explanation: "A substitution has three separators: 's/OLD/NEW/'. If the text has a slash, write 's|OLD|NEW|'.",
    }),
  },
];
