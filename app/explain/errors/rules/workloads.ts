import { replace, type Failure, type Rule } from '../failure.ts';
import { containerNames, mention, objectNamed, targetObject, targetOf, workloadOf } from '../targets.ts';
import { listOf, withArticle } from '../wording.ts';

function history(failure: Failure): string | undefined {
  const target = targetOf(failure);
  return target && `kubectl rollout history ${mention(failure, target.kind, target.name)}`;
}

const DRAIN_OBSTACLES = [
  ['--ignore-daemonsets', 'DaemonSet Pods cannot move (--ignore-daemonsets leaves them)'],
  ['--delete-emptydir-data', 'Pods would lose their emptyDir data (--delete-emptydir-data accepts that)'],
  ['--force', 'Pods with no controller would not come back (--force deletes them)'],
] as const;

/** Commands that change a workload: set image, scale, rollout, expose and drain. */
const rules: Rule[] = [
  {
    when: /unable to find container named "(.+)"/,
    explain(failure, typed) {
      const names = containerNames(targetObject(failure));
      const word = failure.call.args.find(({ text }) => text.startsWith(`${typed}=`));
      if (names.length === 0) return undefined;
      return {
        explanation: `The name before = must be a container, and there is none named ${typed}. It has ${listOf(names)}.`,
        fix: word && names.length === 1 ? failure.edited(replace(word, word.raw.replace(typed, names[0]!))) : undefined,
      };
    },
  },
  {
    when: /at least one image update is required|no need to specify a resource type|"[^"]*:[^"]*" not found/,
    explain(failure) {
      if (failure.call.command !== 'set image') return undefined;
      const [container] = containerNames(targetObject(failure));
      const last = failure.call.args.at(-1);
      const isImage = last && last !== targetOf(failure)?.nameWord && !last.text.includes('=');
      return {
        explanation: 'kubectl set image takes CONTAINER=IMAGE after the workload.',
        fix: isImage && container ? failure.edited(replace(last, `${container}=${last.raw}`)) : undefined,
      };
    },
  },
  {
    when: /Expected replicas to be (\d+), was (\d+)/,
    explain: (_, expected, actual) => ({
      explanation: `--current-replicas is a condition: it asks for ${expected}, and there are ${actual}. Nothing was changed.`,
    }),
  },
  {
    when: /no rollout history found|no last revision to roll back to/,
    explain: (failure) => ({
      explanation: 'There is only one revision so far, so there is no earlier one to go back to.',
      fix: history(failure),
    }),
  },
  {
    when: /unable to find (?:the )?specified revision/,
    explain: (failure) => ({
      explanation: 'There is no such revision. The history lists those that are kept.',
      fix: history(failure),
    }),
  },
  {
    when: /desired revision \((\d+)\) is different from the running revision \((\d+)\)/,
    explain: (failure, typed, running) => ({
      explanation: `Only the current rollout has a status, and that is revision ${running}, not ${typed}.`,
      fix: history(failure),
    }),
  },
  {
    when: /must specify an update to requests or limits/,
    explain: () => ({
      explanation: 'Say what to set, such as --requests=cpu=100m,memory=64Mi or --limits=memory=128Mi.',
    }),
  },
  {
    when: /must be larger or equal to --min=MINPODS, max: (\d+), min: (\d+)/,
    explain: (_, max, min) => ({
      explanation: `The autoscaler keeps the number of replicas between --min and --max, so --min (${min}) cannot be above --max (${max}).`,
    }),
  },
  {
    when: /is (not|already) paused/,
    explain: (_, state) => ({
      explanation:
        state === 'not'
          ? 'The rollout is not paused, so there is nothing to resume.'
          : 'The rollout is paused already.',
    }),
  },
  {
    when: /(?:restart|rollback a) paused deployment/,
    explain(failure) {
      const target = targetOf(failure);
      return {
        explanation: 'The Deployment is paused. Resume it first.',
        fix: target && `kubectl rollout resume ${mention(failure, target.kind, target.name)}`,
      };
    },
  },
  {
    when: /(?:restarting|pausing|resuming) is not supported|no (?:status viewer|history viewer|rollbacker) has been implemented|could not find the requested resource/,
    explain(failure) {
      const kind = targetOf(failure)?.kind;
      const { command } = failure.call;
      if (!kind || !/^(scale|rollout)/.test(command)) return undefined;
      const kinds =
        command === 'scale'
          ? 'Deployments, StatefulSets and ReplicaSets'
          : /pause|resume/.test(command)
            ? 'Deployments'
            : 'Deployments, StatefulSets and DaemonSets';
      const { name, nameWord, typeWord } = targetOf(failure)!;
      const meant = kind === 'Pod' ? workloadOf(failure, name) : objectNamed(failure, name, ['Deployment']);
      return {
        explanation: `${failure.commandName} works on ${kinds}, not on ${withArticle(kind)}.`,
        fix:
          meant?.kind === 'Deployment' && kind !== 'Deployment'
            ? failure.edited(replace(typeWord ?? nameWord, `deployment ${meant.metadata.name}`, nameWord))
            : `kubectl get deployments${failure.namespaceFlag()}`,
      };
    },
  },
  {
    when: /the pod has no labels and cannot be exposed/,
    explain: () => ({
      explanation: 'A Service finds its Pods by their labels, and this Pod has none. Label it first.',
    }),
  },
  {
    when: /cannot expose a (\w+)|cannot autoscale a (\w+)/,
    explain: ({ commandName }, ...groups) => ({
      explanation: `${commandName} does not work on ${withArticle(groups.join(''))}. Name a Deployment instead.`,
    }),
  },
  {
    when: /cannot delete (?:DaemonSet-managed )?Pods/,
    topic: 'nodes',
    explain(failure) {
      const obstacles = DRAIN_OBSTACLES.filter(([flag]) => failure.output.includes(`use ${flag}`));
      if (obstacles.length === 0) return undefined;
      return {
        explanation: `The node is cordoned but not drained: ${listOf(obstacles.map(([, reason]) => reason))}.`,
        // Only the flag that loses nothing is offered.
        fix: obstacles[0] === DRAIN_OBSTACLES[0] ? failure.edited(failure.append('--ignore-daemonsets')) : undefined,
      };
    },
  },
  {
    when: /would violate the pod's disruption budget/,
    mayBeIntended: true,
    explain: () => ({
      explanation: 'A PodDisruptionBudget allows no more of these Pods to be evicted.',
      fix: 'kubectl get poddisruptionbudgets -A',
    }),
  },
];

export const workloads: Rule[] = rules.map((rule) => ({ ...rule, program: 'kubectl' }));
