import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { insertBefore, replace, replaceValue, type Failure, type Rule } from '../failure.ts';
import { closest } from '../../../base/text/similar.ts';
import { helpAtLine } from '../manifest-sources.ts';
import { portOf } from '../images.ts';
import type { Flag } from '../invocation.ts';
import { objectNamed, targetObject } from '../targets.ts';
import { findKind } from '../../objects/kinds.ts';

const READY_CONDITIONS = new Map(
  Object.entries({ Pod: 'Ready', Node: 'Ready', Deployment: 'Available', Job: 'Complete' }),
);

const NUMBER_WORDS = 'zero one two three four five six seven eight nine ten'.split(' ');

/** `four`, or `4.` with the full stop of the sentence that it was copied from. */
function numberIn(value: string): string | undefined {
  const index = NUMBER_WORDS.indexOf(value.toLowerCase());
  return index >= 0 ? String(index) : /^(\d+)[.,]$/.exec(value)?.[1];
}

/** Docker's `-p 8080:80`. */
function portPair(failure: Failure, flag: Flag, value: string): CommandHelp {
  const [outer = '', inner = ''] = value.split(':');
  const used = String(portOf(targetObject(failure)));
  const withFlags = (flags: string): string => failure.edited(replace(flag.word, flags, flag.valueWord));
  if (used === outer || used === inner)
    return {
      explanation: `--port takes one number, and opens no port on your computer. The Service can have the container's port, ${used}.`,
      fix: withFlags(`--port=${used}`),
    };
  return {
    explanation: "--port takes one number, the Service's port. Use --target-port for the container's port.",
    fix: withFlags(`--port=${outer} --target-port=${inner}`),
  };
}

