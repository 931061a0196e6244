import path from 'node:path';
import { closest } from '../../../base/text/similar.ts';
import { replace, type Command } from '../command/command.ts';
import { fileMeant } from '../command/files.ts';
import { counterpart, NO_SUCH_PROGRAM } from '../command/shells.ts';
import { mention, namesOf, objectNamed, objectsOf } from '../command/targets.ts';
import { findSubcommand } from '../command/tools.ts';
import { describeMissingFile, inFull } from '../search/describe.ts';
import { withArticle } from '../wording.ts';
import { withoutMinikube } from './minikube.ts';
import { group, type Advice, type Rules } from './rule.ts';
import { SENTENCE } from './shell.ts';

const USUAL_PROGRAMS = 'kubectl helm lab grep cat ls cd echo clear export mkdir curl base64 head tail less sort exit';

/** What a first word that is no program may be. `$0` is that word. */
const NOT_PROGRAMS: readonly (readonly [RegExp, string, string?])[] = [
  [/^[\w-]+:$|^---$/, 'This is YAML, which the shell cannot run. Put it in a file, then use kubectl apply -f FILE.'],
  [/^-/, '$0 is the rest of a longer command. Put the whole command on one line.'],
  [
    /^(crictl|kubeadm|kubelet|etcd[cu]tl|ctr|journalctl|systemctl)$/,
    '$0 runs on a node, and this terminal is on your own computer. Open a shell on the node first.',
    'lab shell control-plane',
  ],
  [
    /^(nano|vim?|nvim|code|notepad|gedit|emacs)$/,
    '$0 is not installed. Orrery has an editor of its own: lab edit FILE.',
  ],
  [
    /^docker$/,
    'Docker is not installed, and Orrery does not need it. "lab image" builds images for this cluster.',
    'lab help image',
  ],
  [
    /^kube(ns|ctx)$/,
    '$0 is not installed. kubectl config switches contexts and sets their namespace.',
    'kubectl config get-contexts',
  ],
  [/^git$/, 'This shell cannot find Git. Install it from git-scm.com/downloads, and restart Orrery.'],
  [/^kustomize$/, 'kustomize is built into kubectl: use "kubectl kustomize FOLDER" or "kubectl apply -k FOLDER".'],
  [/^:(wq?|q|x)!?$/, '$0 is a command of vim, and this is the shell.'],
  [
    /^(hints?|next|check|skip|solution|answer|submit)$/i,
    '$0 is not a command. Hints, checks and steps are in the text beside the terminal.',
  ],
];

