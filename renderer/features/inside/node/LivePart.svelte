<script lang="ts">
  import { tick } from 'svelte';
  import type { NodeInside, NodePart } from '../../../../app/contracts/explain/inside-node.ts';
  import type { ClusterSnapshot } from '../../../../app/contracts/ipc/index.ts';
  import { namesByAddress, subjectPods } from '../../../../app/shared/inside-node/place.ts';
  import { nodeScene } from '../../../../app/shared/inside-node/scene.ts';
  import { bridge } from '../../../bridge/bridge.ts';
  import { viewOptions } from '../../../diagram/view-options.svelte.ts';
  import { live } from '../../../state/live.svelte.ts';
  import { notices } from '../../../state/notices.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Select from '../../../ui/Select.svelte';
  import { useSession } from '../../../workspace/session.svelte.ts';
  import NodeDrawing from './NodeDrawing.svelte';
  import NodeTable from './NodeTable.svelte';
  import { withReading } from '../../../../app/shared/inside-node/with-reading.ts';

  /** A real node is read by running commands on it. */
  const REFRESH_MS = { simulated: 400, real: 1_500 };

  interface Props {
    node: string;
    part: NodePart;
    details: readonly string[];
    cluster: ClusterSnapshot;
    onunfold: (details: readonly string[]) => void;
  }
  const { node, part, details, cluster, onunfold }: Props = $props();
  const { stage } = $derived.by(useSession());

  const answer = live(
    () => bridge.request('inside:node', { node, part, acceptHint: false }),
    () => (cluster.provider === 'sim' ? REFRESH_MS.simulated : REFRESH_MS.real),
  );
  let first: NodeInside | undefined;
  let room = $state<HTMLElement>();
  let height = $state(0);
  const scene = $derived.by(() => {
    if (typeof answer.value !== 'object') return undefined;
    first ??= answer.value;
    const focus = {
      details,
      subject: subjectPods(stage.step.subject, cluster),
      names: namesByAddress(cluster),
      height: viewOptions.asList ? Infinity : height,
    };
    const earlier = stage.step.nodesAtStart.find(({ facts }) => facts.node === node) ?? first;
    return withReading(nodeScene(answer.value, focus, earlier), node, cluster.architecture);
  });

  // The pressed button may be gone afterwards.
  async function unfold(next: readonly string[]): Promise<void> {
    onunfold(next);
    await tick();
    if (document.activeElement === document.body) room?.focus();
  }

  const takeHint = (): void =>
    void notices.attempt(() => bridge.request('inside:node', { node, part, acceptHint: true }));
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be reachable by keyboard) -->
<div class="room" role="group" aria-label="Drawing" tabindex="0" bind:this={room} bind:clientHeight={height}>
  {#if scene?.part === 'network' && scene.service && scene.services.length > 1}
    <div class={{ corner: !viewOptions.asList }}>
      <Select
        label="Shown Service"
        align="start"
        options={scene.services.map((value) => ({ value, label: value }))}
        value={scene.service}
        onchange={(service) => onunfold([service])}
      />
    </div>
  {/if}
  {#if scene && viewOptions.asList}<NodeTable {scene} />
  {:else if scene}<NodeDrawing {scene} onunfold={(next) => void unfold(next)} />
  {:else if answer.value === 'counts-as-hint'}
    <div class="notice">
      Here, looking inside a node counts as a hint.<Button onclick={takeHint}>Use a hint</Button>
    </div>
  {:else}<div class="notice">{answer.error ?? 'Loading…'}</div>{/if}
</div>
{#if scene}
  <div class="words">
    <p>{scene.sentence}</p>
    {#if scene.part === 'pods' && scene.isUnfolded}<button onclick={() => unfold([])}>Back to the overview</button>{/if}
  </div>
{/if}

<style>
  .room {
    /* A drawing with little in it spreads to this height. */
    --fill: min(300px, 100cqh - 84px);
    position: relative;
    grid-area: drawing;
    margin: 2px 0;
    padding: 0 10px;
    overflow: auto;
    outline-offset: -2px;
  }
  .corner {
    position: absolute;
    z-index: 1;
    display: flex;
    max-width: 126px;
  }
  .notice {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: 8px;
    height: 100%;
    color: var(--muted);
  }
  .words {
    display: flex;
    grid-area: words;
    align-items: center;
    gap: 12px;
    padding: 5px 12px;
    border-top: 1px solid var(--hairline);
    background: var(--raised);
    font-size: var(--size-2);
    line-height: 15px;
  }
  p {
    flex: 1;
    margin: 0;
  }
  button {
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font: inherit;
  }
  button:hover {
    text-decoration: underline;
  }
</style>
