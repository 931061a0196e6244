import path from 'node:path';
import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { replace, replaceValue, type Rule } from '../failure.ts';
import { closest } from '../../../base/text/similar.ts';
import type { Files } from '../surroundings.ts';
import { mention, objectNamed, WORKLOADS } from '../targets.ts';
import { listOf, withArticle } from '../wording.ts';

const MAX_FOLDERS = 200;
const stem = (name: string): string => name.replace(/\.(ya?ml|json|txt).*$/i, '').toLowerCase();

/** The same name with another extension, in a folder nearby, or misspelled. */
function fileMeant(files: Files, typed: string): string | undefined {
  const folder = path.posix.dirname(typed);
  const name = path.posix.basename(typed);
  const within = (place: string, entry: string | undefined): string | undefined =>
    entry && path.posix.join(place, entry);
  const entries = files.list(folder);
  const nearby = ['.', ...files.list('.').slice(0, MAX_FOLDERS), '..'].find((place) =>
    files.exists(`${place}/${name}`),
  );
  return (
    within(
      folder,
      entries.find((entry) => stem(entry) === stem(name)),
    ) ??
    (nearby && within(nearby, name)) ??
    within(
      folder,
      entries.find((entry) => stem(entry) === closest(stem(name), entries.map(stem))),
    ) ??
    within(folder, closest(name, entries))
  );
}

/** `… | grep Exit Code`. Plain words only: one with a dot or a slash is meant as a file. */
const UNQUOTED_PATTERN = /(\|\s*grep(?: -\S+(?: \d+)?)*) (\w[\w:]*(?: \w[\w:]*)+)(?=\s*(?:\||$))/;

export const missingFile: Rule[] = [
  {
    when: /^grep: (\S+): No such file/m,
    explain: ({ line }, word) =>
      UNQUOTED_PATTERN.test(line)
        ? {
            explanation: `grep read ${word} as a file. A pattern with a space needs quotes.`,
            // A pattern in lower case is rarely meant to miss "Exit Code".
            fix: line.replace(
              UNQUOTED_PATTERN,
              (_, grep: string, pattern: string) =>
                `${grep}${/[A-Z]| -\w*i/.test(grep + pattern) ? '' : ' -i'} '${pattern}'`,
            ),
          }
        : undefined,
  },
  {
    when: /the path "(.+?)" does not exist|(?:open|stat|reading|access|remove|read) '?([^\s']+?)'?: [Nn]o such file|cannot open '(.+?)' for reading: No such|: ['‘]?([^\s:'’]+)['’]?: No such file or directory|no such file or directory: (\S+)|(\S+) doesn't exist in local filesystem/,
    explain(failure, ...groups) {
      const typed = groups.join('');
      const { files } = failure.around;
      const { words, others, rest, tool } = failure.call;
      const isMentioned = [...words, ...others].find(
        ({ text }) => text === typed || text.endsWith(`=${typed}`) || text === `-f${typed}`,
      );
      const list = failure.flag('filename');
      if (list?.value?.split(',').includes(typed) && files.exists(list.value.replace(',', '.')))
        return {
          explanation: `A comma separates several files. This one is ${list.value.replace(',', '.')}, with a dot.`,
          fix: failure.edited(replaceValue(list, list.value.replace(',', '.'))),
        };
      // What follows -- is about the container's files, not this computer's.
      if (tool && isMentioned && rest.includes(isMentioned)) return undefined;
      const inHome = words.find(({ text }) => text.startsWith('~/') && typed.endsWith(text.slice(1)));
      if (inHome)
        return { explanation: `There is no file ${inHome.text}. ~ is your home folder, not the current one.` };
      // ssh and `lab shell` report on the files of another machine.
      if (!isMentioned || files.exists(typed) || (!tool && /^(ssh|lab|docker)$/.test(failure.program.text)))
        return undefined;
      const what = /^(cd|rmdir)$/.test(failure.program.text) ? 'folder' : 'file';
      const meant = fileMeant(files, typed);
      const next = failure.argAfter(isMentioned);
      if (next && files.exists(`${typed}.${next.text}`))
        return {
          explanation: `The file is ${typed}.${next.text}, with a dot and no space.`,
          fix: failure.edited(replace(isMentioned, `${typed}.${next.text}`, next)),
        };
      if (
        others.includes(isMentioned) &&
        failure.flag('output') &&
        /(?<!<)<\s*$/.test(failure.line.slice(0, isMentioned.start))
      )
        return {
          explanation: '< reads a file. To save the output in one, use >.',
          fix:
            failure.line.slice(0, isMentioned.start).replace(/<(\s*)$/, '>$1') + failure.line.slice(isMentioned.start),
        };
      const object = tool && !typed.includes('.') && objectNamed(failure, typed);
      if (object && !meant)
        return {
          explanation: `-f takes a file, and ${typed} is the name of ${withArticle(object.kind ?? '')} in the cluster.`,
        };
      const stored = !meant && objectNamed(failure, stem(typed), WORKLOADS);
      const isToChange =
        /^(apply|replace|edit)$/.test(failure.call.command) || /^(cat|vim?|nano)$/.test(failure.program.text);
      if (stored && isToChange)
        return {
          explanation: `There is no file ${typed}. ${stored.kind} ${stored.metadata.name} is stored in the cluster, and kubectl edit opens its YAML.`,
          fix: `kubectl edit ${mention(failure, stored.kind ?? '', stored.metadata.name)}`,
        };
      // Deleting a file of a similar name is rarely what was meant.
      if (meant && /^rm(dir)?$/.test(failure.program.text))
        return { explanation: `There is no ${what} ${typed}. Did you mean ${meant}?`, fix: 'ls' };
      if (meant)
        return {
          explanation: `There is no ${what} ${typed}. Did you mean ${meant}?`,
          fix: failure.edited({ ...isMentioned, text: isMentioned.text.slice(0, -typed.length) + shellWord(meant) }),
        };
      const folder = path.posix.dirname(typed);
      if (!files.exists(folder)) return { explanation: `There is no folder ${folder}.`, fix: 'ls' };
      const manifests = /\.ya?ml$/.test(typed) ? files.list(folder).filter((name) => /\.ya?ml$/.test(name)) : [];
      const here = manifests.length > 0 ? ` It has ${listOf(manifests)}.` : '';
      return {
        explanation: `There is no ${what} ${path.posix.basename(typed)} in the folder ${path.basename(files.absolute(folder))}.${here}`,
        fix: folder === '.' ? 'ls' : `ls ${shellWord(folder)}`,
      };
    },
  },
];
