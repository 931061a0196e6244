// Compares what a saved cluster was set up with and what its chapter sets up today.
import type { OutdatedReason } from '../../contracts/lab/index.ts';
import type { ChapterNote, Scene } from '../../grading/scene.ts';
import { stepIds } from '../drills.ts';
import type { LoadedChapter } from '../loader/loader.ts';
import { setupDigests, WHOLE_CHAPTER, type Digests } from '../progress/edition.ts';
import type { ChapterProgress } from '../progress/progress.ts';
import { releasedEditions } from '../progress/released-course.ts';

/** A note without digests lists the steps of the release that wrote it. Only the very first listed none. */
function releasedSetups({ chapter, states }: ChapterNote, provider: string): Digests | undefined {
  const editions = releasedEditions(chapter, provider);
  if (!states) return editions[0]?.setups;
  return editions.findLast(({ steps }) => steps.join() === Object.keys(states).join())?.setups;
}

/** The keys of the digests whose actions are in the cluster. An incident's fault is injected under the id of its step. */
function partsInEffect({ prepared, injected }: ChapterNote, drawn: ChapterProgress['drawn']): string[] {
  const incidents = new Map<string, string>(
    Object.entries(drawn).flatMap(([drill, ids]) => ids.map((id, index) => [`${drill}-${index + 1}`, id] as const)),
  );
  return [
    WHOLE_CHAPTER,
    ...prepared.map((id) => `step/${id}`),
    ...injected.map((id) => `fault/${incidents.get(id) ?? id}`),
  ];
}

/** The learner's last step and their next are both gone, so nothing may be left to undo what they did. */
function stoppedInRemovedSteps({ states = {} }: ChapterNote, { chapter }: LoadedChapter): boolean {
  const known = stepIds(chapter);
  const ids = Object.keys(states);
  const lastDone = ids.findLastIndex((id) => states[id] === 'done');
  const next = ids.slice(lastDone + 1).find((id) => states[id] === 'open');
  return [ids[lastDone], next].every((id) => id !== undefined && !known.includes(id));
}

/** Closed incidents leave nothing that later steps need, so their ticks hold on any cluster. */
function forgetRedrawn(scene: Scene, { redrawn = [], steps }: ChapterProgress): void {
  const { note } = scene;
  scene.forget(redrawn);
  note.injected = note.injected.filter((id) => !redrawn.includes(id));
  for (const id of redrawn) delete note.footprints[id];
  for (const id of redrawn) if (note.states) note.states[id] = steps[id]?.state ?? 'open';
}

/** Notes why the cluster no longer fits its chapter. The reason stays until the learner has chosen what to do. */
export function noteIfOutdated(scene: Scene, loaded: LoadedChapter, progress: ChapterProgress, provider: string): void {
  const { note } = scene;
  const today = setupDigests(loaded);
  const then = note.setups ?? releasedSetups(note, provider) ?? today;
  const hasChanged = (part: string): boolean =>
    // What a removed step prepared does no harm, but nothing reverts a removed fault.
    part in then && then[part] !== today[part] && (part in today || part.startsWith('fault/'));
  const reason = (): OutdatedReason | undefined => {
    if (note.injected.some((id) => progress.redrawn?.includes(id))) return 'incident';
    if (stoppedInRemovedSteps(note, loaded)) return 'steps';
    return partsInEffect(note, progress.drawn).some(hasChanged) ? 'setup' : undefined;
  };
  note.outdated = reason() ?? note.outdated;
  note.setups = today;
  forgetRedrawn(scene, progress);
}
