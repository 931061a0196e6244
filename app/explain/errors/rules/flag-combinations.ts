import { closest } from '../../../base/text/similar.ts';
import { replaceValue, type Failure, type Rule } from '../failure.ts';
import type { Flag } from '../invocation.ts';
import { listOf } from '../wording.ts';

/** kubectl's messages call some flags by the API field that they set. */
const OTHER_NAMES: Readonly<Record<string, string>> = { since: 'sinceSeconds', 'since-time': 'sinceTime' };

const typedName = ({ word }: Flag): string => word.text.replace(/=.*/, '');

/** The typed flags that a message names. */
function flagsIn({ call }: Failure, message: string): Flag[] {
  const words: readonly string[] = message.match(/[\w-]+/g) ?? [];
  return call.flags.filter((flag) =>
    [typedName(flag), `--${flag.name}`, flag.name, OTHER_NAMES[flag.name] ?? ''].some((name) => words.includes(name)),
  );
}

/** Whole families of complaints about flags. Each is confirmed against the flags that were typed. */
const rules: Rule[] = [
  {
    when: /^[Ee]rror: (.*(?:only one of|at most one of|mutually exclusive|incompatible with|(?:cannot|can't|can not|should not|may not) be (?:used|specified|combined|set)|cannot (?:specify|set) both).*)/m,
    explain(failure, message) {
      const named = flagsIn(failure, message);
      const other = message.includes(' printer') ? failure.flag('output') : undefined;
      const names = [...new Set([...named, ...(other ? [other] : [])].map(typedName))];
      return names.length === 2 ? { explanation: `${listOf(names)} exclude each other. Remove one.` } : undefined;
    },
  },
  {
    when: /^[Ee]rror: --([\w-]+) (?:only works|(?:may|can) only be used) with --([\w-]+)/m,
    explain: (failure, typed, needed) =>
      failure.flag(typed) && { explanation: `--${typed} depends on --${needed}. Add that flag, or remove --${typed}.` },
  },
  {
    when: /^[Ee]rror: (?:invalid|valid|--)[ -]*([\w-]+) (?:value \(.*\)\. Must be|must be one of|accepts only|are) (.+?)(?:, not .*)?$/m,
    explain(failure, name, list) {
      const flag = failure.flag(name);
      if (!flag?.value) return undefined;
      const allowed = (list.match(/[\w-]+/g) ?? []).filter((word) => word !== 'or');
      const meant = closest(flag.value, allowed);
      return {
        explanation: `--${name} takes ${listOf(allowed, 'or')}, not ${flag.value}.`,
        fix: meant && failure.edited(replaceValue(flag, meant)),
      };
    },
  },
  {
    when: /parsing time "(.*?)" as "2006/,
    explain: (_, value) => ({
      explanation: `"${value}" is not a timestamp. Write it like 2026-01-31T09:00:00Z.`,
    }),
  },
  {
    when: /strconv\.Parse(?:Uint|Int): parsing "(.+?)"/,
    explain({ call }, value) {
      const flag = call.flags.find((one) => one.value?.includes(value));
      return flag && { explanation: `${typedName(flag)} needs a whole number in the place of "${value}".` };
    },
  },
  {
    when: /you may only specify a single resource type/,
    explain: (failure) =>
      failure.flag('watch') && { explanation: 'A watch follows one kind. Watch each kind in a terminal of its own.' },
  },
  {
    when: /--for must be in resource\/name form/,
    explain: () => ({ explanation: '--for takes TYPE/NAME, such as deployment/web.' }),
  },
  {
    when: /unknown profile: (\S+)/,
    explain: (_, profile) => ({
      explanation: `There is no profile ${profile}. --profile=general suits most debugging.`,
    }),
  },
  {
    when: /invalid argument "(.*)" for "-o, --output" flag: invalid format type/,
    explain(failure, typed) {
      const formats = ['table', 'json', 'yaml'];
      const [flag, meant] = [failure.flag('output'), closest(typed, formats)];
      return {
        explanation: `${failure.commandName} prints ${listOf(formats, 'or')}, not ${typed}.`,
        fix: flag && meant && failure.edited(replaceValue(flag, meant)),
      };
    },
  },
  {
    when: /all resources selected for prune without explicitly passing --all/,
    explain: () => ({
      explanation:
        '--prune deletes applied objects that are not in these files. Limit it with a selector, -l KEY=VALUE, or remove --prune.',
    }),
  },
  {
    when: /failed parsing --set-json data/,
    explain: () => ({
      explanation: `--set-json takes key=JSON, as in --set-json 'name="web"'. --set takes plain text.`,
    }),
  },
];

export const flagCombinations: Rule[] = rules.map((rule) => ({
  ...rule,
  explain: (failure, ...groups) => failure.call.tool && rule.explain(failure, ...groups),
}));
