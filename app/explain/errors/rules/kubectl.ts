import { closest } from '../../../base/text/similar.ts';
import { kindWord } from '../../../shared/kubectl.ts';
import type { Service } from '../../../contracts/k8s/index.ts';
import { Schema } from '../../../manifest/schema.ts';
import { replace, type Command } from '../command/command.ts';
import { fieldPaths } from '../command/field-paths.ts';
import {
  faultIn,
  listing,
  mention,
  namesOf,
  objectNamed,
  objectsHere,
  targetObject,
  targetOf,
} from '../command/targets.ts';
import { deletedBy, objectList, reported } from '../deletions.ts';
import { didYouMean, listOf } from '../wording.ts';
import { group, type Advice, type Rules } from './rule.ts';

/** Offers a kubectl command about the object that the failed one names. */
const about =
  (verb: string, explanation: string) =>
  (command: Command): Advice => {
    const target = targetOf(command);
    return { explanation, fix: target && `kubectl ${verb} ${mention(command, target.kind, target.name)}` };
  };

/** Corrects each field of a path in turn, and ends it where nothing matches. */
async function unknownField(command: Command): Promise<Advice> {
  const [word] = command.args;
  const [type = '', ...path] = word?.text.split('.') ?? [];
  const kind = command.kindOf(type);
  const root = kind && (await command.around.schemas.schemaOf(kind));
  if (!word || !root) return undefined;
  const inside = (schema: Schema | undefined, name: string) => schema?.field(name)?.items ?? schema?.field(name);
  const right: string[] = [];
  let explanation: string | undefined;
  for (const field of path) {
    const schema = right.reduce(inside, new Schema(root));
    const names = schema?.fieldNames ?? [];
    const routes = ['spec', 'metadata', 'template.spec', 'spec.template.spec', 'containers', 'spec.containers'];
    const route = routes.find((one) => one.split('.').reduce(inside, schema)?.fieldNames.includes(field));
    const [longer, ...others] = names.filter((name) => name.toLowerCase().startsWith(field.toLowerCase()));
    const meant = names.includes(field)
      ? field
      : (closest(field, names) ?? (route && `${route}.${field}`) ?? (others[0] ? undefined : longer));
    if (meant !== field) explanation ??= `${[type, ...right].join('.')} has no field ${field}.${didYouMean(meant)}`;
    if (!meant) break;
    right.push(...meant.split('.'));
  }
  return explanation && { explanation, fix: command.edited(replace(word, [type, ...right].join('.'))) };
}

async function fieldWithoutKind(command: Command, field: string): Promise<Advice> {
  for (const type of ['pod', 'deployment', 'service']) {
    const paths = await fieldPaths(command.around, type, field);
    const path = paths.find((one) => one.startsWith('spec.containers.')) ?? paths[0];
    const explanation = `${field} is a field. kubectl explain takes its whole path, starting with the kind.`;
    if (path) return { explanation, fix: command.line.replace(` ${field}`, ` ${type}.${path}`) };
  }
  return undefined;
}

/** The same line, corrected, would fail on the objects that are gone. */
function partialDelete(command: Command): Advice {
  const deleted = deletedBy(command);
  const missing = reported(command, /([\w.]+) "([^"]+)" not found/g);
  if (command.verb !== 'delete' || deleted.length === 0) return undefined;
  const words = command.args.flatMap(({ text }) => text.split(',').filter(Boolean));
  const second = words.findIndex(
    (word, at) => at > 0 && command.kindOf(word) && missing.some(({ name }) => name === word),
  );
  const kind = command.kindOf(words[Math.max(second, 0)])?.kind ?? '';
  const isLeft = (name: string) =>
    objectNamed(command, name, [kind]) && !deleted.some((one) => one.kind === kind && one.name === name);
  const left = words.slice(Math.max(second, 0) + 1).filter(isLeft);
  const fix = left[0] && `kubectl delete ${kindWord(kind)} ${left.join(' ')}${command.namespaceFlag()}`;
  if (second > 0) return { explanation: `It read "${words[second]}" as a name, not as a second kind.`, fix };
  if (missing.some(({ name }) => name.includes(',')))
    return { explanation: 'Separate names with spaces, not commas.', fix };
  // No one of them is offered: the nearest name may be an object that has to stay.
  const others = namesOf(objectsHere(command, kind)).filter((name) => isLeft(name) && !words.includes(name));
  const remaining =
    others.length > 0 && missing.every((one) => one.kind === kind) ? ` There is still ${listOf(others)}.` : '';
  return `It found no ${objectList(missing, 'or')}.${remaining}`;
}

function excludingFlags({ flags }: Command, message: string): Advice {
  const words: readonly string[] =
    message
      .replaceAll(/since(Seconds|Time)/g, (name) => (name.endsWith('Time') ? 'since-time' : 'since'))
      .match(/\w[\w-]*/g) ?? [];
  const isNamed = ({ name, word }: (typeof flags)[number]) =>
    words.includes(name) || message.includes(`${word.text} `) || (name === 'output' && message.includes(' printer'));
  const names = [...new Set(flags.filter(isNamed).map(({ word }) => word.text.replace(/=.*/, '')))];
  return names.length === 2 && `${listOf(names)} exclude each other. Remove one.`;
}

