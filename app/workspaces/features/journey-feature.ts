import { randomUUID } from 'node:crypto';
import { OrreryError } from '../../base/errors/index.ts';
import type { Disposable } from '../../base/lifecycle/index.ts';
import { stepToNextHop } from '../../explain/journey/step.ts';
import type { FeatureFactory } from './feature.ts';

const PUSH_DELAY_MS = 120;

export const journeyFeature: FeatureFactory = ({ cluster, clusterId, explanations, clock, push }) => {
  const store = explanations.journeys;
  let timer: Disposable | undefined;
  // The stores of two clusters can have changed equally often.
  const instance = randomUUID();
  let changes = 0;
  const announce = (): void => {
    changes++;
    timer ??= clock.schedule(PUSH_DELAY_MS, () => {
      timer = undefined;
      push('journey:changed', undefined);
    });
  };
  const subscription = store.onDidChange(announce);
  const effects = store.onEffect((effect) => {
    push('command:effect', effect);
    if (effect === 'request') push('traffic:requested', undefined);
  });
  const requests = cluster.capability('visitors')?.onOwnRequest(() => push('traffic:requested', undefined));
  announce();
  return {
    handlers: {
      'journey:view'({ id, known }) {
        const version = [instance, changes, id].join('/');
        if (version === known) return undefined;
        const commands = store.listWithPassages();
        // A change stays while the learner looks at its result. A refusal would contradict the next command's output.
        const notable = commands.find(({ effect }) => effect !== 'read');
        const latest = notable && notable.effect !== 'none' ? notable : commands[0];
        const { latestCall: call, beforeNodeCommand } = store;
        return { version, commands, call, beforeNodeCommand, journey: store.get(id) ?? store.get(latest?.id) };
      },
      'journey:step'({ id }) {
        const time = cluster.capability('time');
        if (!time) throw new OrreryError('no-capability', 'Only the simulated cluster can be stepped.');
        return stepToNextHop(time, () => store.get(id));
      },
      'journey:mark'(mark) {
        if (mark.cluster === clusterId) store.mark(mark);
      },
    },
    dispose() {
      subscription.dispose();
      effects.dispose();
      requests?.dispose();
      timer?.dispose();
    },
  };
};
