<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { RoundView } from '../../../app/contracts/practice/index.ts';
  import RoundBar from './RoundBar.svelte';

  /** The pane of one rep or situation. */
  interface Props {
    label: string;
    round: RoundView;
    number: number;
    sort: string;
    title: string;
    intro?: string | undefined;
    scroller?: HTMLElement | undefined;
    children: Snippet;
    footer: Snippet;
  }
  let { label, round, number, sort, title, intro, scroller = $bindable(), children, footer }: Props = $props();
</script>

<article aria-label={label} data-rep={number}>
  {#if round.size > 1}<RoundBar {round} {number} />{/if}
  <div class="scroller" bind:this={scroller}>
    {#if intro}<p class="intro">{intro}</p>{/if}
    <p class="sort">{sort}</p>
    <h1>{title}</h1>
    {@render children()}
  </div>
  <footer>{@render footer()}</footer>
</article>

<style>
  article {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .scroller {
    position: relative;
    flex: 1;
    min-height: 0;
    padding: 20px calc(var(--gutter) - 8px) 20px var(--gutter);
    overflow: hidden auto;
    scrollbar-gutter: stable;
    counter-reset: option;
  }
  /* `lab answer` takes these numbers. */
  .scroller :global(.question li > button::after) {
    content: counter(option);
    counter-increment: option;
    margin-left: auto;
    color: var(--muted);
    font-size: var(--size-2);
  }
  .sort {
    margin: 0;
    color: var(--accent);
    font-size: var(--size-2);
    font-weight: 600;
  }
  h1 {
    margin: 4px 0 14px;
    font-size: var(--size-5);
    font-weight: 680;
    letter-spacing: -0.015em;
    line-height: 1.2;
    overflow-wrap: break-word;
    text-wrap: balance;
  }
  .intro {
    margin: 0 0 16px;
    color: var(--muted);
    font-size: var(--size-2);
    line-height: 1.7;
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    padding: 10px var(--gutter);
    border-top: 1px solid var(--hairline);
  }
</style>
