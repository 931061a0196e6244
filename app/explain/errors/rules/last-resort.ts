import type { Failure, Rule } from '../failure.ts';
import type { Flag } from '../invocation.ts';
import { ownFlagsOf } from '../tools.ts';

/** Programs whose every message is a complaint about how they were called. */
const TEXT_TOOLS = /^(awk|gawk|sed|grep|find|cut|tr|sort|uniq|wc|head|tail|chmod|xargs|tar|date)$/;

/** The one typed flag that a message names, by its name or by its value. */
function blamedFlag({ call }: Failure, message: string): Flag | undefined {
  const words: readonly string[] = message.toLowerCase().match(/\w[\w-]*/g) ?? [];
  const named = call.flags.filter(
    ({ isKnown, name, value }) =>
      isKnown &&
      (message.includes(`--${name}`) ||
        (value !== undefined && (message.includes(`"${value}"`) || words.includes(name.replace(/^request-/, ''))))),
  );
  return named.length === 1 ? named[0] : undefined;
}

/** For errors that no other rule knows. These say who refused and what it names, and never guess why. */
export const lastResort: Rule[] = [
  {
    when: /^lab: (?:.*\n)?usage: (lab .*)/m,
    program: 'shell',
    explain: ({ program, call }, usage) =>
      program.text === 'lab'
        ? { explanation: `lab ${call.args[0]?.text} does not accept these arguments. Its form is: ${usage}` }
        : undefined,
  },
  {
    when: /Try '(\w+) --help' for more information/,
    program: 'shell',
    explain: ({ program, output }, name) =>
      program.text === name
        ? {
            explanation: `${name} ${output.includes('missing operand') ? 'needs another argument' : 'does not accept these arguments'}. Its help shows the form.`,
            fix: `${name} --help`,
          }
        : undefined,
  },
  {
    when: /^[Uu]sage:\s+(\w+) /m,
    program: 'shell',
    explain: ({ program, call }, name) =>
      program.text === name && name !== 'lab' && !call.args.some(({ text }) => /^--?h(elp)?$/.test(text))
        ? { explanation: `${name} does not accept these arguments, so it printed how it is used.` }
        : undefined,
  },
  {
    when: /^(?:ba)?sh: .*-c:? (?:option )?requires an argument/m,
    program: 'shell',
    explain: () => ({ explanation: '-c needs a command after it, in quotes.' }),
  },
  {
    when: /bash: (?:line \d+: )?(\S+): command not found/,
    program: 'shell',
    explain: ({ program }, name) =>
      /[$`]/.test(program.raw)
        ? {
            explanation: `The shell expanded the first word, then read ${name} as the name of a program and found none.`,
          }
        : undefined,
  },
  {
    when: /^(?:\S*bash: (?:line \d+: )?([a-z]+): .+: .+|([a-z]+): usage: .*)$/m,
    program: 'shell',
    explain({ program }, ...groups) {
      const name = groups.join('');
      if (program.text !== name) return undefined;
      return {
        explanation: `${name} is a command of the shell itself, and it does not accept these arguments.`,
        fix: `help ${name}`,
      };
    },
  },
  {
    when: /^(\w+): .*(?:invalid|unknown|unexpected|unterminated|missing|expected|extra char|requires an argument)/m,
    program: 'shell',
    explain: ({ program }, name) =>
      program.text === name && TEXT_TOOLS.test(name)
        ? { explanation: `${name} cannot read its arguments. The message names the part that it stopped at.` }
        : undefined,
  },
  {
    when: /^(?:error: |Error from server).*"([^"]+)"(?: not found)?$/m,
    program: 'shell',
    explain: ({ program, call }, word) =>
      program.text === 'xargs' && call.args.some(({ text }) => text === 'kubectl')
        ? {
            explanation: `xargs passes each word of its input to kubectl, which did not accept ${word}. kubectl get -o name prints only TYPE/NAME.`,
          }
        : undefined,
  },
  {
    when: /the server could not find the requested resource/,
    program: 'kubectl',
    mayBeIntended: true,
    explain(failure) {
      const [raw, subresource] = [failure.flag('raw')?.value, failure.flag('subresource')?.value];
      if (raw)
        return {
          explanation: `The API server has nothing at ${raw}. The path / lists what it serves.`,
          fix: 'kubectl get --raw /',
        };
      if (!subresource) return undefined;
      const logs = /^logs?$/.test(subresource) ? ' kubectl logs prints a log.' : '';
      return {
        explanation: `This kind has no subresource ${subresource}. The usual ones are status and scale.${logs}`,
      };
    },
  },
  {
    when: /^error: Invalid JSON (?:Patch|Document)/m,
    program: 'kubectl',
    explain: (failure) =>
      failure.flag('overrides') && {
        explanation: `--overrides takes JSON in single quotes, such as '{"spec":{"restartPolicy":"Never"}}'.`,
      },
  },
  {
    when: /^(?:The request is invalid|Error from server \((?:BadRequest|Invalid)\)): (?!.*denied)(.*)/m,
    program: 'kubectl',
    mayBeIntended: true,
    explain(_, message) {
      const number = /cannot unmarshal number (-?\d+) .* of type int/.exec(message)?.[1];
      return {
        explanation: number
          ? `${number} is too large for that field.`
          : 'The API server rejected this request as invalid. The end of its message says why.',
      };
    },
  },
  {
    // Errors of the server and of the connection are not about how the command was typed.
    when: /^[Ee]rror: (?!.*(?:server|denied|dial tcp|[Ii]nternal error| is invalid|FAILED))(.*(?:[Ii]nvalid|must |required|cannot specify|error parsing|unknown|unsupported|not supported).*)/m,
    explain(failure, message) {
      const { call, commandName } = failure;
      if (!call.tool || (call.rest.length > 0 && failure.output.includes('terminated'))) return undefined;
      const flag = blamedFlag(failure, message);
      const fix = `${commandName} --help`;
      if (flag?.value) {
        const demand = new RegExp(`^--${flag.name} (must .*)`).exec(message)?.[1];
        return demand
          ? { explanation: `--${flag.name} is ${flag.value}, but it ${demand}.` }
          : {
              explanation: `${commandName} does not accept --${flag.name}=${flag.value}. The help describes that flag.`,
              fix:
                call.tool === 'kubectl' && ownFlagsOf('kubectl', '').some(({ name }) => name === flag.name)
                  ? 'kubectl options'
                  : fix,
            };
      }
      const file = failure.flag('filename')?.value;
      return file && message.includes(file)
        ? { explanation: `${commandName} does not accept the content of ${file}. The message says which part.` }
        : { explanation: `${commandName} does not accept the command as it is. Its help has examples.`, fix };
    },
  },
];
