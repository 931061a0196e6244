import type { Rule } from '../failure.ts';

/** Errors of the shell and its common tools that no more exact rule explains. Each sentence fits its whole family. */
export const shellFamilies: Rule[] = [
  {
    when: /^\S*bash: .*syntax error near unexpected token `(.+)'/m,
    explain({ line }, token) {
      const said = `The shell did not expect ${token === 'newline' ? 'the line to end' : token} there.`;
      if (/^(for|while|until) /.test(line)) return { explanation: `${said} A loop has the form: …; do COMMAND; done` };
      if (line.startsWith('if ')) return { explanation: `${said} The form is: if TEST; then COMMAND; fi` };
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
        "The shell cannot read a variable's name here. One has only letters, digits and underscores, and does not start with a digit.",
    }),
  },
  {
    when: /^\S*bash: .*?(\S+): ambiguous redirect/m,
    explain: (_, word) => ({
      explanation: `A redirection needs one file name, and ${word} is empty or several words.`,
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
    when: /^(?:head|tail|sleep): invalid (?:number of \w+:|time interval) .(.+).$/m,
    program: 'shell',
    explain: (_, value) => ({ explanation: `A number is expected in the place of "${value}".` }),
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
    when: /^sed: .*(?:unterminated|unknown option to) `s'/m,
    program: 'shell',
    explain: () => ({
      explanation: "A substitution has three separators: 's/OLD/NEW/'. If the text has a slash, write 's|OLD|NEW|'.",
    }),
  },
];
