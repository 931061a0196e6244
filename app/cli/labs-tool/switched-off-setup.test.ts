// A step's set-up on the simulator, after the learner has switched something off.
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Action } from '../../contracts/lab/index.ts';
import { parseChapter } from '../../course/index.ts';
import { act } from '../../grading/faults/actions.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';

let bench: Bench;
beforeEach(() => (bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated)).start());
afterEach(() => bench.dispose());

const MANIFEST = '/etc/kubernetes/manifests/kube-scheduler.yaml';
const onNode = (run: string) => ({ 'node.run': { node: 'control-plane', run } });
const EDIT = onNode(`sed -i '$a # the answer' ${MANIFEST}`);
const LABEL = { patch: { kind: 'Node', metadata: { name: 'worker-1', labels: { ready: 'yes' } } } };
const QUESTION = [{ id: 'count', answer: { question: 'How many?', correct: [3] } }];

/** The learner does `own` during the first step, and then goes on to the second. */
async function reach(second: object, own: Action[], checks: object[] = QUESTION) {
  const head = { apiVersion: 'lab/v1alpha1', kind: 'Chapter', id: 'test', title: 'Test', minutes: 1 };
  const faults = [{ id: 'hidden', repairedByLearner: true, inject: EDIT, revert: onNode('true') }];
  const steps = [
    { id: 'first', checks },
    { id: 'second', needs: ['first'], checks: QUESTION, ...second },
  ];
  const text = JSON.stringify({ ...head, difficulty: 'beginner', faults, steps });
  const run = await bench.open(parseChapter(`---\n${text}\n---\n`, `${bench.folder}/chapter`));
  await act(own, run.context());
  const { setup } = await run.skip('first');
  // On a node that has just booted, the kubelet has yet to start kube-proxy.
  await bench.cluster.capability('time')!.advance(5_000);
  const parts = bench.cluster.capability('components')!.list();
  return { setup, stopped: parts.filter(({ running }) => !running).map(({ id }) => id) };
}

it.each<Action>([
  { 'component.stop': 'kube-scheduler' },
  { 'component.stop': 'control-plane' },
  { 'node.stop': 'control-plane' },
])('a set-up works after %o', async (own) => {
  expect(await reach({ setup: [LABEL, EDIT] }, [own])).toEqual({ setup: { state: 'ready' }, stopped: [] });
});

it('leaves off what is not in the way', async () => {
  const { stopped } = await reach({ setup: LABEL }, [{ 'component.stop': 'kube-scheduler' }]);
  expect(stopped).toEqual(['kube-scheduler']);
});

it('hides a fault beside no other, unless the chapter asked for that one', async () => {
  const own = ['container-runtime', 'kubelet', 'kube-proxy'].map((name) => ({ 'component.stop': name }));
  const asked = [{ id: 'off', component: { id: 'kube-proxy/worker-1', running: false } }];
  expect((await reach({ faults: ['hidden'] }, own, asked)).stopped).toEqual(['kube-proxy/worker-1']);
});

it('keeps the hidden fault out of the message when its set-up fails', async () => {
  const { setup } = await reach({ faults: ['hidden'] }, [onNode(`rm ${MANIFEST}`)]);
  expect(setup.state).toBe('failed');
  expect(setup.message).not.toMatch(/scheduler|sed|answer|control-plane/);
  expect(setup.spoiler).toContain('No such file');
});
