import { closest } from '../../../base/text/similar.ts';
import { insertBefore, remove, removeFlag, replace, type Command } from '../command/command.ts';
import { misspelledImage } from '../command/images.ts';
import { counterpart, quoted } from '../command/shells.ts';
import { failingContainer, faultIn, mention, objectNamed, podsOf, targetObject } from '../command/targets.ts';
import { didYouMean } from '../wording.ts';
import { group, type Advice, type Rules } from './rule.ts';

const MISSING_PROGRAM = /^(?:\S*\/)?(?:a|ba)?sh: (?:(?:line )?\d+: )?([^\s:]+): (?:command )?not found$/m;
const MISSING_FILE =
  /^\w+: (?:(?:line )?\d+: )?(?:can't (?:open|cd to) |cannot access )?'?([^\s':]+)'?: No such file or directory$/m;
const SHELL_NEVER_STARTED = /OCI runtime exec failed/;
/** Those that are of use in a shell that ends at once. */
const SHELL_BUILT_INS = /^(kill|ulimit|umask|command)$/;
const OUTSIDE = /^(kubectl|k|helm|lab|docker)$/;
const LOG_LABEL = /^(\w*(error|exception)|err|fatal|panic|warning)$/i;
/** These run another program, which is the one that failed. */
const WRAPPER = /(^|\/)((a|ba|da|z)?sh|env|su|sudo|gosu|timeout)$/;

function programRunBy({ rest: [, program] }: Command): string {
  return program && !WRAPPER.test(program.text) ? program.text : 'a program';
}

async function notRunning(command: Command): Promise<Advice> {
  const [pod] = podsOf(command, targetObject(command));
  if (!pod) return undefined;
  const { name } = pod.metadata;
  const status = command.around.objects.cells(pod)['Status'] ?? pod.status?.phase ?? 'Pending';
  const said = `The container is not running: Pod ${name} has the status ${status}.`;
  const container = command.flag('container')?.value;
  const topic = status.replace(/^Init:/, '').toLowerCase();
  if (/^(ContainerCreating|Pending|PodInitializing)$/.test(status) && command.around.isTimePaused)
    return { explanation: `${said} Time is paused, so it cannot start.`, fix: 'lab clock resume' };
  if (status === 'Running') return `The container of Pod ${name} was not running at that moment. Try again.`;
  const logs = `kubectl logs ${name}${container ? ` -c ${command.quote(container)}` : ''}${command.namespaceFlag()}`;
  const cause = await faultIn(command, pod);
  if (/^(Completed|Error|CrashLoopBackOff)$/.test(status))
    return { explanation: `${said} Its log shows what it printed before it exited.`, cause, fix: logs, topic };
  return {
    explanation: `${said} Its events say what it is waiting for.`,
    cause,
    fix: `kubectl describe ${mention(command, 'Pod', name)}`,
    topic,
  };
}

function missingProgram(command: Command, program: string): Advice {
  const [, word, ...more] = command.rest;
  const said = `This container's image has no program ${program}.`;
  if (OUTSIDE.test(program)) return `${said} It runs on your computer.`;
  if (/^(cd|export|exit|source|alias)$/.test(program))
    return `${program} is part of a shell, not a program. Open a shell with kubectl exec -it POD -- sh, and type it there.`;
  if (word?.text === program && SHELL_BUILT_INS.test(program)) {
    const script = [word, ...more].map(({ text }) => quoted(text, 'bash')).join(' ');
    return {
      explanation: `${said} A shell has that command built in, so run it through sh -c.`,
      fix: command.edited(replace(word, `sh -c ${command.quote(script)}`, more.at(-1))),
    };
  }
  if (program.startsWith('-')) return `Everything after -- goes to the container. Put ${program} before it.`;
  if (word && program.includes(' '))
    return {
      explanation: `In quotes, "${program}" is read as the name of one program. Run it through a shell.`,
      fix: command.edited(insertBefore(word, 'sh -c')),
    };
  const meant = /(^|\/)(ba|z)sh$/.test(program)
    ? 'sh'
    : (counterpart(program, 'bash') ?? closest(program, ['cat', 'env', 'printenv', 'hostname']));
  if (!meant) return `${said} kubectl debug can add a container that has more tools.`;
  // Switches such as /all mean nothing to the Linux program.
  const switches = more.filter(({ text }) => /^\/([a-z]|all)$/i.test(text)).map((one) => remove(one));
  return {
    explanation: `${said} Try ${meant}.`,
    fix: word?.text === program ? command.edited(replace(word, meant), ...switches) : undefined,
  };
}

/** kubectl reached the Pod, and its container could not do what was asked. */
export const CONTAINER: Rules = group(
  { program: 'kubectl', mayBeIntended: true },
  {
    'not-running': {
      when: /is waiting to start|does not have a host assigned|container not found \(|pod is not running|in a completed pod/,
      say: notRunning,
    },
    'no-previous-log': {
      when: /previous terminated container "(.+?)" in pod/,
      say(command, container) {
        const [flag, failing] = [command.flag('previous'), !command.flag('container') && failingContainer(command)];
        const said = `Container ${container} has not restarted, so --previous has no earlier log to show.`;
        if (!failing || failing === container)
          return flag && { explanation: said, fix: command.edited(removeFlag(flag)) };
        return (
          flag && {
            explanation: `${said} The one that exited with an error is ${failing}.`,
            fix: command.edited(replace(flag.word, `-c ${failing}`)),
          }
        );
      },
    },
    'log-removed': {
      when: /^unable to retrieve container logs for/,
      explainsSuccess: true,
      typed: / (?:--previous|-p)\b/,
      say: 'That earlier log was already removed. While the container is not running, its current log ends in the crash.',
      rewrite: '',
    },
    'log-unreadable': {
      when: /^unable to retrieve container logs for/,
      explainsSuccess: true,
      async say(command) {
        const node = podsOf(command, targetObject(command))[0]?.spec?.nodeName ?? '';
        return {
          explanation: 'This is not the log. The kubelet answered, but could not get the container from its runtime.',
          cause: await faultIn(command, objectNamed(command, node, ['Node'])),
        };
      },
    },
    // Before the next three, because the errors of an ended session were explained while it was open.
    'session-ended': {
      when: /^command terminated with exit code (\d\d?|1[01]\d|12[0-7])$/m,
      typed: / -- (?:\S*\/)?(?:a|ba)?sh$/,
      say: ({ output }, code) =>
        !SHELL_NEVER_STARTED.test(output) &&
        `You have left the container. Its shell ended with ${code}, normally the exit code of the last command in it.`,
    },
    'program-in-container': {
      when: new RegExp(
        `exec: "(.+?)": (?:executable file not found|stat .*no such file)|${MISSING_PROGRAM.source}(?=[^]*terminated)`,
        'm',
      ),
      say: missingProgram,
    },
    'file-in-container': {
      when: new RegExp(`${MISSING_FILE.source}(?=[^]*terminated)`, 'm'),
      say: 'The command ran in the container, which has its own files, and $1 is not one of them.',
    },
    'option-in-container': {
      when: /^(?:(\w+): .*(?:(?:unrecognized|invalid|illegal) option|requires an argument|syntax error)|Usage: (\w+))[^]*terminated/m,
      say(command, prefix) {
        // A database begins its message with a label, where other programs put their name.
        const source = LOG_LABEL.test(prefix) ? programRunBy(command) : prefix;
        return `This error comes from ${source} in the container, not from kubectl.`;
      },
    },
  },
);

const LEAVE = {
  explanation: 'That is on your computer, and you are still in another shell. Type exit to leave it.',
  fix: 'exit',
};

/** For a session in a container that is still open. The output is its newest line. */
export const OPEN_SESSION: Rules = group(
  { program: 'kubectl', typed: /\s(?:-t?it?|--stdin)\b/, mayBeIntended: true },
  {
    'session-program': {
      when: MISSING_PROGRAM,
      say: (command, program) => (OUTSIDE.test(program) ? LEAVE : missingProgram(command, program)),
    },
    'session-file': {
      when: MISSING_FILE,
      say: ({ around }, path) =>
        !path.startsWith('/') && around.files.exists(path)
          ? LEAVE
          : `You are in the container, which has its own files, and ${path} is not one of them.`,
    },
    'session-image': {
      when: /(?:Back-off pulling|[Ff]ailed to pull(?: and unpack)?) image|ErrImagePull/,
      typed: /--image[= ]([^\s;&|]+)/,
      topic: 'imagepullbackoff',
      say: (_, image) =>
        `The image ${image} cannot be pulled, so kubectl keeps waiting. Press Ctrl+C, and check its name and tag.${didYouMean(misspelledImage(image))}`,
    },
  },
);
