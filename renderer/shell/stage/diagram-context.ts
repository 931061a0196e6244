import type { SavedColors } from '../../diagram/saved-colors.ts';
import type { AppState } from '../../state/app.svelte.ts';
import type { JourneyState } from '../../features/journey/journey.svelte.ts';
import type { PictureState } from '../../features/replay/picture.svelte.ts';
import type { Taught } from '../../features/journey/stops.ts';

/** What the Architecture and Objects views share. */
export interface DiagramContext {
  readonly app: Pick<AppState, 'bridge' | 'cluster' | 'trace' | 'dark' | 'power'>;
  readonly journeys: JourneyState;
  readonly pictures: PictureState;
  /** Outlives the views, so that apps keep their colours over a visit to the editor. */
  readonly savedColors: SavedColors;
  /** The components that are drawn. With none, the picture is the overview. */
  readonly taught: Taught;
  /** Switches all components on or off. Absent while they are needed. */
  readonly toggleComponents: (() => void) | undefined;
}
