import { randomUUID } from 'node:crypto';
import type { GraphView } from '../../contracts/explain/graph.ts';
import { blockedTraffic, type Diagnosed } from '../../explain/graph/diagnosed.ts';
import { buildGraph } from '../../explain/graph/graph.ts';
import { CommandSelector, matchesOfObject } from '../../explain/graph/selector-use.ts';
import type { MapFeatureFactory } from './feature.ts';
import { sharedTones } from './shared-tones.ts';

/** Diagnosing every object costs more than building the graph, and its result can change without any object. */
const DIAGNOSIS_KEPT_MS = 1_000;

/** Serves the Objects view. The graph is built only while the window asks for it, and only after a change. */
export const graphFeature: MapFeatureFactory = (context) => {
  const { cluster, explanations, clock } = context;
  // The caches of two clusters can be at the same version.
  const instance = randomUUID();
  const commandSelector = new CommandSelector(cluster.capability('trace'));
  const tones = sharedTones(context);
  let latest: { readonly at: number; readonly diagnosed: Diagnosed; readonly count: number } | undefined;

  async function diagnose(): Promise<NonNullable<typeof latest>> {
    if (latest && clock.now() - latest.at < DIAGNOSIS_KEPT_MS) return latest;
    const { flags } = await tones();
    const diagnosed = { flags, blocked: blockedTraffic(await explanations.why.investigation()) };
    const hasChanged = JSON.stringify(diagnosed) !== JSON.stringify(latest?.diagnosed);
    return (latest = { at: clock.now(), diagnosed, count: (latest?.count ?? 0) + Number(hasChanged) });
  }

  return {
    dispose: () => commandSelector.dispose(),
    handlers: {
      async 'graph:get'({ known, selected, ...scope }) {
        const cache = explanations.objects;
        if (!known?.startsWith(instance) || cache.isStale) await cache.sync();
        const { diagnosed, count } = await diagnose();
        const object = selected && cache.get(selected);
        const inputs = [cache.version, cache.isStale, count, commandSelector.id, object?.metadata.uid];
        const version = [instance, ...inputs, scope.namespace, scope.showSystem].join('/');
        if (version === known) return undefined;
        const matches = (object && matchesOfObject(object, cache)) ?? commandSelector.matches(cache);
        const graph: GraphView = { ...buildGraph(cache, scope, diagnosed), matches, version, isStale: cache.isStale };
        return JSON.stringify(graph);
      },
    },
  };
};
