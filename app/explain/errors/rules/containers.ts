import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import { shellWord } from '../../../contracts/explain/kubectl.ts';
import type { KubeObject, Pod } from '../../../contracts/k8s/index.ts';
import { insertBefore, remove, removeFlag, replace, replaceValue, type Failure, type Rule } from '../failure.ts';
import { closestOrLonger } from '../../../base/text/similar.ts';
import { containerNames, mention, objectNamed, podArgument, podsOf, targetObject } from '../targets.ts';
import { listOf, withArticle } from '../wording.ts';
import { linuxName, onlyOutside, similarProgram } from './inside-container.ts';

function notRunning(failure: Failure): CommandHelp | undefined {
  const object = targetObject(failure);
  const pod = object?.kind === 'Pod' ? (object as Pod & KubeObject) : object && podsOf(failure, object)[0];
  if (!pod) return undefined;
  const name = pod.metadata.name;
  const status = failure.around.objects.cells(pod)['Status'] ?? pod.status?.phase ?? 'Pending';
  const said = `The container is not running: Pod ${name} has the status ${status}.`;
  const container = failure.flag('container')?.value;
  const topic = status.replace(/^Init:/, '').toLowerCase();
  if (/^(ContainerCreating|Pending|PodInitializing)$/.test(status) && failure.around.isTimePaused)
    return { explanation: `${said} Time is paused, so it cannot start.`, fix: 'lab clock resume' };
  if (status === 'Running')
    return { explanation: `The container of Pod ${name} was not running at that moment. Try again.` };
  if (/^(Completed|Error|CrashLoopBackOff)$/.test(status))
    return {
      explanation: `${said} Its log shows what it printed before it exited.`,
      fix: `kubectl logs ${name}${container ? ` -c ${shellWord(container)}` : ''}${failure.namespaceFlag()}`,
      topic,
    };
  const advice = /Image/.test(status)
    ? 'Its image cannot be pulled, and its events say why.'
    : 'Its events say what it is waiting for.';
  return { explanation: `${said} ${advice}`, fix: `kubectl describe ${mention(failure, 'Pod', name)}`, topic };
}

function isContainerRight(failure: Failure): boolean {
  const name = failure.flag('container')?.value;
  return !name || containerNames(targetObject(failure)).includes(name);
}

