import { viewOptions } from '../../diagram/view-options.svelte.ts';
import { JOURNEY_PANEL, type JourneyState } from '../../features/journey/journey.svelte.ts';
import { speedsWith } from '../../features/timeline/speeds.ts';
import type { AppState } from '../../state/app.svelte.ts';
import { inGroup, type Command } from '../../state/commands.svelte.ts';
import type { StageState } from '../../state/stage.svelte.ts';
import { DETAIL_NAMES, type LayerName } from '../../../app/contracts/lab/view.ts';
import { DETAILS } from '../../../app/shared/map/details.ts';
import { OVERLAYS } from '../../../app/shared/map/overlays/index.ts';
import { VIEWS } from './views.ts';

/** The palette's way to what the stage's controls do, whether they are shown or not. */
export function stageCommands(
  stage: StageState,
  journeys: JourneyState,
  toggleOverlay: (overlay: LayerName) => void,
): Command[] {
  return inGroup('View', [
    ...VIEWS.map(({ id, label }) => ({
      id: `view.${id}`,
      title: `Show the ${label} tab`,
      run: () => stage.show(id),
    })),
    ...OVERLAYS.map(({ id, label }) => ({
      id: `layer.${id}`,
      title: `Show or hide the ${label} overlay`,
      run() {
        stage.show('architecture');
        toggleOverlay(id);
      },
    })),
    ...DETAIL_NAMES.map((id) => ({
      id: `detail.${id}`,
      title: `Show or hide on the map: ${DETAILS[id].label}`,
      keywords: 'details',
      run() {
        stage.show('architecture');
        stage.toggleDetail(id);
      },
    })),
    {
      id: 'view.journey',
      title: 'Show the Journey panel',
      run() {
        stage.show('architecture');
        stage.inspector.select(undefined);
        stage.panel = JOURNEY_PANEL;
      },
    },
    {
      id: 'view.replay',
      title: 'Replay the last command',
      keywords: 'play',
      enabled: () => journeys.stops.length > 0,
      run() {
        stage.show('architecture');
        journeys.play();
      },
    },

    {
      id: 'view.list',
      title: 'Switch between picture and list',
      run: () => (viewOptions.asList = !viewOptions.asList),
    },
    { id: 'view.system', title: 'Show or hide system objects', run: () => (stage.showSystem = !stage.showSystem) },
  ]);
}

/** For a cluster that has its own clock. */
export function timeCommands(
  app: Pick<AppState, 'time' | 'setTime'>,
  lookBack: Pick<Command, 'run' | 'enabled'>,
  step: () => unknown,
): Command[] {
  const changeSpeed = (by: 1 | -1): Promise<void> => {
    const speeds = speedsWith(app.time.speed);
    return app.setTime({ speed: speeds[speeds.indexOf(app.time.speed) + by] ?? app.time.speed });
  };
  return inGroup('Time', [
    { id: 'time.pause', title: 'Pause or resume time', run: () => app.setTime({ paused: !app.time.paused }) },
    { id: 'time.step', title: 'Step while time is paused', enabled: () => app.time.paused, run: step },
    { id: 'time.faster', title: 'Speed time up', keywords: 'clock faster', run: () => changeSpeed(1) },
    { id: 'time.slower', title: 'Slow time down', keywords: 'clock speed', run: () => changeSpeed(-1) },
    { id: 'time.back', title: 'Go back in time', keywords: 'history snapshot rewind', ...lookBack },
  ]);
}
