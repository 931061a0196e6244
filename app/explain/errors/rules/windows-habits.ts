import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { ANY_ERROR } from '../error-patterns.ts';
import { replace, type Rule } from '../failure.ts';
import { namesOf, objectsHere } from '../targets.ts';
import { flagsOf } from '../tools.ts';

const FIND_SWITCHES = /^\/[ivcn]$/i;

/** Lines that are right in cmd.exe, and that this shell reads as something else. */
export const windowsHabits: Rule[] = [
  {
    when: ANY_ERROR,
    explain(failure) {
      const { tool, command, args } = failure.call;
      if (!tool) return undefined;
      const specs = flagsOf(tool, command);
      const found = args.flatMap((word) => {
        const [, name, value] = /^\/([\w-]+)(?:[:=](.+))?$/.exec(word.raw) ?? [];
        const spec = specs.find((one) => one.name === name || (name && one.short === name));
        if (!spec || failure.around.files.exists(word.text)) return [];
        const [flag, separator] = spec.name === name ? [`--${name}`, '='] : [`-${name}`, ' '];
        return { word, text: value ? flag + separator + value : flag };
      });
      if (!found[0]) return undefined;
      return {
        explanation: `Write ${found[0].text} instead of ${found[0].word.raw}: the flags of ${tool} start with dashes.`,
        fix: failure.edited(...found.map(({ word, text }) => replace(word, text))),
      };
    },
  },
  {
    when: /^find: .*No such file or directory/m,
    program: 'shell',
    explain(failure) {
      const { program, line, call } = failure;
      const switches = call.args.filter(({ text }) => FIND_SWITCHES.test(text));
      const [pattern, ...files] = call.args.filter((word) => !switches.includes(word));
      const isPiped = /\|\s*$/.test(line.slice(0, program.start));
      const searchesFiles =
        files.length > 0 && files.every(({ text }) => failure.around.files.read(text) !== undefined);
      if (program.text !== 'find' || !pattern || !(searchesFiles || (isPiped && files.length === 0))) return undefined;
      return {
        explanation: 'Use grep to search text. In this shell, find looks for files.',
        fix: failure.edited(
          replace(program, 'grep'),
          ...switches.map((word) => replace(word, word.text.toLowerCase().replace('/', '-'))),
        ),
      };
    },
  },
  {
    when: /^\s*$/,
    typed: /^set \w+=\S+$/,
    program: 'shell',
    explainsSuccess: true,
    explain(failure) {
      const pair = failure.call.args[0]!.raw;
      const [only, ...others] = namesOf(objectsHere(failure, 'Deployment'));
      return {
        explanation: `In this shell, set does not set a variable, and a Pod never sees your terminal's variables. Use kubectl set env for a Deployment's Pods, or export for this terminal.`,
        fix: only && others.length === 0 ? `kubectl set env deployment/${shellWord(only)} ${pair}` : undefined,
      };
    },
  },
];
