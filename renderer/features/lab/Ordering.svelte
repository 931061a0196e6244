<script lang="ts">
  import GripVertical from '@lucide/svelte/icons/grip-vertical';
  import { tick } from 'svelte';
  import Prose from '../../ui/Prose.svelte';
  import Html from './Html.svelte';

  interface Props {
    order: readonly string[];
    /** HTML: a caption for each position. Items then swap places, so that other matches stay. */
    labels?: readonly string[];
    /** Positions whose match was checked and is wrong. */
    wrong?: readonly number[];
    isLocked: boolean;
    onchange: (order: readonly string[]) => void;
  }
  let { order, labels, wrong = [], isLocked, onchange }: Props = $props();
  const id = $props.id();
  let list: HTMLElement;
  let dragged = $state<string>();
  let dropIndex = $state<number>();
  let announcement = $state('');

  async function move(item: string, to: number): Promise<void> {
    if (isLocked || to < 0 || to >= order.length || order[to] === item) return;
    const from = order.indexOf(item);
    onchange(labels ? order.with(from, order[to]!).with(to, item) : order.toSpliced(from, 1).toSpliced(to, 0, item));
    announcement = `Moved to position ${to + 1} of ${order.length}`;
    // An element loses the focus when it is moved.
    await tick();
    list.querySelectorAll('button')[to]?.focus();
  }

  function onKey(event: KeyboardEvent, item: string): void {
    const at = order.indexOf(item);
    const targets: Record<string, number> = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: order.length - 1 };
    const to = /^[1-9]$/.test(event.key) ? Number(event.key) - 1 : targets[event.key];
    if (to === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    void move(item, to);
  }

  function onDrag({ clientY }: PointerEvent): void {
    if (dragged === undefined) return;
    if (labels) {
      dropIndex = Math.max(
        0,
        [...list.children].findLastIndex((row) => row.getBoundingClientRect().top <= clientY),
      );
      return;
    }
    const others = [...list.children]
      .filter((_, index) => order[index] !== dragged)
      .map((row) => row.getBoundingClientRect());
    void move(dragged, others.filter(({ top, height }) => top + height / 2 < clientY).length);
  }

  function endDrag(): void {
    dragged = dropIndex = undefined;
  }

  function drop(): void {
    if (dragged !== undefined && dropIndex !== undefined) void move(dragged, dropIndex);
    endDrag();
  }
</script>

<svelte:window onpointermove={onDrag} onpointerup={drop} onpointercancel={endDrag} />

<p {id} hidden={isLocked}>Drag an item, or select it and press ↑, ↓ or its new number.</p>
<ol bind:this={list} aria-label="Order">
  {#each order as item, index (item)}
    <li>
      {#if labels}<div id="{id}-{index}" class="label"><Html inline html={labels[index] ?? ''} /></div>{/if}
      <button
        type="button"
        class={{
          dragged: item === dragged,
          wrong: wrong.includes(index),
          target: index === dropIndex && item !== dragged,
        }}
        aria-describedby={labels ? `${id}-${index} ${id}` : id}
        disabled={isLocked}
        onpointerdown={({ button }) => (dragged = button === 0 && !isLocked ? item : undefined)}
        onkeydown={(event) => onKey(event, item)}
      >
        <span class="number">{index + 1}</span>
        <span class="item">
          <Prose text={item} />{#if wrong.includes(index)}<strong>Wrong match</strong>{/if}
        </span>
        <GripVertical size={14} />
      </button>
    </li>
  {/each}
</ol>
<span class="visually-hidden" aria-live="assertive">{announcement}</span>

<style>
  ol {
    display: grid;
    gap: 4px;
    margin: 0 0 8px;
    padding: 0;
    list-style: none;
  }
  .label {
    margin: 2px 0;
  }
  button {
    display: grid;
    grid-template-columns: 16px 1fr auto;
    align-items: center;
    gap: 6px;
    width: 100%;
    padding: 6px 8px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-s);
    outline-offset: -1px;
    background: var(--paper);
    text-align: start;
    cursor: grab;
    touch-action: none;
  }
  button:disabled {
    cursor: default;
  }
  button:focus {
    border-color: var(--accent);
  }
  .dragged {
    background: var(--accent-tint);
    box-shadow: var(--shadow);
    cursor: grabbing;
  }
  .wrong {
    border-color: var(--bad);
  }
  strong {
    margin-left: 8px;
    color: var(--bad);
    font-weight: 500;
  }
  .target {
    outline: 2px dashed var(--accent);
  }
  .number,
  button > :global(svg) {
    color: var(--muted);
  }
  p {
    margin: 0 0 8px;
    color: var(--muted);
    font-size: var(--size-1);
  }
</style>
