import { clusterFeature } from './cluster-feature.ts';
import { commandHelpFeature } from './command-help-feature.ts';
import { previewFeature, schemaFeature } from './editor-features.ts';
import type { FeatureFactory } from './feature.ts';
import { graphFeature } from './graph-feature.ts';
import { journeyFeature } from './journey-feature.ts';
import { kubectlCacheFeature } from './kubectl-cache.ts';
import { memoryFeature } from './memory-feature.ts';
import { outboundFeature } from './outbound-feature.ts';
import { insideFeature } from './inside-feature.ts';
import { inspectorFeature } from './inspector-feature.ts';
import { MAP_FEATURES } from './map-features.ts';
import { savedVisitorsFeature } from './saved-visitors.ts';
import { rehearsalFeature } from './rehearsal-feature.ts';
import { notSimulatedFeature } from './not-simulated-feature.ts';

export const FEATURES: readonly FeatureFactory[] = [
  // One line for each feature of the shown cluster and the open workspace.
  clusterFeature,
  graphFeature,
  insideFeature,
  inspectorFeature,
  commandHelpFeature,
  ...MAP_FEATURES,
  rehearsalFeature,
  savedVisitorsFeature,
  journeyFeature,
  kubectlCacheFeature,
  notSimulatedFeature,
  outboundFeature,
  previewFeature,
  schemaFeature,
  memoryFeature,
];
