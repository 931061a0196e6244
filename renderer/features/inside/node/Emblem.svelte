<script lang="ts" module>
  import ArrowLeftRight from '@lucide/svelte/icons/arrow-left-right';
  import Box from '@lucide/svelte/icons/box';
  import Cpu from '@lucide/svelte/icons/cpu';
  import Network from '@lucide/svelte/icons/network';
  import Server from '@lucide/svelte/icons/server';
  import Split from '@lucide/svelte/icons/split';
  import Terminal from '@lucide/svelte/icons/terminal';
  import Wrench from '@lucide/svelte/icons/wrench';

  /** The map's icons and hues, where it has them. */
  const LOOKS = {
    pod: [undefined, '--accent'],
    rule: [Split, '--part-proxy'],
    machine: [Server, '--muted'],
    kubelet: [Wrench, '--part-kubelet'],
    containerd: [Box, '--part-runtime'],
    'kube-proxy': [Split, '--part-proxy'],
    'control-plane': [ArrowLeftRight, '--part-apiserver'],
    'pod-network': [Network, '--part-proxy'],
    kernel: [Cpu, '--muted'],
    tools: [Terminal, '--muted'],
  } as const;
</script>

<script lang="ts">
  import { HEPTAGON } from '../../../diagram/shapes.ts';

  const { of, size, isSolid = true }: { of: keyof typeof LOOKS; size: number; isSolid?: boolean } = $props();
  const [Icon, hue] = $derived(LOOKS[of]);
  const iconSize = $derived(of === 'rule' ? 44 : 58);
</script>

<svg
  width={size}
  height={size}
  viewBox="0 0 100 100"
  class={{ hollow: !isSolid }}
  style:--own="var({hue})"
  aria-hidden="true"
>
  {#if of === 'pod'}<path class="body" d={HEPTAGON} />
  {:else if of === 'rule'}<path class="body" d="M50 0L100 50L50 100L0 50z" />
  {:else}<circle class="body" cx="50" cy="50" r="48" />{/if}
  {#if Icon}<Icon x={50 - iconSize / 2} y={50 - iconSize / 2} size={iconSize} strokeWidth={2.4} />{/if}
</svg>

<style>
  svg {
    position: relative;
    flex: none;
    overflow: visible;
    color: var(--raised);
  }
  .body {
    fill: var(--own);
  }
  .hollow {
    color: var(--muted);
  }
  .hollow .body {
    fill: var(--raised);
    stroke: var(--muted);
    stroke-width: 1.2;
    stroke-dasharray: 3 2;
    vector-effect: non-scaling-stroke;
  }
</style>