/** The container that has crashed, if there is exactly one. It may be running again for a moment. */
function failingContainer(failure: Failure, object: KubeObject): string | undefined {
  const pods = object.kind === 'Pod' ? [object as Pod & KubeObject] : podsOf(failure, object);
  const names = pods
    .flatMap(({ status }) => status?.containerStatuses ?? [])
    .filter(({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.exitCode)
    .map(({ name }) => name);
  return new Set(names).size === 1 ? names[0] : undefined;
}

const rules: Rule[] = [
  {
    when: /exec \[POD\] \[COMMAND\] is not supported anymore/,
    explain(failure) {
      const [first, command, third] = failure.call.args;
      const pod =
        first && command && !objectNamed(failure, first.text, ['Pod']) && podArgument(failure, first, command);
      if (pod)
        return {
          explanation: 'kubectl exec takes the name of a Pod, or TYPE/NAME with a slash, then -- and the command.',
          fix: failure.edited(replace(first, third ? `${pod} --` : pod, command), !third && failure.append('-- sh')),
        };
      if (command?.text === '-')
        return {
          explanation: 'Two dashes, --, separate the Pod from the command.',
          fix: failure.edited(replace(command, '--')),
        };
      return (
        command && {
          explanation: 'Put -- between the Pod and the command to run in it.',
          fix: failure.edited(insertBefore(command, '--')),
        }
      );
    },
  },
  {
    when: /must specify at least one command for the container/,
    explain: (failure) => ({
      explanation: `kubectl exec needs a command to run, after --.${failure.call.args.length > 1 ? ' This one is before it.' : ' For a shell, use -it and sh.'}`,
      fix:
        failure.call.rest.length > 0 || !isContainerRight(failure)
          ? undefined
          : failure.edited(failure.append(`${failure.flag('stdin') || failure.flag('tty') ? '' : '-it '}-- sh`)),
    }),
  },
  {
    when: /container (\S+) is not valid for pod|container (\S+) not found in pod/,
    explain(failure, ...groups) {
      const typed = groups.join('');
      const object = targetObject(failure);
      const names = containerNames(object);
      if (!object || names.length === 0) return undefined;
      const similar = names.length === 1 ? names[0] : closestOrLonger(typed, names);
      const failing = !similar && failure.call.command === 'logs' ? failingContainer(failure, object) : undefined;
      const meant = similar ?? failing;
      const flag = failure.flag('container');
      const word = failure.call.args.slice(1).find(({ text }) => text === typed);
      if (word && !flag && objectNamed(failure, typed, ['Pod']))
        return {
          explanation: `${failure.commandName} takes one Pod, and read ${typed} as a container's name. Run it once for each Pod.`,
          fix: failure.edited(remove(word)),
        };
      const edit = meant && (flag ? replaceValue(flag, meant) : word && replace(word, `-c ${meant}`));
      return {
        explanation: `${object.kind} ${object.metadata.name} has no container ${typed}. It has ${listOf(names)}.${failing ? ` Container ${failing} exited with an error.` : ''}`,
        fix: edit ? failure.edited(edit) : undefined,
      };
    },
  },
  {
    when: /only one of -c or an inline \[CONTAINER\] arg is allowed/,
    explain(failure) {
      const [first, second] = failure.call.args;
      const pod = first && second && podArgument(failure, first, second);
      if (pod)
        return {
          explanation: 'kubectl logs takes the name of a Pod, or TYPE/NAME with a slash.',
          fix: failure.edited(replace(first, pod, second)),
        };
      return (
        second && {
          explanation: `kubectl read ${second.text} as a container's name, and -c names one too. Give only one.`,
        }
      );
    },
  },
  {
    when: /not supported by debug/,
    explain(failure) {
      const workload = targetObject(failure);
      const pod = workload && podsOf(failure, workload)[0]?.metadata.name;
      return {
        explanation: `kubectl debug takes one Pod or node${workload?.kind ? `, not ${withArticle(workload.kind)}` : ''}.`,
        fix: pod ? failure.edited(replace(failure.call.args[0]!, pod)) : `kubectl get pods${failure.namespaceFlag()}`,
      };
    },
  },
  {
    when: /targetContainerName: Not found: "(.+?)"/,
    explain(failure, typed) {
      const pod = objectNamed(failure, /Pod "(.+?)"/.exec(failure.output)?.[1] ?? '', ['Pod']);
      const names = containerNames(pod);
      const flag = failure.flag('target');
      if (!flag || names.length === 0) return undefined;
      const meant = names.length === 1 ? names[0] : closestOrLonger(typed, names);
      return {
        explanation: `--target names a container of the Pod, and there is none named ${typed}. It has ${listOf(names)}.`,
        fix: meant && failure.edited(replaceValue(flag, meant)),
      };
    },
  },
  {
    when: /ephemeralContainers\[\d+\]\.name: Duplicate value: "(.+?)"/,
    explain: (_, name) => ({
      explanation: `In kubectl debug, -c names the new container, and the Pod already has one named ${name}. --target names the container to look at.`,
    }),
  },
  {
    when: /^Warning: \S+ does not have any containers matching "(.+)"/m,
    explainsSuccess: true,
    explain(failure, typed) {
      const names = containerNames(targetObject(failure));
      return names.length > 0
        ? { explanation: `Nothing changed, because there is no container ${typed}. It has ${listOf(names)}.` }
        : undefined;
    },
  },
  {
    when: /^Defaulted container "(.+?)" out of: /m,
    explainsSuccess: true,
    explain(failure, shown) {
      const object = failure.call.command === 'logs' ? targetObject(failure) : undefined;
      const failing = object && failingContainer(failure, object);
      if (!failing || failing === shown || /^(error|Error from server)/m.test(failure.output)) return undefined;
      return {
        explanation: `This is the log of container ${shown} only. The one that exited with an error is ${failing}, which -c selects.`,
        fix: failure.edited(failure.append(`-c ${failing}`)),
      };
    },
  },
  {
    when: /^unable to retrieve container logs for/,
    explainsSuccess: true,
    explain(failure) {
      const flag = failure.flag('previous');
      return (
        flag && {
          explanation:
            'That earlier log was already removed. While the container is not running, its current log ends in the crash.',
          fix: failure.edited(removeFlag(flag)),
        }
      );
    },
  },
  {
    when: /previous terminated container "(.+?)" in pod/,
    explain(failure, container) {
      const flag = failure.flag('previous');
      const object = targetObject(failure);
      const failing = object && !failure.flag('container') ? failingContainer(failure, object) : undefined;
      if (flag && failing && failing !== container)
        return {
          explanation: `kubectl chose container ${container}, which has not restarted. The one that exited with an error is ${failing}.`,
          fix: failure.edited(replace(flag.word, `-c ${failing}`)),
        };
      return {
        explanation: `Container ${container} has not restarted, so --previous has no earlier log to show.`,
        fix: flag && failure.edited(removeFlag(flag)),
      };
    },
  },
  {
    when: /is waiting to start|does not have a host assigned|container not found \(|pod is not running|cannot exec into a container in a completed pod/,
    mayBeIntended: true,
    explain: notRunning,
  },
  {
    when: /exec: "(.+?)": (?:executable file not found|stat .*no such file)/,
    mayBeIntended: true,
    explain(failure, program) {
      const word = failure.call.rest[1];
      if (program.includes(' '))
        return {
          explanation: `In quotes, "${program}" is read as the name of one program. Run it through a shell.`,
          fix: word && failure.edited(insertBefore(word, 'sh -c')),
        };
      if (/(^|\/)(ba|z)sh$/.test(program))
        return {
          explanation: `This image has no ${program}. Most small images have sh.`,
          fix: word && failure.edited(replace(word, 'sh')),
        };
      if (program === '--')
        return { explanation: 'The command has -- twice.', fix: word && failure.edited(remove(word)) };
      if (/^(cd|export|exit|source|alias)$/.test(program))
        return {
          explanation: `${program} is part of a shell, not a program. Open a shell with kubectl exec -it POD -- sh, and type it there.`,
        };
      if (/^\w+=/.test(program))
        return { explanation: `${program} is a variable, not a program. kubectl set env adds one to a Deployment.` };
      const outside = onlyOutside(program);
      if (outside) return { explanation: outside };
      const linux = linuxName(program);
      if (linux) {
        const words = failure.call.rest.slice(2);
        // Switches such as /all mean nothing to the Linux program.
        const switches = words.filter(({ text }) => /^\/([a-z]|all|svc)$/i.test(text));
        const hasOtherArguments = words.length > switches.length && !/^(ls|cat)$/.test(linux);
        return {
          explanation: `${program} belongs to Windows. In this container, use ${linux} instead.`,
          fix:
            word && !hasOtherArguments
              ? failure.edited(replace(word, linux), ...switches.map((one) => remove(one)))
              : undefined,
        };
      }
      const meant = similarProgram(program);
      if (meant && word)
        return {
          explanation: `There is no program ${program} in this container's image. Did you mean ${meant}?`,
          fix: failure.edited(replace(word, meant)),
        };
      if (program.startsWith('-'))
        return { explanation: `Everything after -- goes to the container. Put ${program} before it.` };
      return {
        explanation: `There is no program ${program} in this container's image. kubectl debug can add a container that has more tools.`,
      };
    },
  },
  {
    when: /cannot (?:get the logs from|attach to) \*v\w+\.(\w+)/,
    explain: (failure, kind) => ({
      explanation: `Only Pods have containers and logs, and this is a ${kind}. Name a Pod, or a Deployment as deployment/NAME.`,
      fix: `kubectl get pods${failure.namespaceFlag()}`,
    }),
  },
];

export const containers: Rule[] = rules.map((rule) => ({ ...rule, program: 'kubectl' }));
