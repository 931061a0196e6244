import path from 'node:path';
import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { insertAfter, insertBefore, replace, type Failure, type Rule } from '../failure.ts';

/** The typed path that an error ends with. Other machines' files are not this computer's. */
function blamedPath({ call, program }: Failure, message: string): string | undefined {
  if (/^(ssh|scp|lab|docker)$/.test(program.text)) return undefined;
  const last = /([^\s'‘’]+)['’]?$/.exec(message)?.[1];
  // What follows -- is about the container's files.
  const own = call.words.slice(1).filter((word) => !call.rest.includes(word));
  return [...own, ...call.others].find(({ text }) => text === last)?.text;
}

/** What the operating system refuses, whichever program asked. */
export const fileErrors: Rule[] = [
  {
    when: /does not exist|No such file|command not found|doesn't have a resource type/,
    explain(failure) {
      const word = failure.call.words.find(
        ({ raw }) => /^[\w.:]*(\\[\w.-]+)+$/.test(raw) && failure.output.includes(raw.replaceAll('\\', '')),
      );
      if (!word) return undefined;
      const meant = word.raw.replaceAll('\\', '/');
      const isObject = failure.output.includes('resource type');
      return {
        explanation: `This shell removes backslashes. ${isObject ? 'TYPE/NAME takes a forward slash' : 'Separate the folders of a path with /'}.`,
        fix: isObject || failure.around.files.exists(meant) ? failure.edited(replace(word, meant)) : undefined,
      };
    },
  },
  {
    when: /^(cp|mv): target .(.+?).(?:: No such file| is not a directory|: Not a directory)/m,
    program: 'shell',
    explain: (_, name, target) => ({
      explanation: `With more than two paths, ${name} needs a folder as the last, and ${target} is not one. A name with spaces needs quotes.`,
    }),
  },
  {
    when: /^(\w+: cannot (?:create|touch|move) .*): (?:No such file or directory|Not a directory)$/m,
    program: 'shell',
    explain(failure, message) {
      const typed = blamedPath(failure, message);
      if (!typed) return undefined;
      const folder = typed.endsWith('/') ? typed.slice(0, -1) : path.posix.dirname(typed);
      const { files } = failure.around;
      if (files.isFolder(folder)) return undefined;
      if (files.exists(folder)) return { explanation: `${folder} is a file, so nothing can be inside it.` };
      if (failure.program.text === 'mkdir')
        return {
          explanation: `There is no folder ${folder}. With -p, mkdir creates the missing folders too.`,
          fix: failure.edited(insertAfter(failure.program, '-p')),
        };
      return { explanation: `There is no folder ${folder}. Create it first.`, fix: `mkdir -p ${shellWord(folder)}` };
    },
  },
  {
    when: /^(.*): (Directory not empty|Not a directory|File exists|[Pp]ermission denied|Operation not permitted|Read-only file system)$/m,
    explain(failure, message, reason) {
      const typed = blamedPath(failure, message);
      if (!typed) return undefined;
      const { files } = failure.around;
      if (
        /denied/.test(reason) &&
        failure.call.rest.length > 0 &&
        failure.call.others.some(({ text }) => text === typed)
      )
        return {
          explanation: `The shell on your computer handles < and >, so ${typed} is a file here, not in the container. You have no permission for it.`,
        };
      if (reason === 'Directory not empty')
        return {
          explanation: `The folder ${typed} is not empty.${failure.program.text === 'rmdir' ? ' rmdir removes only empty folders, and rm -r removes one with all its files.' : ''}`,
          fix: `ls -A ${shellWord(typed)}`,
        };
      if (reason === 'Not a directory') return { explanation: `${typed} is not a folder.` };
      if (reason === 'File exists') return { explanation: `${typed} already exists.` };
      if (!files.exists(typed))
        return {
          explanation: `You have no permission for that in the folder ${path.posix.dirname(typed)}.${typed.startsWith('/') ? ' A path without the first / starts in the current folder.' : ''}`,
        };
      return {
        explanation: `You have no permission to use ${typed} in this way. ls -ld shows its owner and permissions.`,
        fix: `ls -ld ${shellWord(typed)}`,
      };
    },
  },
  {
    when: /bash: (?:line \d+: )?(\S+): Is a directory/,
    explain: ({ call }, name) =>
      call.others.some(({ text }) => text === name)
        ? { explanation: `${name} is a folder. Output is saved in a file, so add a file name.` }
        : undefined,
  },
  {
    when: /^(head|tail): cannot open '(\d+)' for reading/m,
    program: 'shell',
    explain(failure, name, count) {
      const word = failure.call.args.find(({ text }) => text === count);
      if (!word || failure.program.text !== name) return undefined;
      return {
        explanation: `${name} read ${count} as a file. Put -n before the number of lines.`,
        fix: failure.edited(insertBefore(word, '-n')),
      };
    },
  },
  {
    when: /^(cp|mv): .* are the same file/m,
    program: 'shell',
    explain: (_, name) => ({
      explanation: `The source and the destination are one file. Give ${name} a new name as its second path.`,
    }),
  },
  {
    when: /^rm: cannot remove .(.+).: Is a directory/m,
    program: 'shell',
    explain: (_, name) => ({
      explanation: `${name} is a folder. rm removes one, with all its files, only with -r.`,
      fix: `ls ${shellWord(name)}`,
    }),
  },
];
