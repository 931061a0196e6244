import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { LateCollector } from '../../shared/late-collector.ts';
import type { FeatureFactory } from './feature.ts';

let collect: (() => void) | undefined;

/** A utility process does not get the app's V8 flags. The flag is reset because cached code is valid only for the same flags. */
function exposeCollector(): () => void {
  setFlagsFromString('--expose-gc');
  const gc = runInNewContext('gc') as () => void;
  setFlagsFromString('--no-expose-gc');
  return gc;
}

const collector = new LateCollector(
  () => (collect ??= exposeCollector())(),
  (callback, delayMs) => setTimeout(callback, delayMs).unref(),
);

/** Frees closed clusters. */
export const memoryFeature: FeatureFactory = () => {
  collector.opened();
  return { dispose: () => collector.closed() };
};
