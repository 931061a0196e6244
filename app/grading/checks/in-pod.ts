import { commandFinding } from '../findings/command-finding.ts';
import type { CheckType } from './check.ts';
import { runOnNode, shellQuote } from './on-node.ts';
import { targetContainer, targetPods } from './target-pods.ts';

/** A command exits with 0 in each of the Pods. */
export const inPod: CheckType<'inPod'> = {
  kind: 'inPod',
  async run(spec, context) {
    const pods = await targetPods(spec, context);
    const notRunning = { passed: false, expected: 'a running container' };
    if (pods.length === 0) return { ...notRunning, observed: 'there is no such Pod' };
    for (const pod of pods) {
      const name = targetContainer(spec, pod);
      const statuses = [...(pod.status?.containerStatuses ?? []), ...(pod.status?.initContainerStatuses ?? [])];
      const id = statuses.find((status) => status.name === name && status.state?.running)?.containerID;
      if (!id) return { ...notRunning, observed: `${name} is not running in Pod ${pod.metadata!.name!}` };
      const container = { namespace: spec.namespace, pod: pod.metadata!.name!, container: name };
      const exec = (script: string): Promise<{ code: number; output?: string }> => {
        const run = `crictl exec ${shellQuote(id.replace('containerd://', ''))} sh -c ${shellQuote(script)}`;
        return (
          context.cluster.capability('inside')?.exec?.(container, script) ??
          runOnNode({ node: pod.spec!.nodeName!, run }, context)
        );
      };
      const { code } = await exec(spec.run);
      if (code === 0) continue;
      if (!context.wantsFindings) return { passed: false, expected: '', observed: '' };
      const print = async (script: string): Promise<string | undefined> => (await exec(script)).output;
      return { passed: false, ...(await commandFinding(spec, { place: `in Pod ${container.pod}`, code }, print)) };
    }
    return { passed: true, expected: '', observed: '' };
  },
};
