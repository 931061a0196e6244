// A static Pod that is missing because the kubelet cannot read its manifest.
import { CONTROL_PLANE_PODS, ifReadable, type NodePods } from '../../contracts/inspection/node-facts.ts';
import type { Check } from '../../contracts/lab/index.ts';
import type { CheckContext, CheckResult } from '../checks/check.ts';
import { code, withFullStop } from '../sightings/sighting.ts';

type Subject = Pick<Check, 'assert' | 'cel' | 'component' | 'http' | 'requires'>;

/** The names that the check would find static Pods of this node under: the kubelet appends the node's own. */
function staticPodsOf({ assert, cel, component, http, requires }: Subject, node: string): string[] {
  if (component?.running && CONTROL_PLANE_PODS.includes(component.id)) return [`${component.id}-${node}`];
  const words = JSON.stringify([assert, cel, http?.url, requires]).match(/[\w.-]+/g) ?? [];
  return words.filter((word) => word.endsWith(`-${node}`));
}

function lacksPod({ manifests, controlPlane = [] }: NodePods, name: string, node: string): boolean {
  const component = CONTROL_PLANE_PODS.find((one) => name === `${one}-${node}`);
  if (component && !controlPlane.includes(component)) return false;
  return !manifests.some(({ pod }) => pod?.endsWith(`/${name}`));
}

/** For a failed check. Only the simulator can look at a node in every round. */
export function unreadManifest(check: Subject, { cluster }: Pick<CheckContext, 'cluster'>): CheckResult | undefined {
  for (const node of cluster.capability('nodeShell')?.nodes() ?? []) {
    const wanted = staticPodsOf(check, node);
    const pods = wanted.length > 0 && ifReadable(cluster.capability('nodeFacts')?.now?.('pods', node));
    if (!pods || !wanted.some((name) => lacksPod(pods, name, node))) continue;
    const unread = pods.manifests.filter(({ error }) => error);
    if (unread.length === 0) continue;
    const sentences = unread.map(({ name, error = '' }) =>
      withFullStop(`The kubelet on ${code(node)} cannot parse ${code(`${pods.manifestFolder}/${name}`)}: ${error}`),
    );
    const detail = sentences.join(' ');
    return {
      passed: false,
      hasNothingToJudge: true,
      expected: 'a manifest that the kubelet can parse',
      observed: detail.replaceAll('`', ''),
      seen: { symptom: 'A kubelet cannot parse a file in its folder of static Pods.', detail },
    };
  }
  return undefined;
}
