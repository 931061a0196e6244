import type { TrafficTarget, TrafficView } from '../../../app/contracts/explain/traffic.ts';
import { RequestError, type Bridge } from '../../bridge/bridge.ts';
import { inGroup, type Command } from '../../state/commands.svelte.ts';
import { notices } from '../../state/notices.svelte.ts';
import type { WorkspaceSession } from '../../workspace/session.svelte.ts';
import { startRehearsal } from '../rehearsal/start.ts';

/** For the simulated cluster. They work whether or not the Traffic overlay is on. */
export function visitorCommands(bridge: Bridge, { stage, rehearsal }: WorkspaceSession): Command[] {
  const withTarget = (act: (target: TrafficTarget, state: TrafficView['state']) => unknown) => () =>
    notices.attempt(async () => {
      const { target, state } = await bridge.request('traffic:view', {});
      if (!target) throw new RequestError({ code: 'no-service', message: 'Create a Service first.' });
      stage.showOverlay('traffic');
      await act(target, state);
    });
  return inGroup('Traffic', [
    {
      id: 'traffic.visitors',
      title: 'Start or stop visitors',
      run: withTarget((target, state) => bridge.request('traffic:set', { target, isOn: state === 'off' })),
    },
    {
      id: 'traffic.rehearse',
      title: 'Rehearse failures',
      run: withTarget((target) => {
        const { view } = rehearsal;
        if (view?.progress && view.target.to === target.to) rehearsal.isOpen = true;
        else startRehearsal(target);
      }),
    },
  ]);
}
