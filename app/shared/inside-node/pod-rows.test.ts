import { expect, test } from 'vitest';
import type { BoundPod, NodePods } from '../../contracts/inspection/node-facts.ts';
import { nodeScene } from './scene.ts';
import { NODE, NOW, sandboxOf, textOf, WITH_SCHEDULER } from './testing.ts';

const APP = { name: 'app', image: 'app:1', probes: [] };
const running = (name = 'app') => sandboxOf('default/web', { name });
const WEB: BoundPod = {
  pod: 'default/web',
  podUid: running().podUid,
  createdAt: NOW - 5_000,
  isMirror: false,
  isDeleting: false,
  phase: 'Running',
  containers: [APP],
};
const WITH_INIT = { containers: [{ ...APP, name: 'wait', isInit: true }, APP] };
const CRASHED = sandboxOf('default/web', { state: 'exited', exitCode: 1 });

function insideOf(pod: Partial<BoundPod>, node: Partial<NodePods>) {
  const machine = { ...WITH_SCHEDULER, controlPlane: [], manifests: [], sandboxes: [running()], ...node };
  const api = { pods: [{ ...WEB, ...pod }], services: [] };
  return { part: 'pods', facts: { node: NODE, at: NOW, api, machine } } as const;
}

test.each<[string, Partial<BoundPod>, Partial<NodePods>, string, RegExp]>([
  ['runs', {}, {}, 'agrees', /containerd run 1 Pod/],
  ['is new', {}, { sandboxes: [] }, 'on-its-way', /no sandbox yet/],
  ['has waited for long', { createdAt: 0 }, { sandboxes: [] }, 'differs', /no sandbox/],
  ['is new, without a kubelet', {}, { sandboxes: [], kubelet: 'stopped' }, 'differs', /kubelet does not run/],
  [
    'initializes',
    WITH_INIT,
    { sandboxes: [running('wait')] },
    'on-its-way',
    /init container runs\nInit container wait/,
  ],
  ['crashed', {}, { sandboxes: [CRASHED] }, 'differs', /exited with 1/],
  ['is being deleted', { isDeleting: true, createdAt: 0 }, {}, 'on-its-way', /is being deleted/],
  ['is deleted behind a cut', { isDeleting: true }, { reachesApiServer: false }, 'differs', /no answer, being deleted/],
  ['cannot be listed', {}, { sandboxes: { unreadable: 'No answer.' } }, 'not-known', /last reported as Running/],
])('a Pod that %s', (_, pod, node, verdict, drawn) => {
  const inside = insideOf(pod, node);
  expect(nodeScene(inside).verdicts[0]).toEqual({ subject: 'default/web', verdict });
  expect(textOf(inside)).toMatch(drawn);
});

test('a step can show the Linux namespaces of a process, and leave its cgroup for the next question', () => {
  expect(textOf(insideOf({}, {}), { details: ['web'] })).toContain('pod/container');
  expect(textOf(insideOf({}, {}), { details: ['web', 'app', 'namespaces'] })).not.toContain('pod/container');
});

test.each(['pods', 'network'] as const)('the part %s says nothing of a machine that cannot be read', (part) => {
  const machine = { unreadable: 'It is powered off.' };
  const scene = nodeScene({ part, facts: { node: NODE, at: NOW, api: { pods: [], services: [] }, machine } });
  if (scene.part === 'pods') expect(scene.sources.at(-1)?.note?.text).toBe('cannot be read');
  else expect(scene).toMatchObject({ watch: { text: '' }, written: { text: '' } });
});
