<script lang="ts">
  import Undo2 from '@lucide/svelte/icons/undo-2';
  import X from '@lucide/svelte/icons/x';
  import { getAbortSignal } from 'svelte';
  import type { LookView, PastView } from '../../../app/contracts/ipc/index.ts';
  import type { AppState } from '../../state/app.svelte.ts';
  import { unlessCancelled } from '../../state/cancellation.ts';
  import Button from '../../ui/Button.svelte';
  import type { PictureState } from '../replay/picture.svelte.ts';
  import { firstChoice, stopsIn, type Stop } from './moments.ts';
  import { clockOf, wordsOf } from './words.ts';

  let { app, pictures, onclose }: { app: AppState; pictures: PictureState; onclose: () => void } = $props();
  const SHOWN = 100;
  let past = $state.raw<PastView>();
  let look = $state.raw<LookView>();
  let stops = $state.raw<readonly Stop[]>([]);
  let chosen = $state(0);
  let width = $state(600);
  let busy = $state(false);
  let slider = $state<HTMLElement>();

  const changes = $derived(look ? look.differences.length + look.faults.length : 0);
  const first = $derived(past?.first.revision ?? 0);
  const last = $derived(past?.last.revision ?? 1);
  const stop = $derived(stops.findLast(({ revision }) => revision <= chosen));
  const isAtStop = $derived(stop?.revision === chosen);
  const title = $derived(isAtStop ? stop!.label : `revision ${chosen}`);
  /** Stops are evenly spaced: the revisions between two commands are mostly heartbeats. */
  const placeOf = (position: number): number => 6 + (position / Math.max(1, stops.length - 1)) * (width - 12);
  const place = $derived(placeOf(stops.indexOf(stop!) + (isAtStop ? 0 : 0.5)));

  async function load(): Promise<void> {
    const answers = Promise.all([app.bridge.request('past:view'), app.bridge.request('replay:moments')]);
    const [view, commands] = await unlessCancelled(getAbortSignal(), answers);
    past = view;
    stops = stopsIn(view, commands);
    chosen = firstChoice(view, stops).revision;
    slider?.focus();
  }
  $effect(() => () => (pictures.moment = undefined));
  $effect(() => void app.attempt(load));
  $effect(() => {
    const revision = chosen;
    if (revision === 0) return;
    const signal = getAbortSignal();
    // Whoever drags passes many moments.
    const timer = setTimeout(
      () =>
        void app.attempt(async () => {
          look = await unlessCancelled(signal, app.bridge.request('past:look', { revision }));
          pictures.moment = isAtStop ? stop : { revision };
        }),
      120,
    );
    return () => clearTimeout(timer);
  });

  const choose = (revision: number): void => void (chosen = Math.min(last, Math.max(first, Math.round(revision))));
  function point(event: PointerEvent): void {
    if (event.buttons !== 1) return;
    const share = (event.clientX - slider!.getBoundingClientRect().left - 6) / Math.max(1, width - 12);
    const position = Math.round(Math.min(1, Math.max(0, share)) * (stops.length - 1));
    choose(stops[position]?.revision ?? last);
  }
  /** Arrows go from command to command, with Shift from revision to revision. */
  function onkeydown(event: KeyboardEvent): void {
    const revisions = stops.map(({ revision }) => revision);
    const steps: Record<string, () => number> = {
      ArrowLeft: () => (event.shiftKey ? chosen - 1 : (revisions.findLast((one) => one < chosen) ?? first)),
      ArrowRight: () => (event.shiftKey ? chosen + 1 : (revisions.find((one) => one > chosen) ?? last)),
      PageDown: () => revisions.filter((one) => one < chosen).at(-5) ?? first,
      PageUp: () => revisions.filter((one) => one > chosen)[4] ?? last,
      Home: () => first,
      End: () => last,
    };
    const step = steps[event.key];
    if (!step) return;
    event.preventDefault();
    choose(step());
  }
  async function go(to: { readonly revision: number } | { readonly snapshot: string }): Promise<void> {
    busy = true;
    await app.goBack(to);
    busy = false;
    onclose();
  }
</script>

<svelte:window onkeydown={(event) => event.key === 'Escape' && !busy && onclose()} />

