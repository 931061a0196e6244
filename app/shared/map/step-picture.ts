// What a chapter's step asks of the map. The window and the proofs both go by this.
import type { Chapter } from '../../contracts/lab/index.ts';
import { COMPONENT_NAMES, type ChapterSummary, type LayerName, type StepView } from '../../contracts/lab/view.ts';
import { kindOf } from '../diagram/parts.ts';
import { taughtComponents } from '../diagram/taught.ts';

/** Undefined: the step leaves the overlays as they are. */
export function overlaysOf({ view, overlays }: Pick<StepView, 'view' | 'overlays'>): readonly LayerName[] | undefined {
  if (overlays) return overlays;
  return view === 'architecture' || view === 'journey' ? [] : undefined;
}

/**
 * The kinds of component that a chapter is about now: those introduced so far, or all once another is named.
 * @param named the step's subject, and what is highlighted or selected
 */
export function componentsInQuestion(
  steps: readonly Pick<StepView, 'components' | 'state' | 'subject'>[],
  named: readonly string[],
): readonly string[] {
  const introduced = taughtComponents(steps);
  const kinds = named.map(kindOf);
  if (COMPONENT_NAMES.some((name) => kinds.includes(name) && !introduced?.has(name))) return COMPONENT_NAMES;
  if (introduced) return [...introduced];
  // A chapter without subjects may speak of any component.
  return steps.length > 0 && steps.every(({ subject }) => !subject) ? COMPONENT_NAMES : [];
}

export function opensWithComponents({ steps, switches }: Pick<Chapter, 'steps' | 'switches'>): boolean {
  if (switches) return true;
  const untouched = steps.map(({ components, subject }) => ({
    state: 'open' as const,
    ...(components && { components }),
    ...(subject && { subject }),
  }));
  return componentsInQuestion(untouched, steps[0]?.subject ?? []).length === COMPONENT_NAMES.length;
}

/** From then on, every chapter draws them. Progress decides, so this also holds after an import or an update. */
export const hasSeenComponents = (
  course: readonly Pick<ChapterSummary, 'opensWithComponents' | 'stepsDone'>[],
): boolean => course.some((chapter) => chapter.opensWithComponents && chapter.stepsDone > 0);
