// @vitest-environment happy-dom
import { afterEach, expect, test } from 'vitest';
import type { AttemptView } from '../../../app/contracts/ipc/exams.ts';
import type { OpenWorkspace } from '../../../app/contracts/ipc/index.ts';
import { bridge } from '../../bridge/bridge.ts';
import { FakeBridge } from '../../bridge/fake.ts';
import { notices } from '../../state/notices.svelte.ts';
import { WorkspacesState } from '../workspace/workspaces.svelte.ts';
import { ExamsState } from './exams.svelte.ts';

afterEach(() => {
  for (const { id } of notices.shown) notices.dismiss(id);
});

test.each([
  { leavesDuring: 'nothing', isRunning: true, shown: [] },
  { leavesDuring: 'exam:start', isRunning: false, shown: [] },
  { leavesDuring: 'workspace:open', isRunning: true, shown: ['Your exam has started'] },
])('no exam runs unnoticed if the learner leaves during $leavesDuring', async ({ leavesDuring, isRunning, shown }) => {
  const host = new FakeBridge().install();
  const workspaces = new WorkspacesState(bridge, { confirmLeaving: async () => true, leave: async () => {} });
  const exams = new ExamsState(bridge, workspaces);
  const attempt = { id: 'exam-1', exam: 'cka', state: 'running', current: 1, tasks: [{}] } as unknown as AttemptView;
  host.handle({
    'exam:start'() {
      if (leavesDuring === 'exam:start') workspaces.goHome();
      host.push('exam:changed', [attempt]);
      return attempt;
    },
    'workspace:open'({ id }) {
      if (leavesDuring === 'workspace:open') workspaces.goHome();
      workspaces.current = { id, phase: 'open' } as OpenWorkspace;
    },
    'exam:delete': () => host.push('exam:changed', []),
    'workspace:list': () => [],
    'workspace:warm-up': () => {},
  });
  await exams.start('cka', false);
  workspaces.dispose();
  expect(exams.running !== undefined).toBe(isRunning);
  expect(notices.shown.map(({ title }) => title)).toEqual(shown);
  expect(host.faults).toEqual([]);
});
