import type { JourneyView } from '../../../app/contracts/explain/journey.ts';
import type { ClusterSnapshot } from '../../../app/contracts/ipc/map.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import { notices, RECEIPT_MS } from '../../state/notices.svelte.ts';
import { storyFrames } from '../../diagram/story.ts';
import { textMeasurer } from '../../diagram/measure-text.ts';
import type { OwnerColors } from '../../diagram/workloads.ts';
import type { Still } from './journey-svg.ts';
import { clusterAt } from './picture.svelte.ts';

/** Asks for a file and writes the journey to it as an animated picture. */
export function saveJourney(
  bridge: Bridge,
  journey: JourneyView,
  present: ClusterSnapshot,
  colors: OwnerColors,
): Promise<void> {
  return notices.attempt(async () => {
    const choice = { mode: 'save', title: 'Save the journey', extension: 'svg', suggestedName: 'journey.svg' } as const;
    const file = await bridge.request('app:choose-path', choice);
    if (!file) return;
    const stills: Still[] = [];
    for (const frame of storyFrames(journey))
      stills.push({ frame, cluster: frame.ghost ? present : await clusterAt(bridge, present, frame) });
    const { journeySvg } = await import('./journey-svg.ts');
    await bridge.request('replay:save', { file, svg: journeySvg(journey.command, stills, colors, textMeasurer()) });
    const message = `Saved as ${file}. It plays in any browser. It holds the names of objects, and none of their data.`;
    notices.show({ id: 'exported', severity: 'info', title: 'Journey saved', message, timeoutMs: RECEIPT_MS });
  }, 'The journey could not be saved');
}
