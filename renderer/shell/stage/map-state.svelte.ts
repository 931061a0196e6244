import { isWaiting } from '../../../app/shared/diagram/waits.ts';
import { namedRecords, showsDetail } from '../../../app/shared/map/details.ts';
import type { MapState } from '../../../app/shared/map/input.ts';
import type { Picture } from '../../features/replay/picture.svelte.ts';
import { commands } from '../../state/commands.svelte.ts';
import { live } from '../../state/live.svelte.ts';
import { useSession } from '../../workspace/session.svelte.ts';
import type { DiagramContext } from './diagram-context.ts';

const REFRESH_MS = { timers: 500, heartbeats: 1_000, idleTimers: 2_000, traffic: 200, storage: 400, records: 3_000 };

interface FollowedMap {
  readonly state: MapState;
  /** Why an overlay has nothing to draw. */
  readonly problem: string | undefined;
}

/** Gathers what the map draws while the calling component is mounted. Only overlays that are on ask the host. */
export function followMap(context: () => DiagramContext, shown: () => Picture, isDrawn: () => boolean): FollowedMap {
  const { stage, standIns } = $derived.by(useSession());
  const { app, journeys, overlays, taught } = $derived.by(context);
  const { cluster, story, beat, revision, mode, isSlowed } = $derived.by(shown);
  const { bridge } = $derived(app);
  const scope = $derived({ namespace: stage.namespace, showSystem: stage.showSystem });
  const isRunning = $derived([app.cluster, cluster].every(({ state }) => state === 'running' || state === 'degraded'));
  const wantsTraffic = $derived(isDrawn() && overlays.includes('traffic') && mode === 'live' && !isSlowed);
  const wantsStorage = $derived(isDrawn() && overlays.includes('storage'));

  const timers = live(
    () => (isRunning ? bridge.request('timers:view') : undefined),
    (last) => {
      if (last && isWaiting(last)) return REFRESH_MS.timers;
      return showsDetail(stage, 'heartbeats') ? REFRESH_MS.heartbeats : REFRESH_MS.idleTimers;
    },
  );
  const traffic = live(() => {
    const preview = stage.request && { to: stage.request.url, from: stage.request.from };
    return wantsTraffic ? bridge.request('traffic:view', { preview }) : undefined;
  }, REFRESH_MS.traffic);
  const storage = live(
    () => (wantsStorage ? bridge.request('storage:view', { ...scope, revision }) : undefined),
    REFRESH_MS.storage,
  );

  const command = $derived(`${journeys.journey?.id} ${journeys.journey?.effect}`);
  const records = live(() => {
    // A command's first write shows at once.
    void command;
    return isDrawn() && isRunning
      ? bridge.request('records:view', { ...scope, revision, named: namedRecords(stage) })
      : undefined;
  }, REFRESH_MS.records);

  const state = $derived.by((): MapState => {
    const selected = stage.selectedObject;
    const view = { overlays, taught, scope, standIns };
    if (stage.scene) return { ...view, ...stage.scene, overlays: [...overlays, 'traffic'] };
    const upToNow = journeys.frames.filter((frame) => frame.revision <= (revision ?? Infinity));
    return {
      ...view,
      cluster,
      story,
      beat,
      happened: story ? story.frames.slice(0, story.index + 1) : journeys.isLatest || beat ? upToNow : [],
      subject: stage.subject,
      details: stage.details,
      heldBack: stage.heldBack,
      pinned: [...stage.focus, ...(selected ? [`${selected.kind}/${selected.name}`] : [])],
      timers: (mode === 'live' && !isSlowed) || revision === undefined ? timers.value : cluster.timers,
      traffic: wantsTraffic ? traffic.value : undefined,
      request: wantsTraffic ? stage.request?.route : undefined,
      storage: storage.value,
      records: records.value,
    };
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
      return traffic.error ?? storage.error;
    },
  };
}
