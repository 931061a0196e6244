<script lang="ts">
  import Menu from '@lucide/svelte/icons/menu';
  import type { Snippet } from 'svelte';
  import { on } from 'svelte/events';
  import './page.css';

  /** A bar, the contents and a page. Whatever is around it scrolls. */
  interface Props {
    bar: Snippet;
    contents: Snippet;
    children: Snippet;
    /** It is the whole document, and so has its landmarks. */
    isDocument?: boolean;
    page?: HTMLElement | undefined;
  }
  let { bar, contents, children, isDocument = false, page = $bindable() }: Props = $props();

  const closeAfterChoice = (nav: HTMLElement): (() => void) =>
    on(nav, 'click', ({ target }) => (target as Element).closest('a') && nav.togglePopover(false));
</script>

<div class="book">
  <div class="bar screen-only" role={isDocument ? 'banner' : undefined}>
    <button type="button" class="ui-trigger" aria-label="Contents" popovertarget="book-contents">
      <Menu size={18} />
    </button>
    {@render bar()}
  </div>
  <div class="columns">
    <!-- As a popover, it opens on a phone without any script. -->
    <nav id="book-contents" class="screen-only" aria-label="Contents" popover {@attach closeAfterChoice}>
      {@render contents()}
    </nav>
    <svelte:element
      this={isDocument ? 'main' : 'div'}
      id="book-page"
      class="book-page reading"
      tabindex="-1"
      bind:this={page}
    >
      {@render children()}
    </svelte:element>
  </div>
</div>

<style>
  .book {
    --bar-height: 48px;
    --size-1: 12px;
    --size-2: 14px;
  }
  .bar {
    position: sticky;
    z-index: 4;
    top: 0;
    display: flex;
    align-items: center;
    gap: clamp(2px, 0.7vw, 10px);
    height: var(--bar-height);
    padding: 0 clamp(8px, 1.2vw, 16px);
    border-bottom: 1px solid var(--hairline);
    background: var(--paper);
  }
  button {
    flex: none;
  }
  @media (pointer: coarse), (width < 480px) {
    .bar :global(.ui-trigger) {
      justify-content: center;
      min-width: 44px;
      min-height: 44px;
    }
  }
  nav {
    inset: 0 auto 0 0;
    width: min(300px, 85vw);
    height: 100%;
    margin: 0;
    padding: 16px 12px 32px;
    border: 0;
    border-right: 1px solid var(--hairline);
    background: var(--panel);
    color: inherit;
    overscroll-behavior: contain;
  }
  nav::backdrop {
    background: var(--backdrop);
  }
  @media screen and (width >= 1000px) {
    button {
      display: none;
    }
    .columns {
      --contents-width: clamp(240px, 100vw - 1050px, 300px);
      display: flex;
    }
    /* The architecture diagram is wider than the text. It leaves room for a margin and a scrollbar. */
    .columns :global(figure.lesson-figure.poster) {
      --room: calc(var(--view-width, 100vw) - var(--contents-width) - 44px);
      --card-padding: 12px;
      margin-inline: min(0px, (100% - min(var(--room), 1280px)) / 2);
    }
    nav:not(:popover-open) {
      position: sticky;
      inset: var(--bar-height) auto auto;
      display: block;
      flex: none;
      width: var(--contents-width);
      height: calc(var(--view-height, 100dvh) - var(--bar-height));
    }
  }
</style>
