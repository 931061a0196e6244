<script lang="ts">
  /** Lines between two rows of equal columns. */
  interface Props {
    above: number;
    below: number;
    wires: readonly { readonly from: number; readonly to: number; readonly isLive: boolean }[];
    color?: string;
  }
  const { above, below, wires, color = 'var(--hue)' }: Props = $props();
</script>

<svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true" style:color>
  {#each wires as { from, to, isLive }, index (index)}
    {const start = $derived(((from + 0.5) / above) * 100)}
    {const end = $derived(((to + 0.5) / below) * 100)}
    <path class={{ live: isLive }} d="M{start} 0C{start} 9 {end} 1 {end} 10" />
  {/each}
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    height: var(--space);
    fill: none;
  }
  path {
    stroke: var(--edge);
    stroke-width: 1.5;
    stroke-dasharray: 3 3;
    vector-effect: non-scaling-stroke;
  }
  .live {
    stroke: currentColor;
    stroke-dasharray: none;
  }
</style>
