import { untrack } from 'svelte';
import type { MapState } from '../../../app/shared/map/input.ts';
import { MAP_SOURCES, mapStateOf, type MapQuery, type MapSource } from '../../../app/shared/map/sources.ts';
import type { Picture } from '../../features/replay/picture.svelte.ts';
import { commands } from '../../state/commands.svelte.ts';
import { live, type Live } from '../../state/live.svelte.ts';
import { useSession } from '../../workspace/session.svelte.ts';
import type { DiagramContext } from './diagram-context.ts';

interface FollowedMap {
  readonly state: MapState;
  /** Why an overlay has nothing to draw. */
  readonly problem: string | undefined;
}

/** Gathers what the map draws while the calling component is mounted. Only overlays that are on ask the host. */
export function followMap(context: () => DiagramContext, shown: () => Picture, isDrawn: () => boolean): FollowedMap {
  const { stage, standIns, chapter, toneChanges } = $derived.by(useSession());
  const { app, journeys, overlays, taught } = $derived.by(context);
  const { cluster, story, beat, revision, isListed, mode, isSlowed } = $derived.by(shown);
  const { bridge } = $derived(app);
  const enlarges = $derived(chapter?.enlarges);
  const switches = $derived(app.hasSwitches);
  const scope = $derived({ namespace: stage.namespace, showSystem: stage.showSystem });
  const isRunning = $derived([app.cluster, cluster].every(({ state }) => state === 'running' || state === 'degraded'));
  const isCalm = $derived(app.cluster.isCalm ?? false);
  const isLive = $derived(mode === 'live' && !isSlowed);
  const query: MapQuery = $derived({
    overlays,
    scope,
    subject: stage.step.subject,
    details: stage.details,
    isDrawn: isDrawn(),
    isBand: stage.room.isFolded,
    isRunning,
    isCalm,
    isLive,
    revision,
    isListed,
    preview: stage.request && { to: stage.request.url, from: stage.request.from },
  });
  const command = $derived(`${journeys.journey?.id} ${journeys.journey?.effect}`);

  function follow(source: MapSource): Live<unknown> {
    // As text, so that only another request starts it again.
    const asked = $derived(
      JSON.stringify([
        source.request(query),
        isCalm,
        source.followsCommands && command,
        source.followsTones && toneChanges,
      ]),
    );
    return live<unknown>(
      () => {
        void asked;
        const request = untrack(() => source.request(query));
        return request && bridge.request(request.channel, request.payload);
      },
      (last) => source.refreshMs(query, last),
    );
  }
  const answers = MAP_SOURCES.map(follow);

  const state = $derived.by((): MapState => {
    if (stage.playback.scene)
      return { taught, enlarges, scope, standIns, ...stage.playback.scene, overlays: [...overlays, 'traffic'] };
    const selected = stage.inspector.selectedObject;
    const upToNow = journeys.frames.filter((frame) => frame.revision <= (revision ?? Infinity));
    const known = {
      cluster,
      taught,
      enlarges,
      switches,
      isPlain: stage.isPlain,
      standIns,
      story,
      beat,
      call: isLive ? journeys.call : undefined,
      happened: story ? story.frames.slice(0, story.index + 1) : journeys.isLatest || beat ? upToNow : [],
      heldBack: stage.room.search
        ? stage.step.heldBack
        : stage.step.heldBack.filter((one) => one !== 'map' && one !== 'band'),
      pinned: [...stage.focus, ...(selected ? [`${selected.kind}/${selected.name}`] : [])],
      request: stage.request?.route,
      podNotes: isLive ? stage.podNotes : undefined,
    };
    const latest = answers.map(({ value }) => value);
    const state = mapStateOf(query, known, latest);
    return stage.step.asksForCause ? { ...state, marks: undefined, flags: undefined } : state;
  });
  if (import.meta.env.DEV) {
    const run = (): Promise<void> => bridge.request('clipboard:write', { text: JSON.stringify(state) });
    $effect(() =>
      commands.register({ id: 'dev.copy-scene', title: 'Copy this scene for the gallery', group: 'View', run }),
    );
  }
  return {
    get state() {
      return state;
    },
    get problem() {
      return answers.find(({ error }, index) => MAP_SOURCES[index]!.isEssential && error)?.error;
    },
  };
}
