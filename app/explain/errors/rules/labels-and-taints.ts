import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { insertAfter, replace, type Rule } from '../failure.ts';
import { joinedPair } from '../pairs.ts';
import { existingNames } from '../wording.ts';
import { closest } from '../../../base/text/similar.ts';
import { mention, namesOf, objectsHere, targetOf } from '../targets.ts';

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

const rules: Rule[] = [
  {
    when: /'(.+)' already has a value \((.*)\), and --overwrite is false|--overwrite is false but found/,
    explain: (failure, key, value) => ({
      explanation: `${key ? `${key} is already set to ${value}` : 'The key is already set'}. Changing it needs --overwrite.`,
      fix: failure.edited(failure.append('--overwrite')),
    }),
  },
  {
    when: /at least one (label|annotation) update is required|all resources must be specified before (label|annotation) changes|invalid (label) (?:spec|value)/,
    explain(failure, ...groups) {
      const word = failure.call.args.find(({ text }) => /^[\w./-]+:\w/.test(text));
      return {
        explanation: `The object comes first, then each ${groups.join('')} as key=value, with no spaces. key- removes one.`,
        fix: word ? failure.edited(replace(word, word.raw.replace(':', '='))) : joinedPair(failure),
      };
    },
  },
  {
    when: /invalid taint (?:spec|effect)|at least one taint update is required|unknown taint spec/,
    explain(failure) {
      const word = failure.call.args.at(-1);
      const [pair = '', effect] = word?.text.split(':') ?? [];
      const meant = effect === undefined ? pair.includes('=') && 'NoSchedule' : closest(effect, EFFECTS);
      return {
        explanation: 'A taint is key=value:EFFECT, where the effect is NoSchedule, PreferNoSchedule or NoExecute.',
        fix: word && meant ? failure.edited(replace(word, `${pair}:${meant}`)) : undefined,
      };
    },
  },
  {
    when: /at least one resource name must be specified since 'all' parameter is not set/,
    explain(failure) {
      const [type] = failure.call.args;
      if (failure.call.command !== 'taint' || !type) return undefined;
      const names = namesOf(objectsHere(failure, 'Node'));
      const [only, another] = names;
      const choice = another ? existingNames(names) : '';
      return {
        explanation: `The node's name goes between ${type.text} and the taint.${choice}`,
        fix: only && !another ? failure.edited(insertAfter(type, shellWord(only))) : 'kubectl get nodes',
      };
    },
  },
  {
    when: /taint "(.+)" not found/,
    explain(failure, taint) {
      const target = targetOf(failure);
      return {
        explanation: `The node has no taint ${taint} to remove.`,
        fix: target && `kubectl describe ${mention(failure, 'Node', target.name)}`,
      };
    },
  },
];

export const labelsAndTaints: Rule[] = rules.map((rule) => ({ ...rule, program: 'kubectl' }));
