import { getAbortSignal } from 'svelte';
import type { TrafficTarget } from '../../../app/contracts/explain/traffic.ts';
import type { ChapterView } from '../../../app/contracts/lab/index.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import { notices } from '../../state/notices.svelte.ts';
import { visitorsWanted } from './visitors-wanted.ts';

const RETRY_MS = 500;

/** Starts and stops visitors as the learner moves through a chapter. In between, the switch is the learner's. */
export function followChapterVisitors(
  bridge: Pick<Bridge, 'request'>,
  chapter: () => ChapterView,
  isReached: () => boolean,
): void {
  // As text, so that only another wish runs the effect again.
  const wanted = $derived(
    chapter().setup.state === 'ready' ? JSON.stringify(visitorsWanted(chapter().steps, isReached())) : undefined,
  );
  $effect(() => {
    if (wanted === undefined) return;
    const wish = JSON.parse(wanted) as { target: TrafficTarget; isOn: boolean };
    let timer: ReturnType<typeof setTimeout> | undefined;
    const signal = getAbortSignal();
    async function apply(): Promise<void> {
      const mustWait = wish.isOn && (await isYetToBeCreated(bridge, wish.target));
      if (signal.aborted) return;
      if (mustWait) timer = setTimeout(() => void notices.attempt(apply), RETRY_MS);
      else await bridge.request('traffic:set', wish);
    }
    void notices.attempt(apply);
    return () => {
      clearTimeout(timer);
    };
  });
}

/** Until the learner has created the next target, visitors go on showing the result of the last step. */
async function isYetToBeCreated(bridge: Pick<Bridge, 'request'>, target: TrafficTarget): Promise<boolean> {
  const { state, map } = await bridge.request('traffic:view', { preview: target });
  return state === 'on' && !map?.stations.length;
}
