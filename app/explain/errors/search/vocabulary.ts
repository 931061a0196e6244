import type { Command } from '../command/command.ts';
import { MANIFEST } from '../command/files.ts';
import { USUAL_IMAGES } from '../command/images.ts';
import { objectNamed, POD_VERBS } from '../command/targets.ts';
import { flagsOf } from '../command/tools.ts';
import type { Word } from '../command/words.ts';
import { TRAILING_VALUES } from './flag-values.ts';
import type { Problem } from './problem.ts';

/** The right word, then what people type for it. One that the command does not have is never proposed. */
const SYNONYMS: Partial<Record<Problem['type'], string>> = {
  'unknown-command': `get: list ls show view, delete: remove rm del destroy kill, describe: inspect desc info, logs: log tail,
    get pods: ps, apply: update install, create: add new make, port-forward: forward, rollout undo: rollback,
    undo: rollback revert, history: list log, image: img, env: environment variable var, use-context: switch-context switch,
    get-contexts: list list-contexts contexts, uninstall: remove rm, upgrade: update, list: releases, rollback: undo revert,
    template: render, status: describe`,
  'unknown-flag': `all-namespaces: all a, all-containers: all, all: all-pods, selector: label labels, namespace: ns,
    show-labels: label labels show, filename: file, output: format, from-literal: literal, to-revision: revision,
    tail: lines last, env: e, port: p, tcp: port, nodeport: node-port, stdin: interactive, kube-context: context,
    command: cmd, replicas: count r, watch: follow, image: img i, clusterrole: role`,
  'unknown-kind': `deployments: dep depl, replicasets: replicas, configmaps: config, nodes: workers, services: srv,
    statefulsets: ss, networkpolicies: np`,
};

export function synonymsOf({ type, text, choices }: Problem): string[] {
  const entries = SYNONYMS[type]?.split(/,\s+/).map((entry) => entry.split(': ')) ?? [];
  const meant = entries.flatMap(([right = '', wrong = '']) => (wrong.split(' ').includes(text) ? right : []));
  return meant.filter((right) => choices?.().includes(right.split(' ')[0]!));
}

/** English words in a command: `kubectl create a deployment named web`. */
export function isFiller(word: Word, command: Command): boolean {
  const { args, words } = command;
  if (objectNamed(command, word.text)) return false;
  if (/^(an?|the|my|new|up|down)$/.test(word.text))
    return args.slice(args.indexOf(word)).some(({ text }) => command.kindOf(text));
  if (/^(replicas|copies)$/.test(word.text)) return command.verb === 'scale' && word === args.at(-1);
  return /^(named?|called|to|in|on|at|with|of|for|from|using|where|and)$/.test(word.text) && word !== words.at(-1);
}

/** The subcommands that the rest of a command can give away. None that deletes is guessed. */
export const USUAL_SUBCOMMANDS: Readonly<Record<string, string>> = {
  kubectl: 'apply get create expose scale exec',
  'kubectl create': 'deployment configmap cronjob role rolebinding',
  'kubectl create secret': 'generic tls docker-registry',
  'kubectl create service': 'clusterip externalname',
  'kubectl rollout': 'status',
  'kubectl top': 'pod node',
  'helm search': 'repo',
  'helm get': 'all',
  'helm show': 'all',
};

export const READY_CONDITIONS: Readonly<Record<string, string>> = {
  Pod: 'Ready',
  Node: 'Ready',
  Deployment: 'Available',
  Job: 'Complete',
};

/** A pattern in one word, what replaces it, and why. */
export const PUNCTUATION: readonly (readonly [RegExp, string, string])[] = [
  [/(?<=\w)\.$/, '', 'The dot at the end of a word is not part of the command. Leave it out.'],
  [/(?<=\w),$/, '', 'Only spaces separate names and flags. Leave out the comma.'],
  [/(?<=^[a-z][\w,/-]*),(?=\w)/g, ' ', 'Separate names with spaces, not commas.'],
  [/(?<=^--[\w-]+)(?::|==)(?=.)/, '=', 'A flag takes its value after one =.'],
  [/(?<=^--[a-z-]*[a-z])-?(?=\d+$)/, '=', 'An = is missing between the flag and its value.'],
  [
    /(?<=^[a-z]+)[.:](?!ya?ml|json|spec|status|metadata)(?=[a-z][\w-]*$)/,
    '/',
    'A slash joins a kind and a name: TYPE/NAME.',
  ],
  [/^--?(?=(wide|yaml|json)$)/, '-o ', 'An output format follows -o.'],
  [
    /^--?(?=(\/bin\/)?(ba)?sh$|(ls|env|cat|ps|printenv|hostname)$)/,
    '-- ',
    'Two dashes and a space come before the command for the container.',
  ],
  [/^--(?=[A-Z][A-Z\d_]+=)/, '', 'A variable is written as KEY=VALUE, without dashes.'],
  [/\/Chart\.yaml$/, '', 'Name the folder of the chart, not its Chart.yaml.'],
];

