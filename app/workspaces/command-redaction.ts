// A secret can be any word, so a command keeps only the words that are known to be something else: programs, flags,
// subcommands, names of objects and files, and the values of a few flags.
import { REDACTED } from '../base/log/redact.ts';
import { findSubcommand, flagsOf, joinCommand, toolOf, type Tool } from '../explain/errors/command/tools.ts';
import { parseCommandLine, type Word } from '../explain/errors/command/words.ts';

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/));

/** Like those of kubectl and helm, their arguments name things. */
const TAKES_NAMES = setOf(`lab kubeadm systemctl journalctl crictl apt-get apt-mark modprobe nslookup dig ping
  cd ls cat less head tail mkdir cp mv rm chmod vi vim nano sleep`);
/** They run another command, after this many arguments. */
const RUNS_COMMAND: Readonly<Record<string, number>> = { sudo: 0, watch: 0, time: 0, ssh: 1 };
/** After these words, the arguments are data. */
const TAKES_DATA = [
  /^kubectl (config set(-credentials)?|create (secret \S+|configmap|cm)|exec \S+) \S+/,
  /^kubectl (set env|annotate) (\S+\/|\S+ )\S+/,
  /^(helm repo add \S+|kubeadm token) \S+/,
  /^crictl exec/,
];
/** Only after these words does `lab` take a name. A misspelled subcommand may be a login. */
const LAB_TAKES_NAMES = [
  /^lab( (image|run|shell))?$/,
  /^lab image (add|build|list|push|remove|tag)\b/,
  /^lab (allow|back|clock|cloud|component|edit|help|http|network|node|open|rehearse|snapshot|stand-in|traffic|why)\b/,
];
/** Of a login, only the registry and the user stay. */
const LOGIN = /^(lab image|helm registry) login\b/;
/** Their `key=value` arguments are labels and images. */
const TAKES_PAIRS = /^kubectl (label|taint|set image|set selector)\b/;
/** Flags whose values are names, numbers or formats. */
const PLAIN_FLAGS = setOf(`namespace output selector field-selector sort-by filename kustomize values container context
  image name type port target-port protocol replicas min max cpu requests limits labels restart dry-run timeout for tail
  since revision to-revision version verb resource role clusterrole serviceaccount user group as class rule schedule`);
