<script lang="ts">
  import type { DrawingSpecs, Tone } from '../../../../app/contracts/lab/drawing.ts';
  import Words from '../Words.svelte';
  import Fan from './Fan.svelte';
  import Shape from './Shape.svelte';
  import { lookUp } from './tones.ts';

  const { drawing }: { drawing: DrawingSpecs['match'] } = $props();
  const MARK_OF: Partial<Record<Tone, 'waiting' | 'failed'>> = { warn: 'waiting', bad: 'failed' };
</script>

<div class="box source" data-tone="quiet">
  <span class="name"><Words text={drawing.label} /></span>
  {#each drawing.detail as line, index (index)}<span class="detail">{line}</span>{/each}
</div>
<Fan linked={drawing.items.map(({ matches }) => matches)} tone="accent" />
<ul>
  {#each drawing.items as { shape, label, detail, matches, state }, index (index)}
    {const tone = $derived(lookUp(drawing.tones, state) ?? (matches ? 'accent' : 'quiet'))}
    <li data-tone={tone}>
      <Shape {shape} size={40} mark={MARK_OF[tone] ?? (matches ? 'ready' : undefined)} />
      <span class="visually-hidden">{matches ? 'Matches' : 'Does not match'}:</span>
      {#if label}<span class="name"><Words text={label} /></span>{/if}
      {#each detail as line, place (place)}<span class="detail">{line}</span>{/each}
      {#if state}<span class="state">{state}</span>{/if}
    </li>
  {/each}
</ul>

<style>
  .source {
    width: fit-content;
    min-width: 120px;
    margin: 0 auto;
    text-align: center;
  }
  ul {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
  }
  li {
    display: flex;
    flex-direction: column;
    align-items: center;
    text-align: center;
  }
  li > :global(svg) {
    margin-bottom: 4px;
  }
  :is(li, .source) > .detail {
    color: var(--muted);
    letter-spacing: calc(var(--code-spacing) - 0.03em);
  }
  .state {
    color: var(--tone);
    font-size: var(--size-1);
    font-weight: 600;
  }
</style>
