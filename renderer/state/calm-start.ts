// A beginner meets the window's controls one group at a time. Chapters say which and when.
import { createContext } from 'svelte';
import type { Settings } from '../../app/contracts/ipc/index.ts';
import type { ControlGroup } from '../../app/contracts/lab/controls.ts';
import type { ChapterSummary, LayerName, StepView, StepViewName } from '../../app/contracts/lab/view.ts';

import { overlaysOf } from '../../app/shared/map/step-picture.ts';

type Chapter = Pick<ChapterSummary, 'hides' | 'stepsDone' | 'stepsSkipped'>;
type Step = Pick<StepView, 'reveals' | 'view' | 'overlays' | 'state' | 'isActive'>;

const GROUP_OF_VIEW: Readonly<Record<StepViewName, ControlGroup | undefined>> = {
  architecture: undefined,
  objects: 'views',
  labels: 'views',
  preview: 'views',
  editor: 'editor',
  journey: 'journey',
};

/** The controls that lead to this view and these overlays, and back. */
export function controlsFor(view: StepViewName = 'architecture', overlays: readonly LayerName[] = []): ControlGroup[] {
  return [GROUP_OF_VIEW[view] ?? [], overlays.every((one) => one === 'components') ? [] : (['layers'] as const)].flat();
}

/** What the open chapter hides, less what its steps so far have revealed and what other chapters have taught. */
export function hiddenControls(open: Chapter, steps: readonly Step[], course: readonly Chapter[]): ControlGroup[] {
  const firstOpen = steps.findIndex(({ state }) => state === 'open');
  const furthest = steps.findLastIndex(({ state, isActive }) => isActive || state !== 'open');
  const reached = steps.slice(0, Math.max(firstOpen, furthest) + 1);
  const revealed = reached.flatMap((step) => [...(step.reveals ?? []), ...controlsFor(step.view, overlaysOf(step))]);
  const begun = course.filter(({ stepsDone }) => stepsDone > 0);
  return (open.hides ?? []).filter(
    (group) => !revealed.includes(group) && begun.every(({ hides }) => hides?.includes(group)),
  );
}

/** For data that has no such setting yet. Whoever has used an earlier release keeps the window that they know. */
export function firstControlsSetting(
  { chapter: lastWorkspace }: Pick<Settings, 'chapter'>,
  course: readonly Chapter[],
): NonNullable<Settings['controls']> {
  const hasProgress = course.some(({ stepsDone, stepsSkipped }) => stepsDone + stepsSkipped > 0);
  return hasProgress || lastWorkspace !== undefined ? 'all' : 'gradual';
}

/** `const shows = useControls()`, then `{#if shows('time')}`. */
export const [useControls, provideControls] = createContext<(group: ControlGroup) => boolean>();
