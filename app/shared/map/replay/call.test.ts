import { expect, it } from 'vitest';
import { CALL_OUTCOMES, type CallOutcome } from '../../../contracts/trace/calls.ts';
import type { Link } from '../item.ts';
import { legibilityProblems } from '../legibility.ts';
import type { MapScene } from '../scene.ts';
import { clusterOf, itemIn, replica, sceneOf, withControlPlanes } from '../testing.ts';

const KUBELET = 'kubelet/worker-1';
const web = replica('web', 1, 1);
const metrics = replica('metrics', 1, 2, { namespace: 'kube-system' });

function sceneWith(callee: string, outcome?: CallOutcome, controlPlanes = 1): MapScene {
  const cluster = withControlPlanes(controlPlanes, clusterOf(2, [web, metrics]));
  const server = controlPlanes > 1 ? 'control-plane-2' : undefined;
  return sceneOf(cluster, { overlays: ['components'], call: { callee, title: 'logs', outcome, server } });
}

const arrowIn = ({ links }: MapScene): Link | undefined => links.find(({ id }) => id === 'told/call');

it('draws a refused call up to the kubelet, and one that timed out only part of the way', () => {
  const [waiting, answered, refused, lost] = ([undefined, 'answered', 'refused', 'timeout'] as const).map((outcome) =>
    arrowIn(sceneWith(KUBELET, outcome))!,
  );
  expect(waiting).toMatchObject({ state: 'ghost' });
  expect(answered).toMatchObject({ from: 'kube-apiserver', to: KUBELET, end: 'arrow' });
  expect(refused).toMatchObject({ points: answered!.points, end: 'cross' });
  expect(lost!.points.at(-1)!.x).toBeLessThan(refused!.points.at(-1)!.x);
});

it('points at a Pod, or at its node if it is not drawn', () => {
  expect(arrowIn(sceneWith(`pod/default/${web.name}`))?.to).toBe(`pod/default/${web.name}`);
  expect(arrowIn(sceneWith(`pod/kube-system/${metrics.name}`))?.to).toBe('node/worker-2');
});

it('has only a note for a Service without endpoints', () => {
  const scene = sceneWith('service/default/guard', 'refused');
  expect(arrowIn(scene)).toBeUndefined();
  expect(itemIn(scene, 'call')?.label).toBe('logs: connection refused');
});

it.each([1, 3])('stays legible with %i control plane nodes', (count) => {
  expect(CALL_OUTCOMES.flatMap((outcome) => legibilityProblems(sceneWith(KUBELET, outcome, count)))).toEqual([]);
});

it('draws a kubelet that is called before it is taught', () => {
  const call = { callee: 'kubelet/control-plane', title: 'exec', outcome: 'answered' } as const;
  const scene = sceneOf(clusterOf(2, []), { overlays: ['components'], taught: ['kube-apiserver'], call });
  expect(arrowIn(scene)?.to).toBe(call.callee);
});
