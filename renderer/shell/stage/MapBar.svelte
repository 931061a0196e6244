<script lang="ts">
  import type { OwnerColors } from '../../../app/shared/diagram/workloads.ts';
  import type { MapState } from '../../../app/shared/map/input.ts';
  import { sentencesOf } from '../../../app/shared/map/sentences.ts';
  import { stepWait } from '../../../app/shared/map/wait-sentence.ts';
  import RequestChart from '../../diagram/RequestChart.svelte';
  import { toldBy } from '../../features/replay/captions.ts';
  import { gateScene } from '../../features/replay/gates.ts';
  import GateStrip from '../../features/replay/GateStrip.svelte';
  import { lineOf } from '../../features/replay/line.ts';
  import type { Picture } from '../../features/replay/picture.svelte.ts';
  import ReplayBar from '../../features/replay/ReplayBar.svelte';
  import WhyFailed from '../../features/traffic/WhyFailed.svelte';
  import { useControls } from '../../state/calm-start.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import type { MapLine } from '../../state/voice.svelte.ts';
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
  /** Of all three gates and the buttons beside them. */
  const GATES_WIDTH = 660;
  /** What a letter adds to the width of a sentence in three lines. */
  const WIDTH_PER_LETTER = 2.3;
  const WITHOUT_FRAMES = 'An earlier version of Orrery recorded this command. Journey lists its hops.';
  const { app, journeys, pictures } = $derived(context);
  const { timers, traffic } = $derived(map);
  const isLive = $derived(picture.mode === 'live' && !picture.isSlowed);
  const sentences = $derived(sentencesOf(map));
  const { symptom } = $derived(sentences);
  const { journey, commands, beforeNodeCommand } = $derived(journeys);
  const isRequestPast = $derived((commands[0]?.id ?? 0) <= Math.max(beforeNodeCommand, journeys.outdated ?? 0));
  const showsGates = $derived(shows('journey') && !symptom && !(isLive && isRequestPast));
  const wait = $derived(isLive ? (sentences.wait ?? (timers && stepWait(chapter?.steps, timers.now))) : undefined);
  const gates = $derived(showsGates ? gateScene({ picture, journey, commands }) : undefined);
  const isRefused = $derived(gates?.gates.some(({ state }) => state === 'stopped') ?? false);
  const isOffered = $derived(
    journeys.length > 0 &&
      !symptom &&
      (journey?.effect !== 'read' || stage.step.replay === 'request' || journeys.isOpen),
  );
  const line = $derived(
    lineOf({
      present: map,
      sentences: {
        ...sentences,
        wait,
        ...(problem && { overlay: { text: problem, weight: 'fault' } }),
        ...(journey && journeys.frames.length === 0 && { ofMachines: WITHOUT_FRAMES }),
      },
      problem: picture.problem ?? journeys.message,
      told: toldBy(picture),
      journey: isOffered && !journeys.isOutdated && !picture.isBehind ? journey : undefined,
      scope: map.scope,
      isSuperseded: (journey?.id ?? 0) <= beforeNodeCommand,
      showsHops: journeys.unit === 'hop',
      // An overlay with nothing to draw has to say why.
      isChain: stage.step.replay === 'chain' && map.storage?.length !== 0,
      gates: gates && { isRefused, sentence: gates.sentence },
    }),
  );
  const kind = $derived.by((): MapLine['kind'] => {
    if (picture.mode === 'replay') return 'replayed';
    if (picture.isSlowed) return 'paced';
    if (line.source === 'told' || picture.isBehind) return 'passing';
    if (line.source === 'hint') return 'hint';
    return line.source === 'command' ? 'outcome' : 'state';
  });
  $effect(() => {
    const { voice } = stage;
    const text = toldBy(picture)?.ghost ? `Not yet: ${line.text}` : line.text;
    voice.line = { kind, text, verdict: line.verdict };
    return () => (voice.line = undefined);
  });
  const hasRoomForGates = $derived(
    width >= Math.max(ROOM_FOR_GATES, GATES_WIDTH + line.text.length * WIDTH_PER_LETTER),
  );
  // Look inside draws all gates already.
  const showsAllGates = $derived(isLive && hasRoomForGates && stage.opened !== 'kube-apiserver');
  const hasFailures = $derived(
    traffic?.request?.failure !== undefined || traffic?.visits.some(({ failure }) => failure) === true,
  );
  /** Beside a sentence about failing visitors, a refused command would read as their cause. */
  const showsChart = $derived(traffic?.chart && (!isRefused || (isLive && sentences.overlay?.weight === 'urgent')));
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
  {line}
  {isOffered}
  oncatchup={() => pictures.catchUp()}
  onskip={timers?.isInferred ? undefined : skipAhead}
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
