<script lang="ts">
  import type { Observed, ShownLine } from '../../../app/contracts/practice/index.ts';

  const { lines, observed = [] }: { lines: readonly ShownLine[]; observed?: readonly Observed[] } = $props();
  /** How a played command ended stands with its line. */
  const readings = $derived(
    observed.filter(({ command }) => !lines.some((line) => 'command' in line && line.command === command)),
  );
  const waitText = (seconds: number): string => (seconds < 120 ? `${seconds} seconds` : `${seconds / 60} minutes`);
</script>

<ol aria-label="Commands">
  {#each [...lines, ...readings] as line, index (index)}
    <li>
      {#if 'waitSeconds' in line}<em>{waitText(line.waitSeconds)} pass.</em>
      {:else if line.command === undefined}{line.output}
      {:else}
        <kbd>$ {line.command}</kbd>
        {#if line.output?.startsWith('NAME ')}
          <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
          <samp class="table" role="group" aria-label="Output" tabindex="0">{line.output}</samp>
        {:else if line.output}<samp>{line.output}</samp>{/if}
      {/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    margin: 0 0 12px;
    padding: 4px 12px;
    border-radius: var(--radius-m);
    background: var(--panel);
    font-size: var(--size-2);
    list-style: none;
  }
  ol:not(:has(li)) {
    display: none;
  }
  li {
    margin: 6px 0;
  }
  kbd,
  samp {
    display: block;
    font: var(--size-1) / 1.55 var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  samp {
    color: var(--muted);
  }
  .table {
    overflow-x: auto;
    white-space: pre;
  }
</style>