const DRAIN_OBSTACLES = [
  ['--ignore-daemonsets', 'DaemonSet Pods cannot move (--ignore-daemonsets leaves them)'],
  ['--delete-emptydir-data', 'Pods would lose their emptyDir data (--delete-emptydir-data accepts that)'],
  ['--force', 'Pods with no controller would not come back (--force deletes them)'],
] as const;

/** kubectl itself refused a command whose form is right. */
export const KUBECTL: Rules = group(
  { program: 'kubectl' },
  {
    'partial-delete': { when: /" not found/, topic: 'not-found', say: partialDelete },
    'unknown-field': { when: /field ".+" does not exist/, say: unknownField },
    'field-without-kind': {
      when: /doesn't have a resource type "(\w+)"/,
      typed: /^\S+ explain /,
      say: fieldWithoutKind,
    },
    'edit-file': {
      when: /resource type/,
      typed: /^\S+ edit (\S+\.ya?ml)$/,
      say: ({ around }, file) =>
        around.files.exists(file) && 'kubectl edit changes an object in the cluster. lab edit opens a file.',
      fix: 'lab edit $1',
    },
    'events-of-object': {
      when: /events.* "(.+)" not found/,
      say(command, name) {
        const kind = objectNamed(command, name)?.kind;
        const fix = `kubectl events --for ${kindWord(kind ?? '')}/${name}${command.namespaceFlag()}`;
        return (
          kind && {
            explanation: `Events have names of their own. kubectl events --for lists those about ${kind} ${name}.`,
            fix,
          }
        );
      },
    },
    'flag-after-dashes': {
      when: /^Error from server \(NotFound/m,
      typed: / (-- .*?) (-n [\w-]+)/,
      say: 'Everything after -- goes to the container, so kubectl did not see the namespace.',
      rewrite: ' $2 $1',
    },
    'lines-as-namespace': {
      when: /not found/,
      typed: /(?<= logs .*)-n ?(\d+)\b/,
      say: 'In kubectl, -n names a namespace. --tail limits the number of lines.',
      rewrite: '--tail=$1',
    },
    'selector-or': {
      when: /name cannot be provided/,
      typed: / or /i,
      say: 'A selector has no "or". For either of two values, write: -l "KEY in (A,B)"',
    },
    'which-context': {
      when: /non-empty context name or --current/,
      say: 'Say which context to change. --current means the one in use.',
      add: '--current',
    },
    'needs-overwrite': {
      when: /--overwrite is false/,
      say: 'That key already has a value. Changing it needs --overwrite, and KEY- removes it.',
      add: '--overwrite',
    },
    'set-and-remove': {
      when: /can not both modify and remove/,
      say: 'KEY=VALUE sets a key and KEY- removes it. Give each key only once.',
    },
    'no-such-taint': { when: /taint ".+" not found/, say: about('describe', 'The node has no such taint to remove.') },
    'needs-session': {
      when: /--rm should only be used for attached|-i\/--stdin is required/,
      say: 'This needs a session that is attached to the container. Use -it.',
      add: '-it',
    },
    'excluding-flags': {
      when: /^error: (.*(?:only one of|at most one of|mutually exclusive|incompatible with|(?:can ?not|can't|should not|may not) be (?:used|specified|combined|set)|cannot (?:specify|set) both).*)/m,
      say: excludingFlags,
    },
    'dependent-flag': {
      when: /^error: (--[\w-]+) (?:only works|(?:may|can) only be used) with (--[\w-]+)/m,
      say: '$1 depends on $2. Add that flag, or remove $1.',
    },
    'watch-one-kind': {
      when: /only specify a single resource type/,
      say: 'A watch follows one kind. Watch each kind in a terminal of its own.',
    },
    'prune-all': {
      when: /all resources selected for prune/,
      say: '--prune deletes applied objects that are not in these files. Limit it with a selector, -l KEY=VALUE, or remove --prune.',
    },
    'repeated-key': {
      when: /cannot add key "?(.+?)"?, another key/,
      say: 'The key $1 is given twice. Each key must be unique.',
    },
    'invalid-key': {
      when: /"(.+)" is not (?:a )?valid key name/,
      say: '"$1" is not a valid key. Use only letters, digits, dashes, underscores and dots.',
    },
    'not-pem': {
      when: /failed to find any PEM data in (\w+) input/,
      say: 'That file holds no $1 in PEM format, which starts with -----BEGIN.',
    },
    'copy-sides': {
      when: /must be a remote file specification|source and destination are required/,
      say: 'kubectl cp takes two paths. One of them is POD:PATH, such as web:/tmp/file.',
    },
    'no-editor': {
      when: /unable to launch the editor "(.+)"/,
      say: 'The editor $1 could not be started. Set KUBE_EDITOR to one that is installed.',
    },
    'no-diff': {
      when: /failed to run "(.+)": executable file not found/,
      say: 'kubectl diff compares with the program $1, which is not installed on this computer.',
    },
    jsonpath: {
      when: /error parsing (?:jsonpath|template)|format specified but no template given/,
      topic: 'jsonpath',
      say: "The template cannot be read. It follows an =, in quotes, with each bracket closed: -o jsonpath='{.items[*].metadata.name}'",
    },
    'jsonpath-index': {
      when: /array index out of bounds: index (\d+), length (\d+)/,
      topic: 'jsonpath',
      say: 'The list has no item [$1]: its length is $2, and counting starts at 0. Check the namespace and the selector.',
    },
    'custom-columns': {
      when: /unexpected custom-columns spec|custom-columns format specified but no/,
      topic: 'jsonpath',
      say: 'Each custom column is HEADER:PATH, with commas between them: -o custom-columns=NAME:.metadata.name',
    },
    'patch-is-list': {
      when: /cannot unmarshal array into Go value of type map/,
      typed: / patch (?!.*--type)/,
      say: 'A list of operations is a JSON patch, which needs --type=json.',
      add: '--type=json',
    },
    'patch-syntax': {
      when: /invalid character|unexpected end of JSON|unable to parse|cannot unmarshal (?:string|object) into Go value/,
      typed: / patch /,
      say: `The patch cannot be read. It is JSON with each brace closed, such as '{"spec":{"replicas":2}}', or with --type=json a list of operations.`,
    },
    'patch-value': {
      when: /unrecognized type: \w+|cannot unmarshal \w+ into Go struct field/,
      typed: / patch /,
      say: 'A field in the patch has the wrong type. A number has no quotes, and text needs them.',
    },
    'service-port': {
      when: /Service (\S+) does not have a service port (\d+)/,
      say(command, name, port) {
        const known = (targetObject(command) as Service | undefined)?.spec?.ports?.map((one) => String(one.port)) ?? [];
        const word = command.args.at(-1)!;
        const [local = port] = word.text.split(':');
        const fix = command.edited(replace(word, known.includes(local) ? `${port}:${local}` : `${local}:${known[0]}`));
        return (
          known[0] && {
            explanation: `Service ${name} has port ${listOf(known)}, not ${port}. The order is LOCAL:REMOTE.`,
            fix,
          }
        );
      },
    },
    'local-port': {
      when: /Unable to listen on port (\d+)|error parsing local port '(.*?)'/,
      say: 'Port $1 of your computer cannot be used. Stop any earlier port-forward with Ctrl+C, or choose a local port from 1024 to 65535.',
    },
    'forward-refused': {
      when: /error forwarding port (\d+) to pod .*[Cc]onnection refused/,
      topic: 'which-port',
      mayBeIntended: true,
      say: async (command, port) => ({
        explanation: `The tunnel reached the Pod, but nothing in it listens on port ${port} of localhost. Either the app uses another port than ${targetOf(command)?.kind === 'Service' ? "the Service's targetPort" : 'the one after the colon'}, or it listens only on the Pod's IP address instead of 0.0.0.0, or it has not started yet.`,
        cause: await faultIn(command, targetObject(command)),
      }),
    },
    'nothing-to-wait-for': {
      when: /^error: no matching resources found/m,
      typed: / wait /,
      topic: 'labels-and-selectors',
      say(command) {
        const kind = command.kindOf(command.args[0]?.text)?.kind;
        return {
          explanation: `kubectl wait looks for its objects once, and found none. Check the selector and the namespace. If a controller has yet to create them, wait for their owner, as kubectl rollout status does.`,
          fix: kind && `${listing(command, kind)} --show-labels`,
        };
      },
    },
    'replicas-differ': {
      when: /Expected replicas to be (\d+), was (\d+)/,
      say: '--current-replicas is a condition: it asks for $1, and there are $2. Nothing was changed.',
    },
    'min-above-max': {
      when: /larger or equal to --min=MINPODS/,
      say: 'The autoscaler keeps the replicas between --min and --max, so --min cannot be above --max.',
    },
    'no-such-rollout': {
      when: /no rollout history found|no last revision|unable to find (?:the )?specified revision|different from the running revision/,
      say: about('rollout history', 'There is no such revision to use here. The history lists those that are kept.'),
    },
    'pause-state': { when: /is (not|already) paused/, say: 'The rollout is $1 paused, so this changes nothing.' },
    'rollout-paused': {
      when: /(?:restart|rollback a) paused deployment/,
      say: about('rollout resume', 'The Deployment is paused. Resume it first.'),
    },
    'drain-obstacles': {
      when: /cannot delete (?:DaemonSet-managed )?Pods/,
      topic: 'nodes',
      say(command) {
        const obstacles = DRAIN_OBSTACLES.filter(([flag]) => command.output.includes(`use ${flag}`));
        // Only the flag that loses nothing is offered.
        const fix =
          obstacles[0] === DRAIN_OBSTACLES[0] ? command.edited(command.append('--ignore-daemonsets')) : undefined;
        return (
          obstacles[0] && {
            explanation: `The node is cordoned but not drained: ${listOf(obstacles.map(([, reason]) => reason))}.`,
            fix,
          }
        );
      },
    },
  },
);
