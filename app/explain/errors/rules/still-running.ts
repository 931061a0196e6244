import { TYPED_COMMAND } from '../../../contracts/explain/command-output.ts';
import type { KubeObject, Pod } from '../../../contracts/k8s/index.ts';
import type { Rule } from '../failure.ts';
import { namesOf, objectsHere, targetObject } from '../targets.ts';
import { listOf } from '../wording.ts';

const isDeleting = ({ metadata }: KubeObject): boolean => metadata.deletionTimestamp !== undefined;

/** For a command that seems to hang. Its output is not known yet. */
export const stillRunning: Rule[] = [
  {
    when: TYPED_COMMAND,
    program: 'kubectl',
    explain(failure) {
      const isEndless =
        ['watch', 'follow'].some((name) => failure.flag(name)) || failure.call.command === 'port-forward';
      if (!isEndless) return undefined;
      return {
        explanation: `${failure.commandName} is still running, so what you type is not run. Press Ctrl+C first.`,
      };
    },
  },
  {
    when: /^/,
    program: 'kubectl',
    explain(failure) {
      const { call, around } = failure;
      const waitsForCluster = /^(delete|wait|rollout status|drain|run)$/.test(call.command);
      if (!waitsForCluster || !around.isTimePaused) return undefined;
      return { explanation: 'This command waits for the cluster, and time is paused. Resume time, or press Ctrl+C.' };
    },
  },
  {
    when: /^/,
    program: 'kubectl',
    explain(failure) {
      if (failure.call.command !== 'delete') return undefined;
      const object = failure.flag('filename') ? objectsHere(failure, 'Pod').find(isDeleting) : targetObject(failure);
      if (!object || !isDeleting(object)) return undefined;
      const said = `kubectl waits until ${object.kind} ${object.metadata.name} is gone.`;
      const leave = 'Ctrl+C stops the waiting, not the deletion.';
      const { finalizers = [] } = object.metadata;
      if (finalizers.length > 0)
        return { explanation: `${said} The finalizer ${listOf(finalizers)} holds it. ${leave}` };
      const node = object.kind === 'Pod' ? (object as Pod).spec?.nodeName : undefined;
      if (!node) return { explanation: `${said} ${leave}` };
      const reason = namesOf(objectsHere(failure, 'Node')).includes(node)
        ? 'Its kubelet must confirm that the containers have stopped, which can take the whole grace period.'
        : `There is no node ${node} to confirm that, so the Pod is removed only after about a minute.`;
      return { explanation: `${said} ${reason} ${leave}` };
    },
  },
];
