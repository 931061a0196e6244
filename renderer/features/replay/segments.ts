import type { StoryFrame } from '../../diagram/story.ts';
import { stageLabel, STAGES } from '../journey/stages.ts';

/** Consecutive stops of one stage. */
export interface Segment {
  readonly label: string;
  /** Selects the hue. */
  readonly part: string;
  readonly stops: number[];
}

export function segmentsOf(frames: readonly StoryFrame[], stops: readonly number[]): Segment[] {
  const segments: Segment[] = [];
  for (const stop of stops) {
    const { stage } = frames[stop]!;
    const label = stageLabel(stage);
    if (segments.at(-1)?.label !== label) segments.push({ label, part: STAGES[stage].part, stops: [] });
    segments.at(-1)!.stops.push(stop);
  }
  return segments;
}
