<script lang="ts">
  import type { TextDrawing } from '../../../app/contracts/lab/figure.ts';

  /** A figure's last line, which opens its texts uncut. */
  interface Props {
    texts: readonly TextDrawing[];
    origin: string;
    oncopy: (text: string) => Promise<unknown>;
  }
  const { texts, origin, oncopy }: Props = $props();
  let isOpen = $state(false);
  let copied = $state<string>();

  async function copy(text: string): Promise<void> {
    await oncopy(text);
    copied = text;
  }
</script>

<div class="line">
  {#if texts.length > 0}
    <button type="button" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
      {isOpen ? 'Hide' : 'Show'} the whole text
    </button>
  {/if}
  <span class="origin">{origin}</span>
</div>
{#each isOpen ? texts : [] as { label, command, whole }, index (index)}
  {const name = $derived(command ?? label)}
  <div class="line">
    <code>{name}</code>
    <button type="button" onclick={() => copy(whole)}>
      {copied === whole ? 'Copied' : 'Copy'}<span class="visually-hidden"> {name}</span>
    </button>
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <pre role="group" aria-label={name} tabindex="0">{whole}</pre>
{/each}

<style>
  .line {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    min-height: 24px;
    color: var(--muted);
    font-size: var(--size-1);
  }
  code {
    font-size: inherit;
  }
  .origin {
    margin-left: auto;
  }
  button {
    flex: none;
    min-height: 24px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-size: var(--size-2);
    cursor: pointer;
  }
  button:hover {
    text-decoration: underline;
  }
  pre {
    max-height: 320px;
    margin: 0 0 6px;
    padding: 8px;
    overflow: auto;
    border-radius: var(--radius-m);
    background: var(--panel);
    font: var(--size-1) / 1.5 var(--mono);
    font-variant-ligatures: none;
  }
</style>
