import { TYPED_COMMAND } from '../../../contracts/explain/command-output.ts';
import type { Pod } from '../../../contracts/k8s/index.ts';
import { removeFlag, type Command } from '../command/command.ts';
import { misspelledImage } from '../command/images.ts';
import {
  containerNames,
  failingContainer,
  mention,
  objectNamed,
  objectsHere,
  targetObject,
} from '../command/targets.ts';
import { listOf } from '../wording.ts';
import { group, type Advice, type Rules } from './rule.ts';

function notAManifest(command: Command, file: string): Advice {
  const [isDryRun, hasFormat] = [command.flag('dry-run'), command.flag('output')];
  const missing = [!isDryRun && '--dry-run=client', !hasFormat && '-o yaml'].filter(Boolean).join(' ');
  const created = isDryRun ? '' : 'kubectl created the object in the cluster, and ';
  const content = hasFormat ? 'the stored object, with fields that the cluster added' : "only kubectl's message";
  return (
    missing && {
      explanation: `Without ${missing}, ${created}${file} holds ${content}.`,
      fix: command.edited(command.append(missing)),
    }
  );
}

/** Commands that succeed, but do something other than what their form suggests. */
export const NOBODY_REFUSED: Rules = group(
  { program: 'kubectl', explainsSuccess: true },
  {
    'saved-message': {
      when: /^\s*$/,
      typed: /^\S+ (?:create (?!token|-)|run |expose ).*(?<![\d>])> *([\w./-]+\.ya?ml) *$/,
      say: notAManifest,
    },
    'second-selector': {
      when: /^(?![^]*^error)/im,
      typed: /\s(?:-l|--selector).*\s(?:-l|--selector)/,
      topic: 'labels-and-selectors',
      say(command) {
        const [first, ...later] = command.flags.filter(({ name }) => name === 'selector');
        if (!first || !later[0]) return undefined;
        const fix = command.edited(
          command.setValue(first, [first, ...later].map(({ value }) => value).join(',')),
          ...later.map(removeFlag),
        );
        return { explanation: 'kubectl used only the last -l. To require all labels, join them with commas.', fix };
      },
    },
    'doubtful-image': {
      when: /^(\w+)\S*\/(\S+) created$/m,
      typed: /--image[= ]([^\s;&|]+)/,
      say(command, type, name, image) {
        const [kind, meant] = [
          command.kindOf(type)?.kind,
          image.endsWith('.') ? image.slice(0, -1) : misspelledImage(image),
        ];
        if (!kind || !meant) return undefined;
        const cure = kind === 'Job' ? 'create a Job with another name' : 'correct it with kubectl set image';
        const explanation = `${kind} ${name} was created, but its image looks like a misspelling of ${meant}. If so, ${cure}.`;
        const [container] = containerNames(objectNamed(command, name, [kind]));
        const corrected = image.endsWith('.') ? meant : image.replace(/^[^:@]+/, meant);
        const fix = `kubectl set image ${mention(command, kind, name)} ${command.quote(`${container}=${corrected}`)}`;
        return { explanation, fix: container && kind !== 'Job' ? fix : undefined };
      },
    },
    'stored-placeholder': {
      when: /^\S+ (?:env updated|labeled|annotated)$/m,
      typed: / (KEY|VARIABLE|NAME(?==VALUE))=[^\s;&|]*/,
      say: '$1 is a placeholder, and kubectl stored it as typed. Remove it, then use your own name and value.',
      rewrite: ' $1-',
    },
    'nothing-set': {
      when: /^\s*$/,
      typed: /^\S+ set env \S+(?: [a-z]\S*\w)?(?: -n \S+)?$/,
      say: 'Nothing changed. Add each variable after the object, as KEY=VALUE.',
    },
    'set-in-shell': {
      program: 'other',
      when: /^\s*$/,
      typed: /^set \w+=\S+$/,
      say: ({ around }) =>
        /^(ba|z)sh$/.test(around.shell) &&
        "In this shell, set does not set a variable. Use export for this terminal, or kubectl set env for a Deployment's Pods.",
    },
    'literal-with-comma': {
      when: /^\S+\/\S+ created$/m,
      typed: /--from-literal[= ]([\w.-]+)=([^\s,'"]*,[\w.-]+=[^\s;&|]*)/,
      say: 'A comma does not start another key, so $1 got the value "$2". Give each key its own --from-literal. To update this object, add --dry-run=client -o yaml, and pipe that to kubectl apply -f - instead.',
    },
    'healthy-container': {
      when: /^Defaulted container "(.+?)" out of: (?![^]*^(?:error|Error from server))/m,
      say(command, shown) {
        const failing = command.verb === 'logs' && failingContainer(command);
        const explanation = `This is the log of container ${shown} only. The one that exited with an error is ${failing}, which -c selects.`;
        return failing && failing !== shown && { explanation, fix: command.edited(command.append(`-c ${failing}`)) };
      },
    },
    'first-apply': {
      when: /^Warning: resource \S+ is missing the \S+last-applied-configuration(?![^]*^(?:error|The .* is invalid))/im,
      say: 'The file was applied. The warning only says that this object was first created without kubectl apply.',
    },
  },
);

/** What still runs is then another command of the same line. */
const returnsAtOnce = (command: Command): boolean => command.flag('wait')?.value === 'false';

function slowDeletion(command: Command): Advice {
  const candidates = command.flag('filename') ? objectsHere(command, 'Pod') : [targetObject(command)];
  const object = candidates.find((one) => one?.metadata.deletionTimestamp);
  if (!object || returnsAtOnce(command)) return undefined;
  const { name, finalizers = [] } = object.metadata;
  const node = object.kind === 'Pod' && (object as Pod).spec?.nodeName;
  const reason = [
    finalizers.length > 0 && `The finalizer ${listOf(finalizers)} holds it. `,
    node &&
      !objectNamed(command, node, ['Node']) &&
      `There is no node ${node} to confirm that, so it takes about a minute. `,
    node && 'Its kubelet must confirm that the containers have stopped, which can take the whole grace period. ',
  ].find(Boolean);
  return `kubectl waits until ${object.kind} ${name} is gone. ${reason || ''}Ctrl+C stops the waiting, not the deletion.`;
}

/** For a command that seems to hang. */
export const STILL_RUNNING: Rules = group(
  { program: 'kubectl' },
  {
    'typed-into-watch': {
      when: TYPED_COMMAND,
      say: (command) =>
        (command.flag('watch', 'follow') ?? command.verb === 'port-forward') &&
        `${command.name} is still running, so what you type is not run. Press Ctrl+C first.`,
    },
    'time-paused': {
      say: (command) =>
        command.around.isTimePaused &&
        !returnsAtOnce(command) &&
        /^(delete|wait|rollout status|drain|run)$/.test(command.verb) &&
        'This command waits for the cluster, and time is paused. Resume time, or press Ctrl+C.',
    },
    'slow-deletion': { typed: / delete /, say: slowDeletion },
  },
);
