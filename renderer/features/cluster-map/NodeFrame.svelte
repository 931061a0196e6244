<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronUp from '@lucide/svelte/icons/chevron-up';
  import { stage } from '../../state/stage.svelte.ts';
  import { isInFocus } from '../views/focus.ts';
  import { bottom, boxStyle } from '../views/geometry.ts';
  import HealthIcon from '../views/HealthIcon.svelte';
  import { textMeasurer } from '../views/measure-text.ts';
  import type { DrawnPod } from '../views/workloads.ts';
  import type { NodeBox } from './layout-nodes.ts';

  interface Props {
    box: NodeBox;
    isOff: boolean;
    systemPods: readonly DrawnPod[];
    /** Say what the empty space is for. */
    showHint: boolean;
  }
  let { box, isOff, systemPods, showHint }: Props = $props();

  const HEADER_CHROME = 26;
  const CHIP_CHROME = 21;
  const { node, header, chip } = $derived(box);
  const id = $derived(`node/${node.name}`);
  const isDown = $derived(isOff || (!node.ready && !node.isUnlisted));
  const isCordoned = $derived(node.status.includes('SchedulingDisabled'));
  const failing = $derived(isOff ? 0 : systemPods.filter(({ health }) => health === 'failed').length);
  const label = $derived(`Node ${node.name}, ${node.status}${isOff ? ', powered off' : ''}`);
  const percent = (share: number): string => `${Math.round(share * 100)}%`;

  /** Longest first. */
  function captions(): string[] {
    if (node.isUnlisted) return isOff ? ['Powered off', 'Off'] : [node.status];
    if (isOff) return [`Powered off, reported ${node.status}`, 'Powered off', 'Off'];
    if (!node.ready) return [node.status, 'NotReady'];
    if (isCordoned) return [node.status, 'Cordoned'];
    if (showHint) return ['Node'];
    return [`Node · requested: CPU ${percent(node.cpuRequested)}, memory ${percent(node.memoryRequested)}`, 'Node'];
  }
  const caption = $derived.by(() => {
    const measure = textMeasurer();
    const room = header.width - HEADER_CHROME - measure(node.name, 'title');
    return chip && captions().find((text) => measure(text, 'caption') <= room);
  });

  const chipLabel = $derived(
    `${systemPods.length} system ${systemPods.length === 1 ? 'Pod' : 'Pods'}${failing > 0 ? `, ${failing} failing` : ''}`,
  );
  const chipText = $derived.by(() => {
    const measure = textMeasurer();
    const room = (chip?.width ?? 0) - CHIP_CHROME;
    const texts = [chipLabel, failing > 0 ? `${failing} failing` : `${systemPods.length} system`];
    return texts.find((text) => measure(text, 'caption') <= room) ?? `+${systemPods.length}`;
  });

  const podsHeight = $derived((chip && chip.y > box.podsTop ? chip.y : bottom(box)) - box.podsTop);
  const hint = $derived.by(() => {
    if (!chip || !showHint || isDown || podsHeight < chip.height) return undefined;
    if (node.isUnlisted) return 'Pods unknown';
    return node.role === 'worker' && !isCordoned ? 'Your Pods will run here' : undefined;
  });
</script>

<div
  class="frame"
  class:selected={stage.selectedId === id}
  class:down={isDown}
  class:tile={!chip}
  style={boxStyle(box)}
></div>
<button
  class="view-item node"
  class:highlighted={isInFocus(stage.focus, { kind: 'Node', name: node.name })}
  style={boxStyle(header)}
  tabindex="-1"
  title={label}
  aria-label={label}
  aria-pressed={stage.selectedId === id}
  onclick={() => stage.select(stage.selectedId === id ? undefined : id)}
>
  {#if isDown || isCordoned}<HealthIcon health={isDown ? 'failed' : 'waiting'} />{/if}
  <span class={chip ? 'view-title' : 'view-caption'}>{node.name}</span>
  {#if caption}<span class="view-caption status" class:bad={isDown}>{caption}</span>{/if}
</button>
{#if hint}
  <div class="hint view-caption" style={boxStyle({ ...box, y: box.podsTop, height: podsHeight })}>
    {hint}
  </div>
{/if}
{#if chip && systemPods.length > 0}
  <button
    class="view-item system"
    style={boxStyle(chip)}
    tabindex="-1"
    title={chipLabel}
    aria-label={chipLabel}
    aria-expanded={stage.showSystem}
    onclick={() => (stage.showSystem = !stage.showSystem)}
  >
    <span class="view-caption" class:bad={failing > 0}>
      {chipText}
    </span>
    {#if stage.showSystem}<ChevronUp size={11} />{:else}<ChevronDown size={11} />{/if}
  </button>
{/if}

<style>
  .frame {
    position: absolute;
    z-index: -1;
    border: 1px solid var(--hairline);
    border-radius: 10px;
    background: var(--panel);
  }
  .hint {
    position: absolute;
    display: grid;
    place-items: center;
    padding: 0 8px;
    text-align: center;
    white-space: normal;
  }
  .tile {
    border-radius: var(--radius-s);
  }
  .down {
    border: 1px dashed var(--bad);
    background: color-mix(in srgb, var(--bad-tint) 35%, var(--paper));
  }
  button {
    align-items: center;
    gap: 4px;
    padding: 0 3px;
  }
  button:hover {
    background: var(--hover);
  }
  .selected {
    box-shadow: 0 0 0 2px var(--ink);
  }
  .node[aria-pressed='true'] {
    box-shadow: none;
  }
  .status {
    margin-left: auto;
  }
  .system {
    color: var(--muted);
  }
  .bad {
    color: var(--bad);
  }
</style>