interface Join {
  readonly glue: string;
  /** `$word` is the joined word. */
  readonly why: string;
  readonly cost?: number;
  /** Keeps out what the validator cannot tell from nonsense, such as two halves of a new name. */
  readonly when: (left: string, right: string, command: Command) => boolean;
}

const ONE_WORD = 'This is one word, without spaces: $word.';
const isFlag = ({ tool, verb }: Command, text: string) =>
  flagsOf(tool!, verb).some(({ name }) => name === text.replaceAll(/^--|=.*/g, ''));
const isKnown = (command: Command, text: string): boolean =>
  (command.verb === '' && /^\w/.test(text)) ||
  isFlag(command, text) ||
  !!command.kindOf(text) ||
  !!objectNamed(command, text);
const endsSelector = (command: Command, left: string) =>
  !!command.flag('selector') && left.endsWith(command.flag('selector')!.value ?? ' ');

export const JOINS: readonly Join[] = [
  {
    glue: '',
    why: ONE_WORD,
    cost: 1,
    when: (left, right) => (/[=,/]$|^--?$/.test(left) ? !right.startsWith('-') : /^[=,]/.test(right)),
  },
  { glue: '', why: ONE_WORD, when: (left, right, command) => !!command.kindOf(left + right) },
  {
    glue: '-',
    why: ONE_WORD,
    cost: 1.5,
    when: (left, right, command) => !left.includes('=') && /^\w/.test(right) && isKnown(command, `${left}-${right}`),
  },
  {
    glue: '.',
    why: ONE_WORD,
    when: (left, right, { verb, around }) => verb === 'explain' || around.files.exists(`${left}.${right}`),
  },
  {
    glue: '=',
    why: 'An = joins these two, without spaces: $word.',
    when: (left, right, command) =>
      /^[\w./-]+:?$/.test(left) &&
      /^[\w./]/.test(right) &&
      !right.includes('=') &&
      (/^--(dry-run|cascade|validate|[\w-]+:)$/.test(left) ||
        command.flags.some(({ name, value }) => value === left && /^(selector|from-literal|set|env)$/.test(name)) ||
        (command.verb in TRAILING_VALUES &&
          /^\w/.test(left) &&
          !command.kindOf(left) &&
          !objectNamed(command, left.replace(/.*\//, '')))),
  },
  {
    glue: '/',
    why: 'This command takes the name of a Pod, or TYPE/NAME with a slash.',
    cost: 1.5,
    when: (left, right, command) => POD_VERBS.test(command.verb) && !!command.kindOf(left) && /^\w/.test(right),
  },
  {
    glue: ',',
    why: 'A comma joins several kinds: $word.',
    when: (left, right, command) => !!command.kindOf(left.split(',').at(-1)) && !!command.kindOf(right),
  },
  {
    glue: ',',
    why: 'A comma joins the labels of a selector.',
    when: (left, right, command) => /^\w.*=/.test(right) && endsSelector(command, left),
  },
  {
    glue: ':',
    why: 'A colon joins an image and its tag.',
    when: (left, right, command) =>
      /^(v?\d|latest$|alpine$)/.test(right) && left.endsWith(command.flag('image')?.value ?? ' '),
  },
];

interface FlagByValue {
  readonly name: string;
  readonly flag: string;
  readonly fits: (word: Word, command: Command) => boolean;
  readonly isRepeated?: boolean;
}

const matches = (pattern: RegExp) => (word: Word) => pattern.test(word.text);
const isPair = matches(/^[\w./-]+=/);
const isNumber = matches(/^\d+$/);

/** The flags whose value can be told by its look. */
export const FLAGS_BY_VALUE: readonly FlagByValue[] = [
  {
    name: 'filename',
    flag: '-f',
    isRepeated: true,
    fits: ({ text }, { around, verb }) => MANIFEST.test(text) || (verb === 'apply' && around.files.exists(text)),
  },
  { name: 'namespace', flag: '-n', fits: ({ text }, command) => !!objectNamed(command, text, ['Namespace']) },
  {
    name: 'selector',
    flag: '-l',
    fits: (word, { verb }) => isPair(word) && /^(get|describe|delete|logs|top pod)$/.test(verb),
  },
  { name: 'output', flag: '-o', fits: matches(/^(wide|yaml|json)$/) },
  { name: 'replicas', flag: '--replicas=', fits: isNumber },
  { name: 'port', flag: '--port=', fits: isNumber },
  {
    name: 'image',
    flag: '--image=',
    fits: (word, { args }) => word !== args[0] && (/^[\w./-]+:\w/.test(word.text) || USUAL_IMAGES.includes(word.text)),
  },
  { name: 'from-literal', flag: '--from-literal=', isRepeated: true, fits: isPair },
  { name: 'set', flag: '--set', isRepeated: true, fits: isPair },
  { name: 'patch', flag: '-p', fits: matches(/^[{[]/) },
];
