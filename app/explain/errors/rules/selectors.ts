import { remove, removeFlag, replace, replaceValue, type Rule } from '../failure.ts';
import { targetObject } from '../targets.ts';

const FIELDS = new Map(
  Object.entries({
    status: 'status.phase',
    phase: 'status.phase',
    name: 'metadata.name',
    node: 'spec.nodeName',
    nodeName: 'spec.nodeName',
    namespace: 'metadata.namespace',
  }),
);

const rules: Rule[] = [
  {
    when: /name cannot be provided when a selector is specified|only a selector \(-l\) or a POD name is allowed/,
    explain(failure) {
      const flag = failure.flag('selector') ?? failure.flag('field-selector');
      if (!flag) return undefined;
      const pairs = failure.call.args.filter(({ text }) => text.includes('='));
      const after = failure.call.args.filter(({ start }) => start > flag.word.start);
      const joiners = after.filter(({ text }) => /^(and|\+|,)$/i.test(text));
      if (after.some(({ text }) => /^or$/i.test(text)))
        return { explanation: 'A selector has no "or". For either of two values, write: -l "KEY in (A,B)"' };
      const [value] = after;
      if (pairs.length === 0 && value && after.length === 1 && /^[\w./-]+=?$/.test(flag.value ?? ''))
        return {
          explanation: 'A label is one word, key=value, with no spaces.',
          fix: failure.edited(replaceValue(flag, `${flag.value!.replace(/=$/, '')}=${value.text}`), remove(value)),
        };
      if (pairs.length === 0) {
        const names = failure.call.args.slice(failure.call.command === 'logs' ? 0 : 1);
        const quotes = after.length > 1 ? ' A selector with spaces needs quotes.' : '';
        return {
          explanation: `Choose objects by name or by selector, not both.${names[0] ? ` kubectl read ${names[0].text} as a name.` : ''}${quotes}`,
        };
      }
      return {
        explanation: 'A selector is one argument: join its conditions with commas.',
        fix: failure.edited(
          replaceValue(flag, [flag.value, ...pairs.map(({ text }) => text)].join(',')),
          ...[...pairs, ...joiners].map((word) => remove(word)),
        ),
      };
    },
  },
  {
    when: /"([\w./-]+!?=[\w./,!=-]*)" not found/,
    explain(failure, pair) {
      const word = failure.call.args.find(({ text }) => text === pair);
      // After an object that exists, the pair is a change, not a way to select.
      if (word && (targetObject(failure) || failure.call.command === 'edit'))
        return {
          explanation: `kubectl read ${pair} as a name. ${failure.commandName} takes no KEY=VALUE: kubectl set env sets a variable, and kubectl label sets a label.`,
        };
      const [first, ...more] = failure.call.args.filter(({ text }) => text.includes('='));
      if (!word || !first) return undefined;
      const selector = [first, ...more].map(({ raw }) => raw).join(',');
      return {
        explanation: `kubectl read ${pair} as a name. ${more.length > 0 ? 'Join the labels with commas, and put -l before them' : pair.includes(',') ? 'Put -l before the labels' : 'Put -l before a label'}.`,
        fix: failure.edited(replace(first, `-l ${selector}`), ...more.map((one) => remove(one))),
      };
    },
  },
  {
    when: /unable to parse requirement|found '.*', expected:/,
    explain(failure) {
      const flag = failure.flag('selector');
      if (!flag?.value) return undefined;
      const corrected = flag.value
        .replaceAll(/: ?/g, '=')
        .replaceAll(/\s*(?:&&?|;| and )\s*/gi, ',')
        .replaceAll(/(?<==[\w.-]+) +(?=[\w./-]+=)/g, ',')
        .replace(/^\{(.*)\}$/, '$1');
      return {
        explanation: 'A label selector is key=value, with commas between several: app=web,env=test.',
        fix: corrected === flag.value ? undefined : failure.edited(replaceValue(flag, corrected)),
      };
    },
  },
  {
    when: /field label not supported: (\S+)|"(\S+)" is not a known field selector/,
    explain(failure, ...groups) {
      const field = groups.join('');
      const flag = failure.flag('field-selector');
      if (!flag?.value) return undefined;
      const meant = FIELDS.get(field);
      if (meant)
        return {
          explanation: `A field selector takes the whole path: ${meant}.`,
          fix: failure.edited(replaceValue(flag, flag.value.replace(field, meant))),
        };
      return {
        explanation: `Only a few fields can be selected, such as metadata.name and status.phase, and ${field} is not one. Labels are selected with -l.`,
        fix: field.includes('.')
          ? undefined
          : failure.edited(
              replace(flag.word, flag.word.raw.replace(/--field-selector=?/, flag.valueWord ? '-l' : '-l ')),
            ),
      };
    },
  },
  {
    when: /cannot be retrieved by name across all namespaces/,
    explain(failure) {
      const flag = failure.flag('all-namespaces');
      const name = failure.call.args.at(-1)?.text.replace(/.*\//, '');
      const found = failure.around.kinds
        .flatMap(({ kind }) => failure.around.objects.list(kind))
        .find(({ metadata }) => metadata.name === name && metadata.namespace);
      return {
        explanation:
          'A name is unique only within a namespace, so it cannot be used with -A. Name the namespace with -n.',
        fix: flag && failure.edited(found ? replace(flag.word, `-n ${found.metadata.namespace}`) : removeFlag(flag)),
      };
    },
  },
];

export const selectors: Rule[] = rules.map((rule) => ({ ...rule, program: 'kubectl', topic: 'labels-and-selectors' }));
