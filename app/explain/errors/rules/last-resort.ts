import { namesOf, objectsHere } from '../command/targets.ts';
import { describeMissingObject, describeNamespace, describeTakenName, formOf, inFull } from '../search/describe.ts';
import { group, type Rules } from './rule.ts';

/** These say who refused and what it names, and never guess why. */
export const LAST_RESORT: Rules = group(
  { program: 'tool' },
  {
    'not-found': {
      when: /([\w.]+) "([^"]+)" not found/,
      say(command, resource, name) {
        const kind = command.kindOf(resource)?.kind;
        if (!kind || !command.around.objects.knows(kind) || namesOf(objectsHere(command, kind)).includes(name))
          return undefined;
        if (kind === 'Namespace') return inFull(describeNamespace(command, name));
        const file = command.flag('filename')?.value;
        if (!file) return inFull(describeMissingObject(command, kind, name));
        return `The cluster has no ${kind} ${name}, which ${file} describes. It was deleted, never applied, or applied in another namespace.`;
      },
    },
    'already-exists': {
      when: /([\w.]+) "([^"]+)" already exists/,
      say: (command, resource, name) =>
        inFull(describeTakenName(command, command.kindOf(resource)?.kind ?? resource, name)),
    },
    'no-such-path': { when: /the path "(.+?)" does not exist/, say: 'There is no file $1. Check the path with ls.' },
    'not-served': {
      when: /the server could not find the requested resource|couldn't find resource for "/,
      mayBeIntended: true,
      say: 'The API server has no such path, version or subresource. kubectl api-resources lists what it serves.',
      fix: 'kubectl api-resources',
    },
    'bad-request': {
      when: /^(?:The request is invalid|Error from server \((?:BadRequest|Invalid)\)): (?!.*denied)/m,
      mayBeIntended: true,
      say: 'The API server rejected this request as invalid. The end of its message says why.',
    },
    // Errors of the server and of the connection are not about how the command was typed.
    'bad-usage': {
      when: /^[Ee]rror: (?![^]*terminated|.*(?:server|denied|dial tcp|[Ii]nternal error| is invalid|FAILED))(.*(?:[Ii]nvalid|valid |must |require|accepts|cannot|error parsing|[Uu]nknown|[Uu]nexpected|unsupported|not supported|USAGE|no name|could not convert).*)|^See '.*' for/m,
      say(command, message = '') {
        const [flag, ...others] = command.flags.filter(
          ({ name, value }) =>
            value &&
            name !== 'filename' &&
            (message.includes(name.replace(/^request-/, '')) || message.includes(`"${value}"`)),
        );
        const what =
          flag && others.length === 0
            ? `--${flag.name}=${flag.value}. Its help describes that flag.`
            : `the command as it is. ${formOf(command) || 'Its help has examples.'}`;
        return { explanation: `${command.name} does not accept ${what}`, fix: `${command.name} --help` };
      },
    },
    'lab-usage': {
      program: 'lab',
      when: /^lab: (?:.*\n)?usage: (lab .*)/m,
      say: 'lab does not accept these arguments. The form is: $1',
    },
    'program-usage': {
      program: 'other',
      when: /Try '(\w+) --help'|^[Uu]sage:\s+(\w+) |^(\w+): .*(?:invalid|illegal|unknown|unrecognized|unexpected|unterminated|missing|same file|requires an arg)|bash: (?:line \d+: )?([a-z]+): .+: /m,
      typed: /^(?!.* --?h(?:elp)?\b)/,
      say: ({ name }, blamed) =>
        name === blamed &&
        name !== 'lab' &&
        `${name} does not accept these arguments. Its message names the part that it stopped at.`,
    },
  },
);
