// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { bridge } from '../bridge/bridge.ts';
import { isCancellation } from '../state/cancellation.ts';
import { useFakeBridge } from '../testing.ts';
import { WorkspaceSession } from './session.svelte.ts';

function sessionWith(stepText: () => string) {
  const host = useFakeBridge();
  host.handle({ 'step:commands': () => {}, 'step:text': stepText, 'clipboard:write': () => {} });
  return { host, session: new WorkspaceSession(bridge, 'two-halves') };
}

it('asks for a step’s text before the learner can open another workspace', async () => {
  const { host, session } = sessionWith(() => 'Step 1');
  const copying = session.copyStep('look');
  expect(host.sent.map(({ channel }) => channel)).toEqual(['step:commands', 'step:text']);
  await copying;
  expect(host.payloadsOf('clipboard:write')).toEqual([{ text: 'Step 1' }]);
});

it.each([
  ['its own step', () => 'A step of the next chapter'],
  ['a refusal', () => Promise.reject(Object.assign(new Error('No step is open.'), { code: 'no-step' }))],
])('copies nothing and reports nothing when the next workspace answers with %s', async (_name, stepText) => {
  const { host, session } = sessionWith(stepText as () => string);
  const copying = session.copyStep('look');
  session.dispose();
  await expect(copying).rejects.toSatisfy(isCancellation);
  expect(host.payloadsOf('clipboard:write')).toEqual([]);
});
