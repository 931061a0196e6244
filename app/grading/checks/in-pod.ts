import { commandFinding } from '../findings/command-finding.ts';
import { refOf } from '../sightings/object-sightings.ts';
import { code } from '../sightings/sighting.ts';
import { shellQuote } from '../../shared/shell-quote.ts';
import type { CheckType } from './check.ts';
import { runOnNode } from './on-node.ts';
import { targetContainer, targetPods } from './target-pods.ts';

/** A command exits with 0 in each of the Pods. */
export const inPod: CheckType<'inPod'> = {
  kind: 'inPod',
  async run(spec, context) {
    const pods = await targetPods(spec, context);
    const notRunning = { passed: false, expected: 'a running container' };
    const noPod = { symptom: 'There is no Pod to test this in.' };
    if (pods.length === 0) return { ...notRunning, observed: 'there is no such Pod', seen: noPod };
    for (const pod of pods) {
      const name = targetContainer(spec, pod);
      const statuses = [...(pod.status?.containerStatuses ?? []), ...(pod.status?.initContainerStatuses ?? [])];
      const id = statuses.find((status) => status.name === name && status.state?.running)?.containerID;
      if (!id) {
        const observed = `${name} is not running in Pod ${pod.metadata!.name!}`;
        const detail = `Container ${code(name)} is not running in Pod ${code(pod.metadata!.name!)}.`;
        return { ...notRunning, observed, seen: { detail, objects: [refOf('Pod', pod)] } };
      }
      const container = { namespace: spec.namespace, pod: pod.metadata!.name!, container: name };
      const exec = (script: string): Promise<{ code: number; output?: string }> => {
        const run = `crictl exec ${shellQuote(id.replace('containerd://', ''))} sh -c ${shellQuote(script)}`;
        return (
          context.cluster.capability('inside')?.exec?.(container, script) ??
          runOnNode({ node: pod.spec!.nodeName!, run }, context)
        );
      };
      const exit = await exec(spec.run);
      if (exit.code === 0) continue;
      const print = async (script: string): Promise<string | undefined> => (await exec(script)).output;
      return {
        passed: false,
        ...(await commandFinding(spec, { place: `in Pod ${container.pod}`, code: exit.code }, print)),
      };
    }
    return { passed: true, expected: '', observed: '' };
  },
};
