<script lang="ts">
  import Activity from '@lucide/svelte/icons/activity';
  import Box from '@lucide/svelte/icons/box';
  import Cylinder from '@lucide/svelte/icons/cylinder';
  import Power from '@lucide/svelte/icons/power';
  import Signpost from '@lucide/svelte/icons/signpost';
  import Split from '@lucide/svelte/icons/split';
  import Users from '@lucide/svelte/icons/users';
  import { boxStyle } from '../../../app/shared/diagram/geometry.ts';
  import type { Glyph } from '../../../app/shared/map/item.ts';
  import HealthIcon from '../../diagram/HealthIcon.svelte';

  const { glyph, color }: { glyph: Glyph; color: number | undefined } = $props();

  const ICONS: Partial<Record<Glyph['kind'], typeof Box>> = {
    container: Box,
    disk: Cylinder,
    people: Users,
    rules: Signpost,
    fork: Split,
    power: Power,
    pulse: Activity,
  };
  const { kind, state } = $derived(glyph);
  const Icon = $derived(ICONS[kind]);
  const isMark = $derived(kind === 'health' || (kind === 'container' && (state === 'failed' || state === 'done')));
</script>

<i class="{kind} {state}" style={boxStyle(glyph)} data-owner={color}>
  {#if isMark && state && state !== 'missing'}<HealthIcon health={state} />
  {:else if Icon}<Icon size={glyph.width} strokeWidth={glyph.width > 20 ? 1.4 : 1.8} />{/if}
</i>

<style>
  i {
    position: absolute;
    display: grid;
    place-items: center;
    color: var(--hue, var(--muted));
  }
  .container {
    color: var(--owner);
  }
  .container.waiting {
    stroke-dasharray: 3 3;
  }
  .container.terminating {
    color: var(--muted);
  }
  .disk :global(svg) {
    fill: color-mix(in srgb, var(--hue) 16%, var(--raised));
  }
  .pulse {
    border-radius: 50%;
    background: var(--paper);
    color: var(--good);
  }
  .power.failed {
    color: var(--bad);
  }
  .share {
    min-width: 2px;
    border-right: 1px solid var(--owner);
    background: color-mix(in srgb, var(--owner) 28%, var(--raised));
  }
  .level {
    border-radius: 2px;
    background: var(--muted);
  }
  .slot {
    border: 1.5px solid var(--owner);
    border-radius: 4px;
  }
  .slot.ready {
    background: var(--owner);
  }
  .slot.waiting {
    background: color-mix(in srgb, var(--owner) 18%, var(--raised));
  }
  .slot.done {
    border-color: var(--muted);
    background: var(--edge);
  }
  .slot.failed {
    border-color: var(--bad);
    border-radius: 7px;
    background: var(--bad-tint);
  }
  .slot.missing {
    border-style: dashed;
  }
</style>
