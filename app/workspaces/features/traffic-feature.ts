import { trafficView } from '../../explain/traffic/traffic-view.ts';
import { whyFailed } from '../../explain/traffic/why-failed.ts';
import { chainOf } from '../../explain/why/finding.ts';
import { causeOf } from '../../explain/why/why.ts';
import type { MapFeatureFactory } from './feature.ts';

/** Serves the traffic layer. */
export const trafficFeature: MapFeatureFactory = ({ explanations, gate, push }) => {
  const { visitors, latestRequest, why, journeys } = explanations;
  const listener = visitors.onDidStartByCommand(() => {
    latestRequest.forget();
    push('traffic:started', undefined);
  });
  // After a change, the last answer may no longer be the cluster's.
  const changes = journeys.onEffect((effect) => effect === 'change' && latestRequest.forget());
  return {
    dispose() {
      listener.dispose();
      changes.dispose();
    },
    handlers: {
      'traffic:view': ({ preview }) => trafficView(explanations, preview),
      'traffic:set'({ target, isOn }) {
        latestRequest.forget();
        // A chapter asks for visitors on any cluster. Where there are none, the layer says so.
        if (isOn && visitors.state !== 'unavailable') visitors.start(target);
        else visitors.select(target);
      },
      'traffic:forget-request': () => latestRequest.forget(),
      async 'traffic:why'({ acceptHint }) {
        if (gate.verdict('diagnosis') !== 'allow' && !acceptHint) return {};
        const own = latestRequest.draw(await why.investigation());
        // A timeout ends after later requests, and its cause may be an earlier one.
        const failed = visitors.recent.toSorted((a, b) => a.turn - b.turn).findLast(({ failure }) => failure);
        const chain = chainOf(await why.examine(own?.explain ?? ((context) => failed && whyFailed(failed, context))));
        return { causes: chain.map(causeOf), commands: await why.commandsOf(chain) };
      },
    },
  };
};
