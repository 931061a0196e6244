import type { SavedColors } from '../../diagram/saved-colors.ts';
import type { AppState } from '../../state/app.svelte.ts';
import type { JourneyState } from '../../features/journey/journey.svelte.ts';
import type { PictureState } from '../../features/replay/picture.svelte.ts';
import type { LayerName } from '../../../app/contracts/lab/view.ts';

/** What the Map and Objects views share. */
export interface DiagramContext {
  readonly app: Pick<AppState, 'bridge' | 'cluster' | 'trace' | 'dark' | 'hasSwitches'>;
  readonly journeys: JourneyState;
  readonly pictures: PictureState;
  /** Outlives the views, so that apps keep their colours over a visit to another view. */
  readonly savedColors: SavedColors;
  readonly overlays: readonly LayerName[];
  /** The kinds of component that Components draws. Undefined: all. */
  readonly taught: readonly string[] | undefined;
  readonly toggleOverlay: (overlay: LayerName) => void;
}
