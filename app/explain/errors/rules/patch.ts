import { replace, type Rule } from '../failure.ts';

const rules: Rule[] = [
  {
    when: /cannot unmarshal array into Go value of type map/,
    explain: (failure) => ({
      explanation: 'A list of operations is a JSON patch, which needs --type=json.',
      fix: failure.flag('type') ? undefined : failure.edited(failure.append('--type=json')),
    }),
  },
  {
    when: /cannot unmarshal object into Go value of type (?:jsonpatch|\[\])/,
    explain: () => ({
      explanation: '--type=json takes a list of operations. For an object like this one, use --type=merge.',
    }),
  },
  {
    when: /invalid character|unexpected end of JSON|unable to parse|cannot unmarshal string into Go value|" not found|resource\/name form/,
    explain(failure) {
      const flag = failure.flag('patch');
      const word = flag?.valueWord;
      if (!word) return undefined;
      const unquoted = /^[{[].*[}\]]/.exec(failure.line.slice(word.start))?.[0];
      if (unquoted)
        return {
          explanation: 'The shell removed the double quotes from the JSON. Put the whole patch in single quotes.',
          fix: failure.edited({ start: word.start, end: word.start + unquoted.length, text: `'${unquoted}'` }),
        };
      if (/^"[{[]+"/.test(word.raw))
        return {
          explanation: 'Double quotes cannot be nested. Put the whole patch in single quotes.',
          fix: failure.edited(replace(word, `'${word.raw.slice(1, -1)}'`)),
        };
      if (failure.output.includes('not found')) return undefined;
      const missing = word.text.split('{').length - word.text.split('}').length;
      if (missing > 0)
        return {
          explanation: 'The JSON of the patch lacks a closing brace.',
          fix: failure.edited(replace(word, `'${word.text}${'}'.repeat(missing)}'`)),
        };
      return { explanation: `The patch is not valid JSON. It looks like this: -p '{"spec":{"replicas":2}}'` };
    },
  },
  {
    when: /unrecognized type: (\w+)|cannot unmarshal \w+ into Go struct field \S+ of type (\w+)/,
    explain: (_, ...groups) => ({
      explanation: groups.join('').startsWith('int')
        ? 'A field in the patch takes a number. Write it without quotes or a unit.'
        : `A field in the patch has the wrong type: it takes a ${groups.join('')}.`,
    }),
  },
  {
    when: /application\/strategic-merge-patch\+json is not supported|the body of the request was in an unknown format/,
    explain: (failure) => ({
      explanation: 'Custom resources do not support the default, a strategic merge patch.',
      fix: failure.edited(failure.append('--type=merge')),
    }),
  },
  {
    when: /must specify --patch or --patch-file/,
    explain: () => ({ explanation: `Put the patch in single quotes, after the flag: -p '{"spec":{"replicas":2}}'` }),
  },
  {
    when: /does not contain declared merge key: (\w+)/,
    explain: (_, key) => ({
      explanation: `Each list item in the patch needs its ${key}, which says which item to change.`,
    }),
  },
];

export const patch: Rule[] = rules.map((rule) => ({
  ...rule,
  program: 'kubectl',
  explain: (failure, ...groups) => (failure.call.command === 'patch' ? rule.explain(failure, ...groups) : undefined),
}));
