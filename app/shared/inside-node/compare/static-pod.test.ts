import { expect, test } from 'vitest';
import type { NodePods } from '../../../contracts/inspection/node-facts.ts';
import { nodeScene } from '../scene.ts';
import { NODE, NOW, SETUP, sandboxOf, SCHEDULER, SCHEDULER_FILE as FILE, textOf, WITH_SCHEDULER } from '../testing.ts';
import { compareStaticPod } from './static-pod.ts';

const COPY = { ...FILE, name: 'kube-scheduler.yaml.bak' };
const EDITED = { ...FILE, command: ['kube-scheduler', '--leader-elect=false'] };
const UNREADABLE = { unreadable: 'No answer.' };
const facts = { node: NODE, at: NOW, api: { pods: [], services: [] } };

test.each<[string, Partial<NodePods>, string, RegExp]>([
  ['nothing changed', {}, 'agrees', /1 of 1 run as written/],
  ['no manifest', { manifests: [], sandboxes: [] }, 'differs no-manifest', /no manifest \| not running/],
  ['no manifest, and a container', { manifests: [] }, 'differs no-manifest', /no manifest \| still running/],
  ['a broken file', { manifests: [{ name: FILE.name, error: 'line 3' }] }, 'differs rejected', /valid Pod.*line 3/],
  ['a new flag', { manifests: [EDITED] }, 'on-its-way outdated', /false \| still true/],
  ['that, without a kubelet', { manifests: [EDITED], kubelet: 'stopped' }, 'differs outdated', /old container/],
  ['a misspelt image', { manifests: [{ ...FILE, image: 'kube-sheduler:v1.34.3' }] }, 'on-its-way outdated', /0 of 1/],
  [
    'a misspelt program',
    { manifests: [{ ...FILE, command: ['x', '--leader-elect=true'] }] },
    'on-its-way outdated',
    /0 of 1/,
  ],
  ['an equal copy', { manifests: [COPY, FILE] }, 'agrees', /1 of 1/],
  ['a copy that runs', { manifests: [COPY, EDITED] }, 'differs shadowed', /runs kube-scheduler.yaml.bak instead/],
  [
    'a copy with a shorter name that runs',
    { manifests: [{ ...FILE, name: 'backup.yaml' }, EDITED] },
    'differs shadowed',
    /runs backup.yaml instead of kube-scheduler.yaml/,
  ],
  [
    'a different copy that does not run',
    { manifests: [{ ...EDITED, name: 'old' }, FILE] },
    'differs duplicated',
    /kube-scheduler.yaml and old define kube-scheduler differently/,
  ],
  [
    'a copy that differs in another field',
    {
      manifests: [
        { ...COPY, digest: 'a' },
        { ...FILE, digest: 'b' },
      ],
    },
    'differs duplicated',
    /has two files/,
  ],
  [
    'a broken file, and a copy that runs',
    { manifests: [COPY, { name: FILE.name, error: 'line 3' }] },
    'differs rejected',
    /valid Pod.*still running/,
  ],
  ['no container yet', { sandboxes: [] }, 'on-its-way not-running', /is starting kube-scheduler/],
  [
    'an exited container',
    { sandboxes: [sandboxOf(SCHEDULER, { state: 'exited' })] },
    'differs not-running',
    /does not run/,
  ],
  ['its switch off', { switchedOff: ['kube-scheduler'] }, 'differs switched-off', /is switched off/],
  ['no runtime to ask', { sandboxes: UNREADABLE }, 'not-known', /1 manifest \| cannot be read/],
])('a component with %s', (_, change, expected, drawn) => {
  const pods = { ...WITH_SCHEDULER, ...change };
  const { verdict, difference = '' } = compareStaticPod(SCHEDULER, NODE, pods);
  expect(`${verdict} ${difference}`.trim()).toBe(expected);
  const inside = { part: 'setup', facts: { ...facts, machine: SETUP }, pods } as const;
  expect(textOf(inside)).toMatch(drawn);
  expect(nodeScene(inside).verdict).toBe(verdict);
});

test.each<[string, Partial<NodePods>, RegExp]>([
  ['a missing manifest', { manifests: [], sandboxes: [] }, /The control plane lacks kube-scheduler/],
  ['a copy', { manifests: [FILE, COPY] }, /yaml.bak \| .* \| not used$[^]*yaml.bak has no effect/m],
  ['a switch that is off', { switchedOff: ['kube-scheduler'] }, /switched off\. Its container is still listed/],
])('the part Pods marks %s too', (_, change, drawn) => {
  const inside = { part: 'pods', facts: { ...facts, machine: { ...WITH_SCHEDULER, ...change } } } as const;
  expect(textOf(inside, { subject: [] })).toMatch(drawn);
  expect(nodeScene(inside).verdict).toBe('differs');
});
