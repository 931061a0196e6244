<script lang="ts">
  import type { OwnerColors } from '../../../app/shared/diagram/workloads.ts';
  import type { MapState } from '../../../app/shared/map/input.ts';
  import { sentencesOf } from '../../../app/shared/map/sentences.ts';
  import { stepWait } from '../../../app/shared/map/wait-sentence.ts';
  import RequestChart from '../../diagram/RequestChart.svelte';
  import { gateScene } from '../../features/replay/gates.ts';
  import GateStrip from '../../features/replay/GateStrip.svelte';
  import type { Picture } from '../../features/replay/picture.svelte.ts';
  import ReplayBar from '../../features/replay/ReplayBar.svelte';
  import WhyFailed from '../../features/traffic/WhyFailed.svelte';
  import { useControls } from '../../state/calm-start.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import type { DiagramContext } from './diagram-context.ts';

  /** One sentence and one strip under the picture. Its height never changes, so nothing above it moves. */
  interface Props {
    context: DiagramContext;
    picture: Picture;
    map: MapState;
    problem: string | undefined;
    colors: OwnerColors;
    width: number;
  }
  const { context, picture, map, problem, colors, width }: Props = $props();
  const shows = useControls();
  const { stage, chapter } = $derived.by(useSession());

  const ROOM_FOR_GATES = 880;
  const { app, journeys, pictures } = $derived(context);
  const { timers, traffic } = $derived(map);
  const isLive = $derived(picture.mode === 'live' && !picture.isSlowed);
  const sentences = $derived(sentencesOf(map));
  const { symptom } = $derived(sentences);
  const showsGates = $derived(shows('journey') && !symptom);
  const wait = $derived(isLive ? (sentences.wait ?? (timers && stepWait(chapter?.steps, timers.now))) : undefined);
  const gates = $derived(
    showsGates ? gateScene({ picture, journey: journeys.journey, commands: journeys.commands }) : undefined,
  );
  const isRefused = $derived(gates?.gates.some(({ state }) => state === 'stopped'));
  // Look inside draws all gates already, and the sentence needs the room.
  const showsAllGates = $derived(isLive && width >= ROOM_FOR_GATES && stage.opened !== 'kube-apiserver');
  const ofOverlay = $derived(problem ?? sentences.ofOverlay);
  const hasFailures = $derived(
    traffic?.request?.failure !== undefined || traffic?.visits.some(({ failure }) => failure) === true,
  );
  /** The learner's own request, and visitors who fail now, matter more than a countdown. */
  const isUrgent = $derived(
    (map.request ?? traffic?.request) !== undefined || (traffic?.state === 'on' && hasFailures),
  );
  /** A failure, or the end of the chain that the step is about, says more than an overlay's general remark. */
  const keepsConclusion = $derived.by(() => {
    const last = journeys.beats.at(-1);
    // An overlay with nothing to draw has to say why.
    const isChain = stage.step.replay === 'chain' && map.storage?.length !== 0;
    return !traffic && !problem && last !== undefined && (last.failed || isChain);
  });
  /** Beside a sentence about failing visitors, a refused command would read as their cause. */
  const showsChart = $derived(traffic?.chart && (!isRefused || (isLive && isUrgent)));
  const takeover = $derived(isLive && !isRefused ? sentences.takeover : undefined);
  const skipAhead = (until: number): Promise<unknown> =>
    notices.attempt(() => app.bridge.request('time:skip', { until }));
</script>

{#snippet chart()}
  {#if traffic?.chart}<div style:width="{Math.round(width * 0.3)}px">
      <RequestChart chart={traffic.chart} colorOf={(key) => colors.get(key)} />
    </div>{/if}
{/snippet}
{#snippet gateStrip()}
  {#if gates}<GateStrip scene={gates} showsAll={showsAllGates} />{/if}
{/snippet}

<ReplayBar
  {journeys}
  {picture}
  {wait}
  {symptom}
  fallback={sentences.ofMachines ?? ''}
  offersReads={stage.step.replay === 'request'}
  oncatchup={() => pictures.catchUp()}
  onskip={timers?.isInferred ? undefined : skipAhead}
  remark={takeover ??
    (isLive && (isUrgent || (!wait && !isRefused && !keepsConclusion)) ? (ofOverlay ?? gates?.sentence) : undefined)}
  strip={showsChart ? chart : gates && gateStrip}
>
  {#if traffic?.status.caveat}<span
      class="view-notice"
      role="note"
      title={traffic.status.caveat}
      aria-label={traffic.status.caveat}
    >
      stand-in
    </span>{/if}
  {#if traffic && !symptom}<WhyFailed bridge={app.bridge} {hasFailures} />{/if}
</ReplayBar>

<style>
  span {
    flex: none;
    padding: 0 6px;
    border-radius: var(--radius-s);
  }
</style>