export const flagValues: Rule[] = [
  {
    when: /invalid argument "(.*)" for "(?:-\w, )?--([\w-]+)" flag: (.*)/,
    explain(failure, value, name, reason) {
      const flag = failure.flag(name);
      if (value === '') return { explanation: `--${name} needs a value after the =.` };
      if (flag && /^=\d+$/.test(value))
        return { explanation: `--${name} takes only one =.`, fix: failure.edited(replaceValue(flag, value.slice(1))) };
      if (value.startsWith('-')) return { explanation: `--${name} needs a value, and took ${value} for it.` };
      if (name === 'v' && value.includes(':'))
        return { explanation: "In kubectl, -v sets how much it logs. A Pod's volumes are written in its manifest." };
      if (reason.includes('duration'))
        return {
          explanation: `--${name} takes a duration with a unit: s, m or h, as in 30s or 5m.`,
          fix: flag && /^\d+$/.test(value) ? failure.edited(replaceValue(flag, `${value}s`)) : undefined,
        };
      if (reason.includes('ParseBool')) return { explanation: `--${name} takes true or false, or no value at all.` };
      if (!reason.includes('Parse')) return undefined;
      const number = numberIn(value);
      return {
        explanation: `--${name} takes a whole number, not "${value}".`,
        fix: flag && number && failure.edited(replaceValue(flag, number)),
      };
    },
  },
  {
    when: /Invalid dry-run value \((.*)\)|invalid restart policy: (.*)|invalid image pull policy: (.*)/,
    explain(failure, dryRun, restart, pull) {
      const [name, ...allowed] = dryRun
        ? ['dry-run', 'client', 'server', 'none']
        : restart
          ? ['restart', 'Always', 'OnFailure', 'Never']
          : ['image-pull-policy', 'Always', 'IfNotPresent', 'Never'];
      const flag = failure.flag(name);
      const meant = closest(dryRun + restart + pull, allowed) ?? (dryRun && 'client');
      return {
        explanation: `--${name} takes exactly one of: ${allowed.join(', ')}.`,
        fix: flag && meant ? failure.edited(replaceValue(flag, meant)) : undefined,
      };
    },
  },
  {
    when: /invalid literal source (.*), expected key=value/,
    explain(failure, value) {
      const flag = failure.call.flags.find((one) => one.value === value);
      return {
        explanation: `--from-literal takes key=value, and ${value} has no =.`,
        fix: flag && value.includes(':') ? failure.edited(replaceValue(flag, value.replace(/: ?/, '='))) : undefined,
      };
    },
  },
  {
    when: /Invalid argument syntax (.*), expected <resource>=<value>|unexpected label spec: (.*)/,
    explain(failure, ...groups) {
      const flag = failure.call.flags.find(({ value }) => value?.includes(groups.join('')));
      if (!flag?.value) return undefined;
      const example = groups[0] ? 'cpu=200m,memory=128Mi' : 'app=web,tier=front';
      return {
        explanation: `--${flag.name} takes pairs with =, such as ${example}.`,
        fix: flag.value.includes(':') ? failure.edited(replaceValue(flag, flag.value.replaceAll(':', '='))) : undefined,
      };
    },
  },
  {
    when: /doesn't have a resource type|resource\(s\) were provided, but no name|unknown object type/,
    program: 'kubectl',
    explain(failure) {
      const flag = failure.flag('from');
      if (failure.call.command === 'set env' && flag?.value && !flag.value.includes('/')) {
        const kind = objectNamed(failure, flag.value, ['ConfigMap', 'Secret'])?.kind;
        return {
          explanation: '--from takes configmap/NAME or secret/NAME.',
          fix: kind && failure.edited(replaceValue(flag, `${kind.toLowerCase()}/${flag.value}`)),
        };
      }
      if (failure.call.command !== 'create job' || !flag?.value || /^(cronjobs?|cj)\//.test(flag.value))
        return undefined;
      return {
        explanation: '--from takes a CronJob, as cronjob/NAME.',
        fix: flag.value.includes('/') ? undefined : failure.edited(replaceValue(flag, `cronjob/${flag.value}`)),
      };
    },
  },
  {
    when: /exactly one NAME is required, got [2-9]/,
    explain(failure) {
      const pairs = failure.call.args.filter(({ text }) => text.includes('='));
      if (pairs.length === 0 && failure.flag('from-literal'))
        return { explanation: '--from-literal takes key=value as one argument. Put a value with spaces in quotes.' };
      if (pairs.length === 0 || !/^create (configmap|secret)/.test(failure.call.command)) return undefined;
      return {
        explanation: 'Each key=value needs its own --from-literal.',
        fix: failure.edited(...pairs.map((word) => insertBefore(word, '--from-literal'))),
      };
    },
  },
  {
    when: /serviceaccount must be <namespace>:<name>/,
    explain(failure) {
      const flag = failure.flag('serviceaccount');
      const name = flag?.value?.replace(/.*[:/]/, '');
      return {
        explanation: '--serviceaccount takes NAMESPACE:NAME.',
        fix:
          flag && !/[:/]/.test(flag.value ?? '')
            ? failure.edited(replaceValue(flag, `${failure.namespace}:${name}`))
            : undefined,
      };
    },
  },
  {
    when: /[Ii]nvalid image name "(.*)"/,
    explain: (_, image) => ({
      explanation: `"${image}" is not an image name. An image name is lowercase, with an optional tag after a colon: nginx:1.27.`,
    }),
  },
  {
    when: /unrecognized condition: "(.*)"/,
    explain(failure, condition) {
      const flag = failure.flag('for');
      const ready = READY_CONDITIONS.get(
        findKind(failure.around.kinds, failure.call.args[0]?.text.split('/')[0] ?? '')?.kind ?? '',
      );
      const edit = flag
        ? replaceValue(flag, `condition=${condition.replace(/.*[=:]/, '')}`)
        : ready && failure.append(`--for=condition=${ready}`);
      return {
        explanation: 'kubectl wait needs --for=condition=NAME, --for=delete or --for=jsonpath=….',
        fix: edit && failure.edited(edit),
      };
    },
  },
  {
    when: /the namespace from the provided object "(.*)" does not match the namespace "(.*?)"/,
    // Either may be the right one, so no command is offered.
    explain: (failure, inFile, inFlag) =>
      helpAtLine(
        failure,
        new RegExp(String.raw`\bnamespace: *["']?${inFile.replaceAll(/[^\w-]/g, '.')}\b`),
        `The manifest says namespace ${inFile}, and the command says ${inFlag}. To use ${inFlag}, change or remove that field. To use ${inFile}, leave out -n.`,
      ),
  },
  {
    when: /rule \S* ?is invalid and should be in format/,
    explain: () => ({ explanation: '--rule takes HOST/PATH=SERVICE:PORT, such as --rule="shop.example/*=web:80".' }),
  },
  {
    when: /strconv\.Atoi: parsing "(.*)"/,
    explain(failure, value) {
      const { call } = failure;
      if (!call.tool) return undefined;
      const flag = call.flags.find((one) => one.value === value);
      if (flag && call.command === 'expose' && /^\d+:\d+$/.test(value)) return portPair(failure, flag, value);
      return {
        explanation: flag
          ? `--${flag.name} takes a number, not "${value}".`
          : `A number is expected in the place of "${value}".`,
      };
    },
  },
  {
    when: /cannot add key "?(.+?)"?, another key by that name already exists/,
    explain: (_, key) => ({ explanation: `The key ${key} is given twice. Each key must be unique.` }),
  },
  {
    when: /"(.+)" is not (?:a )?valid key name/,
    explain: (_, key) => ({
      explanation: `"${key}" is not a valid key. Use only letters, digits, dashes, underscores and dots.`,
    }),
  },
  {
    when: /invalid env: (.*)/,
    explain: (_, value) => ({ explanation: `--env takes NAME=value, not "${value}".` }),
  },
];
