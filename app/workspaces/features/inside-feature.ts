import { ControlPlaneReader } from '../../explain/inside/control-plane.ts';
import { nodeInside } from '../../explain/inside/node.ts';
import { podInside } from '../../explain/inside/pod.ts';
import type { FeatureFactory } from './feature.ts';

/** Serves Look inside. */
export const insideFeature: FeatureFactory = ({ cluster, explanations, gate }) => {
  let reader = new ControlPlaneReader(cluster, explanations.journeys);
  const rewinds = cluster
    .capability('snapshots')
    ?.onDidGo(() => (reader = new ControlPlaneReader(cluster, explanations.journeys)));
  return {
    handlers: {
      'inside:pod': ({ object }) => podInside(explanations, object),
      'inside:node': ({ node, part, acceptHint }) =>
        acceptHint || gate.verdict('diagnosis') === 'allow' ? nodeInside(explanations, node, part) : 'counts-as-hint',
      'inside:control-plane': () => reader.read(),
    },
    dispose: () => rewinds?.dispose(),
  };
};