function unknownProgram(command: Command, name: string): Advice {
  const { program, args, around, line } = command;
  const [next] = args;
  if (program.text !== name) return undefined;
  const instead = (text: string, explanation: string, last = program): Advice => ({
    explanation,
    fix: command.edited(replace(program, text, last)),
  });
  if (name === 'minikube') return withoutMinikube(command);
  const [, remark, fix] = NOT_PROGRAMS.find(([pattern]) => pattern.test(name)) ?? [];
  if (remark) return { explanation: remark.replace('$0', () => name), fix };
  const local = counterpart(name, around.shell);
  // The options of counterparts differ.
  const hasOptions = args.some(({ text }) => /^[-/]/.test(text));
  if (local)
    return {
      explanation: `This shell has no ${name}. Use ${local}.`,
      fix: hasOptions ? undefined : command.edited(replace(program, local)),
    };
  if (name === 'base64' && around.shell === 'powershell')
    return "PowerShell has no base64. kubectl decodes a value itself: -o go-template='{{.data.KEY | base64decode}}'";
  if (SENTENCE.test(line))
    return `The terminal runs commands, not sentences. It read "${name}" as the name of a program.`;
  if (
    name.includes('.') &&
    namesOf(objectsOf(command, 'Service')).includes(name.replace(/^https?:\/\//, '').split(/[.:/]/)[0]!)
  )
    return instead(`lab http ${program.raw}`, `${name} is an address, not a program. lab http fetches its page.`);
  if (name.endsWith('.sh') && around.files.exists(name))
    return instead(`bash ${program.raw}`, 'The shell does not look for programs in the current folder.');
  if (next && name + next.text === 'kubectl') return instead('kubectl', 'kubectl is one word.', next);
  const [, first, glued = ''] = /^(kubectl|helm|cd(?=\.))-?(.{2,})$/.exec(name) ?? [];
  if (first) return instead(`${first} ${glued}`, `A space is missing after ${first}.`);
  if (findSubcommand('kubectl', '', name))
    return instead(`kubectl ${name}`, `${name} is a subcommand. Put kubectl before it.`);
  if (/^(KUBECTL|HELM)$/.test(name))
    return { explanation: 'Commands are written in lowercase.', fix: line.toLowerCase() };
  const isKubectl =
    /^([kc]ub\w{1,8}|kc|kctl|k8s|oc)$/i.test(name) ||
    (findSubcommand('kubectl', '', next?.text ?? '') && command.kindOf(args[1]?.text));
  const meant = closest(name, USUAL_PROGRAMS.split(' ')) ?? (isKubectl && 'kubectl');
  if (meant) return instead(meant, `There is no program ${name}. Did you mean ${meant}?`);
  const kind = line === name && objectNamed(command, name)?.kind;
  if (kind)
    return {
      explanation: `${name} is the name of ${withArticle(kind)}, not a command.`,
      fix: `kubectl get ${mention(command, kind, name)}`,
    };
  if (name.length > 2 && command.kindOf(name))
    return instead(`kubectl get ${name}`, `${name} is a kind of object, not a command.`);
  const said = `The shell read ${name} as the name of a program, and found none.`;
  return /^[A-Z\d]/.test(line) ? `${said} An answer to a question goes in the field under that question.` : said;
}

/** The word with a path that an error names. Other machines' files are not this computer's. */
function blamed({ words, others, rest, name }: Command, typed: string) {
  const own = [...words.filter((word) => !rest.includes(word)), ...others];
  return /^(ssh|scp|lab|docker)$/.test(name) ? undefined : own.find(({ text }) => text === typed);
}

function missingFile(command: Command, typed: string): Advice {
  const { files } = command.around;
  const word = blamed(command, typed);
  if (!word || files.exists(typed)) return undefined;
  const isWritten = command.others.includes(word) || /cannot (create|touch|move)/.test(command.output);
  const folder = path.posix.dirname(typed);
  if (isWritten && !files.exists(folder))
    return { explanation: `There is no folder ${folder}. Create it first.`, fix: `mkdir -p ${command.quote(folder)}` };
  const next = command.argAfter(word);
  const last = next && files.exists(`${typed}.${next.text}`) ? next : undefined;
  const meant = last ? `${typed}.${last.text}` : fileMeant(files, typed);
  const description = describeMissingFile(command, typed);
  if (!meant) return inFull(description);
  return {
    explanation: `${description.what} Did you mean ${meant}?`,
    fix: command.edited(replace(word, command.quote(meant), last)),
  };
}

/** The shell found no such program, or one of the computer's own programs refused. */
export const PROGRAMS: Rules = group(
  { program: 'other' },
  {
    'manifest-as-program': {
      when: /not found|not recognized|[Pp]ermission denied|Unknown command/,
      typed: /^(?:(?:ba)?sh )?([\w./-]+\.ya?ml)$/,
      say: '$1 is a manifest, not a program. kubectl sends it to the cluster.',
      fix: 'kubectl apply -f $1',
    },
    'unknown-program': {
      when: new RegExp(`${NO_SUCH_PROGRAM.source}|: (https?://\\S+): No such file`, 'm'),
      topic: 'command-not-found',
      say: unknownProgram,
    },
    // A Mac always has git, make and python3, but only as stubs.
    'apple-tools-missing': {
      when: /^xcode-select: (?:note|error): no developer tools|^xcrun: error: invalid active developer path/im,
      say: "On a Mac, $0 needs Apple's command line tools. Install them with xcode-select --install, and try again.",
    },
    'not-executable': {
      when: /[Pp]ermission denied/,
      typed: /^(\S+\.sh)\b/,
      say: '$1 is not marked as executable. Run it with a shell, or use chmod +x first.',
      rewrite: 'bash $1',
    },
    'pattern-with-space': {
      when: /^grep: (\S+): No such file/m,
      typed: /(\|\s*grep(?: -\S+(?: \d+)?)*) (\w[\w:]*(?: \w[\w:]*)+)(?=\s*(?:\||$))/,
      say: 'grep read $1 as a file. A pattern with a space needs quotes.',
      rewrite: '$1 "$2"',
    },
    'pattern-in-lowercase': {
      when: /^\s*$/,
      typed: /(?<=^kubectl describe [^|]+\| *)grep(?= +(?:"[a-z ]+"|'[a-z ]+'|[a-z]+) *$)/,
      say: 'grep found no such line. It tells upper case from lower case, unless you add -i.',
      rewrite: 'grep -i',
    },
    'find-for-grep': {
      when: /^find: .*No such file/m,
      typed: /(?<=\| *)find(?: \/i)?/,
      say: 'Use grep to search text. In this shell, find looks for files.',
      rewrite: 'grep -i',
    },
    'count-as-file': {
      when: /^(head|tail): cannot open '(\d+)'/m,
      typed: /(?<=(?:head|tail) )(?=\d)/,
      say: '$1 read $2 as a file. Put -n before the number of lines.',
      rewrite: '-n ',
    },
    'path-with-space': {
      when: /cd: too many arguments|^(?:cp|mv): target /m,
      say: '$0 got more paths than it takes. A name with spaces needs quotes.',
    },
    'no-such-file': {
      when: /cannot open '(.+?)' for reading|['‘ ]([^\s:'‘’]+)['’]?: No such file or directory|no such file or directory: (\S+)/,
      say: missingFile,
    },
    'folder-for-file': {
      program: 'any',
      when: /([^\s']+)'?: [Ii]s a directory/,
      say: '$1 is a folder, not a file.',
      fix: 'ls $1',
    },
    'file-for-folder': {
      when: /cd: (\S+): Not a directory|cd: not a directory: (\S+)/,
      say: '$1 is a file, and cd enters only folders.',
      fix: 'cat $1',
    },
    'folder-needs-r': { when: /^cp: -r not specified/m, say: 'cp copies a folder only with -r.' },
    'file-refused': {
      program: 'any',
      when: /([^\s'‘’]+)['’]?: (Directory not empty|File exists|[Pp]ermission denied|Read-only file system)$/m,
      say(command, typed, reason) {
        if (!blamed(command, typed)) return undefined;
        if (reason === 'File exists') return `${typed} already exists.`;
        if (reason.endsWith('empty'))
          return { explanation: `The folder ${typed} is not empty.`, fix: `ls -A ${command.quote(typed)}` };
        return `You have no permission to use ${typed} in this way. ls -ld shows the owner and permissions of a path.`;
      },
    },
    'long-option': {
      when: /^\w+: (?:invalid|illegal|unrecognized|unknown) option/m,
      typed: / -(decode|help|version|color|recursive)\b/,
      say: 'A long option takes two dashes: --$1.',
      rewrite: ' --$1',
    },
    'jq-input': {
      when: /^jq: (?:error.*)?parse error/m,
      typed: /kubectl (?!.*json)/,
      say: 'jq reads only JSON. Add -o json to the kubectl command.',
    },
    'jq-filter': {
      when: /^jq: error.*(?:syntax error|Cannot index|is not defined)/m,
      say: "jq cannot apply this filter. A path starts with a dot, a list takes [], and the filter goes in single quotes: '.items[].metadata.name'",
    },
    'not-base64': {
      when: /^base64: invalid input/m,
      say: "The input is not base64. Decode one value alone, such as that of -o jsonpath='{.data.KEY}'.",
    },
    'awk-program': {
      when: /^[gm]?awk: .*(?:syntax error|missing [)}]|runaway|unexpected newline|unterminated|\^ )/m,
      say: 'awk cannot read its program. Put all of it in single quotes and close each brace.',
    },
    'sed-substitution': {
      when: /^sed: .*(?:unterminated|unknown option to) `s'/m,
      say: "A substitution has three separators: 's/OLD/NEW/'. If the text has a slash, write 's|OLD|NEW|'.",
    },
    'grep-pattern': {
      when: /^grep: (?:Unmatched|Invalid (?:regular|range|preceding)|Trailing backslash)/m,
      say: 'grep reads the pattern as a regular expression, and this one is not valid. grep -F searches for plain text.',
    },
  },
);
