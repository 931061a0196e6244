import { kindWord, shellWord } from '../../../contracts/explain/kubectl.ts';
import { findKind } from '../../objects/kinds.ts';
import { insertBefore, remove, replace, type Rule } from '../failure.ts';
import { objectNamed } from '../targets.ts';
import { listOf, withArticle } from '../wording.ts';

const MANIFEST = /\.(ya?ml|json)$/;

/** A file is named in the wrong way. */
export const fileArguments: Rule[] = [
  {
    // `kubectl edit web.yaml`, where web is an object and not a file.
    when: /doesn't have a resource type|" not found|the path ".+" does not exist/,
    program: 'kubectl',
    explain(failure) {
      const { command, args } = failure.call;
      const flag = failure.flag('filename');
      const word = flag ? flag.valueWord : args.at(-1);
      const [type, ...more] = args.filter((arg) => arg !== word);
      if (!/^(edit|describe|get)$/.test(command) || !word || more.length > 0) return undefined;
      if (!MANIFEST.test(word.text) || failure.around.files.exists(word.text)) return undefined;
      const name = word.text.replace(MANIFEST, '');
      const kinds = type && [findKind(failure.around.kinds, type.text)?.kind ?? ''];
      const kind = objectNamed(failure, name, kinds)?.kind;
      if (!kind) return undefined;
      return {
        explanation: `There is no file ${word.text} here, but the cluster has ${withArticle(kind)} named ${name}.`,
        fix: failure.edited(replace(flag?.word ?? word, type ? name : `${kindWord(kind)} ${name}`, word)),
      };
    },
  },
  {
    when: /Unexpected args|must specify one of -f and -k|doesn't have a resource type|" not found|resource\/name form|when paths, URLs, or stdin is provided/,
    program: 'kubectl',
    explain(failure) {
      const { command, args } = failure.call;
      if (!/^(apply|create|delete|replace|diff|get|describe|edit)$/.test(command)) return undefined;
      const takesOnlyFiles = /^(apply|replace|diff)$/.test(command);
      const files = args.filter(
        ({ text }) => MANIFEST.test(text) || (takesOnlyFiles && failure.around.files.exists(text)),
      );
      if (files.length === 0) return undefined;
      if (command === 'edit' && files.length === 1 && failure.around.files.exists(files[0]!.text))
        return {
          explanation: 'kubectl edit changes an object in the cluster. lab edit opens a file.',
          fix: failure.rewritten(`lab edit ${files[0]!.raw}`),
        };
      if (command === 'get' && args.length === 1 && failure.around.files.exists(files[0]!.text))
        return {
          explanation: `${files[0]!.text} is a file, which cat prints. kubectl get -f FILE lists its objects once they are applied.`,
          fix: `cat ${files[0]!.raw}`,
        };
      const given = failure.flag('filename')?.valueWord;
      if (given && !failure.around.files.exists(given.text) && given.text !== '-')
        return { explanation: 'A file name with spaces needs quotes.' };
      // After a kind, a word that is no file is the name of an object.
      const hasKind = !takesOnlyFiles && findKind(failure.around.kinds, args[0]!.text);
      if (hasKind && command !== 'create' && !files.some(({ text }) => failure.around.files.exists(text)))
        return undefined;
      const others = args.filter((word) => !files.includes(word));
      const isPattern = files.some(({ raw }) => raw.includes('*'));
      return {
        explanation: failure.flag('filename') ? 'Each file needs its own -f.' : 'Put -f before the name of the file.',
        fix: isPattern
          ? undefined
          : failure.edited(...files.map((word) => insertBefore(word, '-f')), ...others.map((word) => remove(word))),
      };
    },
  },
  {
    when: /Unexpected args|must specify one of -f and -k/,
    program: 'kubectl',
    explain(failure) {
      const flag = failure.flag('filename');
      if (flag?.valueWord?.raw.includes('*'))
        return {
          explanation: 'The shell replaced the * with several files, and -f takes one. Name their folder instead.',
        };
      const [word] = failure.call.args;
      if (flag && word && !failure.flag('namespace') && objectNamed(failure, word.text, ['Namespace']))
        return {
          explanation: `Put -n before ${word.text}, which is a namespace.`,
          fix: failure.edited(insertBefore(word, '-n')),
        };
      const [, namespace] = /^(?:namespace|ns|n)=(.+)/.exec(word?.raw ?? '') ?? [];
      if (flag && word && namespace)
        return {
          explanation: 'The flag for a namespace is -n.',
          fix: failure.edited(replace(word, `-n ${namespace}`)),
        };
      if (flag?.valueWord && word && failure.around.files.exists(`${flag.value}.${word.text}`))
        return {
          explanation: `The file is ${flag.value}.${word.text}, with a dot and no space.`,
          fix: failure.edited(replace(flag.valueWord, `${flag.value}.${word.text}`), remove(word)),
        };
      if (!flag && !word && /\| *kubectl|</.test(failure.line))
        return {
          explanation: `${failure.commandName} reads its standard input only with -f -.`,
          fix: failure.edited(failure.append('-f -')),
        };
      if (flag)
        return {
          explanation: `${failure.commandName} -f takes no other arguments: the file says what the objects are. Put a path with spaces in quotes.`,
        };
      const manifests = failure.around.files.list('.').filter((name) => /\.ya?ml$/.test(name));
      const here = manifests.length > 0 ? ` This folder has ${listOf(manifests)}.` : '';
      return { explanation: `${failure.commandName} needs a manifest: -f FILE.${here}` };
    },
  },
  {
    when: /error validating "((?:.*\/)?)Chart\.yaml"/,
    program: 'kubectl',
    explain: (failure, folder) => ({
      explanation: 'This is a Helm chart, not a folder of manifests. Install it with helm.',
      fix: `helm install my-release ${shellWord(`./${folder}`.replace(/\/$/, ''))}${failure.namespaceFlag()}`,
    }),
  },
  {
    when: /no objects passed to (?:apply|create)/,
    program: 'kubectl',
    explain(failure) {
      const file = failure.flag('filename')?.value;
      const { files } = failure.around;
      if (file === '-')
        return { explanation: '-f - reads a manifest from a pipe or a here-document, and it got no text.' };
      if (!file) return undefined;
      if (!/^(\s|#.*|---)*$/.test(files.read(file) ?? 'unknown')) {
        const selector = failure.flag('selector')?.value;
        if (!selector) return undefined;
        return {
          explanation: `A selector adds no label. It picks the objects in ${file} that match ${selector}, and none does.`,
        };
      }
      return {
        explanation: `${file} is empty: it contains no objects. Did you save it?`,
        location: { file: files.absolute(file), line: 1 },
      };
    },
  },
  {
    when: /error reading \[(.*)\]: recognized file extensions/,
    program: 'kubectl',
    explain: (_, folder) => ({
      explanation: `The folder ${folder} has no .yaml, .yml or .json file. With -R, kubectl looks in its subfolders too.`,
    }),
  },
  {
    when: /one of src or dest must be a remote file specification/,
    program: 'kubectl',
    explain: () => ({ explanation: 'One side of kubectl cp must be POD:PATH, such as web:/tmp/file.' }),
  },
];
