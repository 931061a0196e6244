<script lang="ts">
  import type { DrawingSpecs } from '../../../../app/contracts/lab/drawing.ts';
  import Words from '../Words.svelte';

  const { drawing }: { drawing: DrawingSpecs['path'] } = $props();
  const end = $derived(drawing.stops.findIndex(({ fails }) => fails !== ''));
</script>

<ol>
  {#each drawing.stops as { label, detail, via, tone, fails }, index (index)}
    {const isMissed = $derived(end >= 0 && index > end)}
    <li class={{ missed: isMissed }}>
      {#if index > 0}<div class="via"><Words text={via} /></div>{/if}
      <div class="box" data-tone={index === end ? 'bad' : isMissed ? 'quiet' : tone}>
        <span class="name"><Words text={label} /></span>
        <span>
          {#each detail as line, place (place)}<span class="detail">{line}</span>{/each}
        </span>
        {#if index === end}<span class="fails"><span aria-hidden="true">✕</span> <Words text={fails} /></span>{/if}
        {#if isMissed}<span class="visually-hidden">Not reached</span>{/if}
      </div>
    </li>
  {/each}
</ol>

<style>
  .box {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 12px;
  }
  .box:not([data-tone='quiet']) .name {
    color: var(--tone);
  }
  .via {
    position: relative;
    min-height: 18px;
    margin-left: 20px;
    padding: 3px 0 4px 12px;
    border-left: 1.5px solid var(--muted);
    color: var(--muted);
  }
  .via::after {
    content: '';
    position: absolute;
    bottom: 1px;
    left: -4.25px;
    width: 7px;
    height: 7px;
    border: solid var(--muted);
    border-width: 0 1.5px 1.5px 0;
    rotate: 45deg;
  }
  .fails {
    flex-basis: 100%;
    color: var(--tone);
    font-weight: 560;
  }
  .missed .via {
    border-left-style: dashed;
  }
  .missed .box {
    border-style: dashed;
    background: none;
    color: var(--muted);
  }
</style>
