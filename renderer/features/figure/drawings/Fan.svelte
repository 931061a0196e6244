<script lang="ts">
  /** Lines from the middle of the box above to some of the equal columns below. */
  const { linked, tone }: { linked: readonly boolean[]; tone: string } = $props();
</script>

<svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true" data-tone={tone}>
  {#each linked as isLinked, index (index)}
    {const x = $derived(((index + 0.5) / linked.length) * 100)}
    {#if isLinked}<path d="M50 0C50 7 {x} 2 {x} 10" />{/if}
  {/each}
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    height: var(--fan, 32px);
    overflow: visible;
  }
  path {
    fill: none;
    stroke: var(--tone);
    stroke-width: 1.5;
    vector-effect: non-scaling-stroke;
  }
</style>