<div class="card" role="dialog" aria-label="Go back in time">
  <header>
    <strong {title}>{title}</strong>
    <span class="quiet">{look ? clockOf(look.at) : ''}</span>
    <Button kind="quiet" title="Close" disabled={busy} onclick={onclose}><X size={14} /></Button>
  </header>
  {#if look && changes > 0}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be reachable by keyboard) -->
    <ul aria-label="Changes" tabindex="0">
      {#each look.faults as { summary, change } (summary)}<li class={change.split(' ')[0]}>{summary}</li>{/each}
      {#each look.differences.slice(0, SHOWN) as difference (`${difference.kind} ${difference.namespace}/${difference.name}`)}<li
          class={difference.change.split(' ')[0]}
        >
          {wordsOf(difference)}
        </li>{/each}
    </ul>
  {:else if look}<p class="quiet">Going back to here changes none of your objects.</p>{/if}
  <footer>
    <Button kind="primary" disabled={busy || !look} onclick={() => go({ revision: chosen })}>
      {busy ? 'Going back…' : 'Go back to here'}
    </Button>
    {#if past?.undo}
      {const { id, revision } = $derived(past.undo)}
      <Button disabled={busy} title="Return to revision {revision}" onclick={() => go({ snapshot: id })}>
        <Undo2 size={14} /> Return to rev {revision}
      </Button>
    {/if}
    {#if changes > 1}<span class="quiet count">
        {look && look.differences.length > SHOWN ? `First ${SHOWN + look.faults.length} of ` : ''}{changes} changes
      </span>{/if}
  </footer>
</div>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="track"
  bind:this={slider}
  bind:clientWidth={width}
  role="slider"
  tabindex="0"
  aria-label="Moment to go back to"
  aria-valuemin={first}
  aria-valuemax={last}
  aria-valuenow={chosen}
  aria-valuetext={title}
  {onkeydown}
  onpointerdown={point}
  onpointermove={point}
>
  <svg {width} height="22" aria-hidden="true">
    <line x1="6" x2={width - 6} y1="11" y2="11" />
    <line class="gone" x1={place} x2={width - 6} y1="11" y2="11" />
    {#each stops as { revision, label }, position (revision)}<rect
        x={placeOf(position) - 1}
        y="5"
        width="2"
        height="12"
        rx="1"
      >
        <title>{label}</title>
      </rect>{/each}
    <circle cx={place} cy="11" r="5" />
  </svg>
</div>

<style>
  .card {
    position: absolute;
    right: 0;
    bottom: 100%;
    display: flex;
    flex-direction: column;
    height: calc(100cqh - 29px);
    overflow: auto;
    z-index: 5;
    width: var(--past-width);
    padding: 4px 4px 8px 12px;
    border-left: 1px solid var(--hairline);
    background: var(--raised);
    font-size: var(--size-2);
  }
  header,
  footer {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  header strong {
    flex: 1;
    min-width: 0;
    max-height: 3em;
    overflow: hidden;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  header strong::first-letter {
    text-transform: uppercase;
  }
  ul {
    min-height: 24px;
    margin: 4px 0 0;
    padding: 4px 0;
    overflow-y: auto;
    border-block: 1px solid var(--hairline);
    list-style: none;
  }
  li {
    padding: 2px 0 2px 16px;
    text-indent: -16px;
    overflow-wrap: anywhere;
  }
  li::before {
    display: inline-block;
    width: 16px;
    color: var(--muted);
    font-family: var(--mono);
    text-indent: 0;
    content: '~';
  }
  .goes::before {
    color: var(--bad);
    content: '−';
  }
  .comes::before {
    color: var(--good);
    content: '+';
  }
  p {
    margin: 8px 0 0;
  }
  footer {
    flex-wrap: wrap;
    margin-top: auto;
    padding-top: 8px;
  }
  .count {
    margin-left: auto;
  }
  .quiet {
    color: var(--muted);
  }
  .track {
    flex: 1;
    min-width: 60px;
    margin: 0 8px;
    border-radius: var(--radius-s);
    outline-offset: -1px;
    cursor: pointer;
    touch-action: none;
  }
  svg {
    display: block;
  }
  line {
    stroke: var(--accent);
    stroke-width: 2;
  }
  .gone {
    stroke: var(--edge);
    stroke-dasharray: 3 3;
  }
  rect {
    fill: var(--part-you);
  }
  circle {
    fill: var(--now);
  }
</style>
