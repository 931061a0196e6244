<script lang="ts">
  import Undo2 from '@lucide/svelte/icons/undo-2';
  import X from '@lucide/svelte/icons/x';
  import type { LookView, PastView } from '../../../app/contracts/ipc/index.ts';
  import type { AppState } from '../../state/app.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { clockOf, deedOf, wordsOf } from './words.ts';

  let { app, onclose }: { app: AppState; onclose: () => void } = $props();
  const SHOWN = 100;
  let past = $state.raw<PastView>();
  let look = $state.raw<LookView>();
  let chosen = $state(0);
  let width = $state(600);
  let busy = $state(false);
  let slider = $state<HTMLElement>();

  const changes = $derived(look?.differences.length ?? 0);
  const first = $derived(past?.first.revision ?? 0);
  const last = $derived(past?.last.revision ?? 1);
  const place = (revision: number): number => 6 + ((revision - first) / Math.max(1, last - first)) * (width - 12);
  /** What was done last before the chosen moment. */
  const deed = $derived(past?.marks.findLast(({ revision }) => revision <= chosen));
  const spoken = $derived(
    `${look?.revision === chosen ? `${clockOf(look.at)}, ` : ''}revision ${chosen}${deed ? `, after you ${deedOf(deed.what)}` : ''}`,
  );

  async function load(): Promise<void> {
    past = await app.bridge.request('past:view');
    // Most come to undo what they did last.
    const before = past.marks.at(-1);
    chosen = before ? Math.max(past.first.revision, before.revision - 1) : past.last.revision;
    slider?.focus();
  }
  $effect(() => void app.attempt(load));
  $effect(() => {
    const revision = chosen;
    if (revision === 0) return;
    // Whoever drags passes many moments.
    const timer = setTimeout(
      () =>
        void app.attempt(async () => {
          const seen = await app.bridge.request('past:look', { revision });
          if (revision === chosen) look = seen;
        }),
      120,
    );
    return () => clearTimeout(timer);
  });

  const choose = (revision: number): void => void (chosen = Math.min(last, Math.max(first, Math.round(revision))));
  function point(event: PointerEvent): void {
    if (event.buttons !== 1) return;
    const box = slider!.getBoundingClientRect();
    const near = first + ((event.clientX - box.left - 6) / Math.max(1, width - 12)) * (last - first);
    // Just before what was done there, when the pointer is on its mark.
    const mark = past?.marks.find(({ revision }) => Math.abs(place(revision) - (event.clientX - box.left)) < 4);
    choose(mark ? mark.revision - 1 : near);
  }
  /** Arrows go from deed to deed, with Shift from revision to revision. */
  function onkeydown(event: KeyboardEvent): void {
    const stops = [first, ...(past?.marks ?? []).map(({ revision }) => revision - 1), last];
    const steps: Record<string, () => number> = {
      ArrowLeft: () => (event.shiftKey ? chosen - 1 : (stops.findLast((stop) => stop < chosen) ?? first)),
      ArrowRight: () => (event.shiftKey ? chosen + 1 : (stops.find((stop) => stop > chosen) ?? last)),
      PageDown: () => chosen - (last - first) / 10,
      PageUp: () => chosen + (last - first) / 10,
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
    <strong>{look ? clockOf(look.at) : '--:--:--'}</strong>
    <span class="quiet">rev {chosen}{deed ? ` · after you ${deedOf(deed.what)}` : ''}</span>
    <Button kind="quiet" title="Close" disabled={busy} onclick={onclose}><X size={14} /></Button>
  </header>
  {#if look && look.differences.length > 0}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be reachable by keyboard) -->
    <ul aria-label="Changes" tabindex="0">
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
      {@const { id, revision } = past.undo}
      <Button disabled={busy} title="Return to revision {revision}" onclick={() => go({ snapshot: id })}>
        <Undo2 size={14} /> Return to rev {revision}
      </Button>
    {/if}
    {#if changes > 1}<span class="quiet count">
        {changes > SHOWN ? `First ${SHOWN} of ` : ''}{changes} changes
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
  aria-valuetext={spoken}
  {onkeydown}
  onpointerdown={point}
  onpointermove={point}
>
  <svg {width} height="22" aria-hidden="true">
    <line x1="6" x2={width - 6} y1="11" y2="11" />
    <line class="gone" x1={place(chosen)} x2={width - 6} y1="11" y2="11" />
    {#each past?.marks ?? [] as { revision, what } (revision)}<rect
        x={place(revision) - 1}
        y="5"
        width="2"
        height="12"
        rx="1"
      >
        <title>{deedOf(what)}</title>
      </rect>{/each}
    <circle cx={place(chosen)} cy="11" r="5" />
  </svg>
</div>

<style>
  .card {
    position: absolute;
    right: 12px;
    bottom: calc(100% + 6px);
    display: flex;
    flex-direction: column;
    max-height: min(300px, 100cqh - 66px);
    overflow: auto;
    z-index: 5;
    width: min(420px, calc(100% - 24px));
    padding: 8px 12px 12px 16px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--raised);
    box-shadow: 0 8px 24px rgb(0 0 0 / 0.14);
    font-size: var(--size-2);
  }
  header,
  footer {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  header strong {
    font: 600 var(--size-3) var(--mono);
  }
  header span {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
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
    margin-top: 8px;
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
