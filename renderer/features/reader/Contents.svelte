<script lang="ts">
  import { on } from 'svelte/events';
  import type { Heading } from '../../../app/contracts/lab/reading.ts';
  import { headingInView } from '../../ui/find/passage.ts';
  import Link from '../../ui/Link.svelte';
  import type { ContentsPart } from './contents-parts.ts';

  /** The book's pages, and under the open one its sections. */
  interface Props {
    parts: readonly ContentsPart[];
    /** The link to the open page. */
    current: string;
    sections: readonly Heading[];
  }
  const { parts, current, sections }: Props = $props();
  let readAnchor = $state<string>();

  function followReading(list: HTMLElement): () => void {
    const page = list.closest('.book')!.querySelector<HTMLElement>('.book-page')!;
    return on(document, 'scroll', () => (readAnchor = headingInView(page)?.id), { capture: true, passive: true });
  }

  /** In a narrow window, it gets its size only when the contents are opened. */
  function keepInView(item: HTMLElement): () => void {
    const nav = item.closest('nav')!;
    const observer = new ResizeObserver(() => {
      const top = item.offsetTop - nav.scrollTop;
      if (top < 0 || top + item.offsetHeight > nav.clientHeight) nav.scrollTop = item.offsetTop - nav.clientHeight / 4;
    });
    observer.observe(item);
    return () => observer.disconnect();
  }
</script>

<ul class="parts" {@attach followReading}>
  {#each parts as { title, pages } (title)}
    <li>
      <p>{title}</p>
      <ul>
        {#each pages as page (page.link)}
          {const isOpen = $derived(page.link === current)}
          <li {@attach isOpen && keepInView}>
            <Link to={page.link} aria-current={isOpen ? 'page' : undefined}>{page.title}</Link>
            {#if isOpen && sections.length > 0}
              <ul class="sections">
                {#each sections as { title, anchor } (anchor)}
                  <li>
                    <Link to="#{anchor}" aria-current={anchor === readAnchor ? 'location' : undefined}>{title}</Link>
                  </li>
                {/each}
              </ul>
            {/if}
          </li>
        {/each}
      </ul>
    </li>
  {/each}
</ul>

<style>
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  p {
    margin: 20px 10px 4px;
    color: var(--muted);
    font-size: var(--size-1);
    font-weight: 650;
    letter-spacing: 0.04em;
    text-transform: uppercase;
  }
  .parts :global(a) {
    display: block;
    padding: 5px 10px;
    border-radius: var(--radius-s);
    outline-offset: -2px;
    color: inherit;
    line-height: 1.35;
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  .parts :global(a:hover) {
    background: var(--hover);
  }
  .parts :global(a[aria-current='page']) {
    color: var(--accent);
    font-weight: 620;
  }
  .sections {
    margin: 2px 0 8px 12px;
    border-left: 1px solid var(--edge);
    color: var(--muted);
  }
  .sections :global(a[aria-current]) {
    border-radius: 0;
    box-shadow: -2px 0 var(--accent);
    color: var(--ink);
  }
</style>
