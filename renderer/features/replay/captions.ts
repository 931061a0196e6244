import type { Beat } from '../../../app/contracts/explain/beat.ts';
import type { StoryFrame } from '../../../app/shared/diagram/story.ts';
import type { Picture } from './picture.svelte.ts';

/** Time to read one sentence and look at the picture. */
export const PLAY_MS = { hop: 2_400, beat: 3_600 } as const;

/** The beat or hop that a picture shows. */
export function toldBy({
  beat,
  story,
}: Picture): (Pick<Beat, 'summary' | 'atMs' | 'inferred'> & Pick<StoryFrame, 'ghost'>) | undefined {
  return beat ?? story?.frames[story.index];
}