/** The harmless short flags of programs whose flags Orrery has no table of. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = {
  lab: 'fnqt',
  journalctl: 'befknopux',
  crictl: 'aoq',
  'apt-get': 'qy',
  ls: 'ARadhlrt',
  head: 'n',
  tail: 'fn',
  mkdir: 'p',
  cp: 'Rafpr',
  mv: 'f',
  rm: 'Rfr',
  chmod: 'R',
};
const LAB_SWITCHES = setOf('all json remove reset trace wait');

/** Only a digest follows `:…@`. Anything else there is a host after a password. */
const NAME = /^(?!.*:.*@(?!sha256:))[\w.,:/~*@-]+$/;
const USER = /^[\w.@-]+$/;
const REGISTRY = /^(https?:\/\/)?(localhost|[a-z\d.-]+\.[a-z]+)(:\d+)?(\/[\w/-]*)?$/;
const FILE = /^(~|\.{0,2})\/[\w./*-]*$|^[\w./*-]+\.(ya?ml|json|txt|md|conf|log|sh|js|html|crt|key|pem)$/;
/** A query may hold a token, and `@` follows credentials. */
const ADDRESS = /^https?:\/\/[\w.:/-]+$/;
/** The padding of base64 ends no key. */
const KEY = /^[\w$:./-]+=(?=[^=])/;
const ASSIGNMENT = /(?<=^|[;&] ?)(\w+=('[^']*'|"[^"]*"|[^\s;&])+( +(?=\w+=))?)+/g;

interface Replacement {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Its first line, with `[redacted]` for each word that could be a secret. */
export function redactCommand(typed: string): string {
  // Further lines are usually the text of a file.
  const [line = '', ...more] = typed
    .trim()
    .replaceAll(/[\\`]\r?\n/g, ' ')
    .split(/\r?\n/);
  const replacements = parseCommandLine(line).flatMap(({ words, others }) => [
    // After `PIN= `, the value stands in the program's place.
    ...(others.some(({ raw }) => /^\w+=$/.test(raw)) ? words.map((word) => hide(word)) : inCommand(words)),
    ...others.filter(({ text }) => !FILE.test(text)).map((word) => hide(word)),
  ]);
  // The parser leaves out an assignment that no program follows, and a comment.
  for (const { 0: text, index: start } of [...line.matchAll(ASSIGNMENT), ...line.matchAll(/(?<=(^|\s)# ?)\S.*/g)])
    replacements.push(hide({ text, start, end: start + text.length }));
  let result = '';
  let position = 0;
  for (const { text, start, end } of replacements.sort((a, b) => a.start - b.start)) {
    // It stands in something that is already hidden.
    if (start < position) continue;
    result += line.slice(position, start) + text;
    position = end;
  }
  return `${result}${line.slice(position)}${more.length > 0 ? ' …' : ''}`;
}

/** @param kept how much of its start stays, besides the key of `key=value` */
function hide({ text, start, end }: Omit<Word, 'raw'>, kept = 0): Replacement {
  return { start, end, text: `${text.slice(0, kept)}${KEY.exec(text.slice(kept))?.[0] ?? ''}${REDACTED}` };
}

function* inCommand([first, ...args]: readonly Word[]): Iterable<Replacement> {
  if (!first) return;
  // A quoted command, as after `ssh NODE`, or PowerShell's `$pin="…"`.
  if (!/^[\w$.:/\\~-]+$/.test(first.text)) yield hide(first);
  const program = first.text.replace(/^.*[/\\]/, '');
  const tool = toolOf(program);
  if (Object.hasOwn(RUNS_COMMAND, program)) {
    const at = args.filter(({ text }) => !text.startsWith('-'))[RUNS_COMMAND[program]!];
    if (at) yield* inCommand(args.slice(args.indexOf(at)));
  } else if (tool ?? TAKES_NAMES.has(program)) yield* amongNames(tool ?? program, tool, args);
  else yield* amongData(args);
}

/** The arguments of a program that Orrery knows nothing about. */
function* amongData(args: readonly Word[]): Iterable<Replacement> {
  for (const word of args) {
    const flag = /^(--[a-z-]+(=|$)|-[a-zA-Z]|-$)/.exec(word.text)?.[0] ?? '';
    const value = word.text.slice(flag.length);
    if (value !== '' && !FILE.test(value) && !ADDRESS.test(value)) yield hide(word, flag.length);
  }
}

/** The words after `login`. A password may look like a flag or like `key=value`, so no part of it stays. */
function* inLogin(args: readonly Word[]): Iterable<Replacement> {
  let isRegistryDue = true;
  for (const [index, { text, start, end }] of args.entries()) {
    const previous = args[index - 1]?.text ?? '';
    const isPassword = /^(-p|--password)=?$/.test(previous);
    const flag = isPassword ? '' : (/^(-[up]=?|--(username|password(-stdin)?|help)(=|$))/.exec(text)?.[0] ?? '');
    const value = text.slice(flag.length);
    const isUser = /^(-u|--username)=?$/.test(flag || previous) && USER.test(value);
    const isArgument = !text.startsWith('-') && !/^(-\w|--[\w-]+)=?$/.test(previous);
    const isRegistry = isArgument && isRegistryDue && REGISTRY.test(text);
    if (isArgument) isRegistryDue = false;
    if (value !== '' && !isUser && !isRegistry) yield { start, end, text: flag + REDACTED };
  }
}

/** @param said the program and its arguments so far, without flags */
function isName(text: string, said: string): boolean {
  const follows = (pattern: RegExp): boolean => pattern.test(said);
  const takesNames = follows(/^lab\b/) ? LAB_TAKES_NAMES.some(follows) : !TAKES_DATA.some(follows);
  return takesNames && (NAME.test(text) || (follows(TAKES_PAIRS) && KEY.test(text)));
}

function* amongNames(program: string, tool: Tool | undefined, args: readonly Word[]): Iterable<Replacement> {
  let verb = '';
  let said = program;
  /** Set when the next word is a flag's value. With `isCertain`, it is one even if it starts with a dash. */
  let due: { isPlain: boolean; isCertain: boolean } | undefined;
  /** A stray space splits a value, so the arguments that follow a hidden word may be the rest of it. */
  let isHiding = false;
  for (const [index, word] of args.entries()) {
    const { text } = word;
    if (LOGIN.test(said)) return yield* inLogin(args.slice(index));
    if (text === '--') return yield* inCommand(args.slice(index + 1));
    const match: RegExpExecArray | null = due?.isCertain ? null : /^--([\w-]+)=?|^-(\w)=?/.exec(text);
    const [flag, long = '', short]: readonly (string | undefined)[] = match ?? [];
    if (flag) {
      const spec = tool && flagsOf(tool, verb).find((one) => (long ? one.name === long : one.short === short));
      const isPlain = PLAIN_FLAGS.has(spec?.name ?? long) || (!!short && !!PLAIN_LETTERS[program]?.includes(short));
      const hasValue = text.length > flag.length;
      const isSwitch = spec?.takesValue === false || (program === 'lab' && LAB_SWITCHES.has(long));
      isHiding = hasValue && !isPlain && !isSwitch;
      due = hasValue || isSwitch ? undefined : { isPlain, isCertain: !isPlain && !!spec };
    } else if (due) {
      isHiding = !due.isPlain || (!tool && !NAME.test(text));
      due = undefined;
    } else {
      const subcommand = tool && findSubcommand(tool, verb, text);
      if (subcommand) verb = joinCommand(verb, subcommand);
      isHiding = !subcommand && (isHiding || !isName(text, said));
      said += ` ${text}`;
    }
    if (isHiding) yield hide(word, flag?.length);
  }
}
