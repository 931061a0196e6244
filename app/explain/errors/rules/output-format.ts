import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { replaceValue, type Rule } from '../failure.ts';
import { closest } from '../../../base/text/similar.ts';
import { didYouMean } from '../wording.ts';

const rules: Rule[] = [
  {
    when: /output format "(.*)", allowed formats are: (.*)/,
    explain(failure, typed, formats) {
      const flag = failure.flag('output');
      const [format = '', ...template] = (flag?.value ?? typed).split('=');
      if (flag && /.\.(ya?ml|json)$/.test(format))
        return {
          explanation: '-o takes a format, not a file. > saves the output.',
          fix:
            failure.edited(replaceValue(flag, format.endsWith('json') ? 'json' : 'yaml')) + ` > ${shellWord(format)}`,
        };
      const meant = closest(format, formats.split(','));
      return {
        explanation: `${failure.commandName} has no output format ${format}.${didYouMean(meant) || ' The usual ones are yaml, json and name, and wide for kubectl get.'}`,
        fix: flag && meant && failure.edited(replaceValue(flag, [meant, ...template].join('='))),
      };
    },
  },
  {
    when: /error parsing jsonpath/,
    topic: 'jsonpath',
    explain(failure) {
      const flag = failure.flag('output');
      const value = flag?.value ?? '';
      const lacksBrace = value.split('{').length > value.split('}').length;
      if (flag && lacksBrace)
        return {
          explanation: 'The JSONPath template lacks a closing brace.',
          fix: failure.edited(replaceValue(flag, `${value}}`)),
        };
      return {
        explanation:
          "The JSONPath template is not valid. Put it in single quotes and close each bracket: -o jsonpath='{.items[*].metadata.name}'",
      };
    },
  },
  {
    when: /array index out of bounds: index (\d+), length (\d+)/,
    topic: 'jsonpath',
    explain: (_, index, length) => ({
      explanation:
        length === '0'
          ? `The list is empty, so it has no item [${index}]. Check the namespace and the selector.`
          : `The list has no item [${index}]: its length is ${length}, and counting starts at 0.`,
    }),
  },
  {
    when: /unexpected custom-columns spec|custom-columns format specified but no/,
    topic: 'jsonpath',
    explain: () => ({
      explanation: 'Each custom column is HEADER:PATH, with commas between them: -o custom-columns=NAME:.metadata.name',
    }),
  },
  {
    when: /error parsing template /,
    program: 'kubectl',
    explain: () => ({
      explanation:
        'The Go template cannot be read. Close each {{ with }}, and put the whole template in single quotes.',
    }),
  },
  {
    when: /template format specified but no template given/,
    topic: 'jsonpath',
    explain: () => ({ explanation: "The template follows an =, with no space: -o jsonpath='{.metadata.name}'" }),
  },
  {
    when: /couldn't find any field with path "(.*?)"/,
    topic: 'jsonpath',
    explain: (_, field) => ({
      explanation: `The objects have no field ${field}. --sort-by takes a whole path, such as .metadata.name or .metadata.creationTimestamp.`,
    }),
  },
];

export const outputFormat: Rule[] = rules.map((rule) => ({ ...rule, program: 'kubectl' }));
