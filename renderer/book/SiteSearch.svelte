<script lang="ts">
  import Search from '@lucide/svelte/icons/search';
  import X from '@lucide/svelte/icons/x';
  import { REFERENCE_SEARCH } from '../../app/contracts/lab/reference.ts';
  import type { SiteSearch } from '../../app/contracts/lab/site.ts';
  import Button from '../ui/Button.svelte';
  import { count } from '../ui/format.ts';

  let dialog: HTMLDialogElement;
  let script: HTMLScriptElement | undefined;
  let search = $state<SiteSearch>();
  let hasFailed = $state(false);
  let query = $state('');
  const hits = $derived(search?.(query) ?? []);

  /** The index is larger than a chapter, so only a reader who searches loads it. */
  function open(): void {
    dialog.showModal();
    dialog.querySelector('input')?.select();
    if (script && !hasFailed) return;
    hasFailed = false;
    script = Object.assign(document.createElement('script'), {
      src: 'assets/search.js',
      onload: () => (search = (globalThis as { searchBook?: SiteSearch }).searchBook),
      onerror: () => (hasFailed = true),
    });
    document.head.append(script);
  }

  function openByKey(event: KeyboardEvent): void {
    if (dialog.open || event.key !== (event.ctrlKey || event.metaKey ? 'k' : '/')) return;
    event.preventDefault();
    open();
  }

  function openByLink(event: MouseEvent): void {
    if ((event.target as Element).closest('a')?.hash !== `#${REFERENCE_SEARCH}`) return;
    event.preventDefault();
    open();
  }

  function moveByKey(event: KeyboardEvent): void {
    const stops = [...dialog.querySelectorAll<HTMLElement>('input, a')];
    const at = stops.indexOf(event.target as HTMLElement);
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) stops.at((at + step) % stops.length)?.focus();
    else if (event.key === 'Enter' && at === 0) stops[1]?.click();
    else return;
    event.preventDefault();
  }

  /** A click on the backdrop has the dialog as its target. */
  function closeAfterClick({ target }: Event): void {
    if (target === dialog || (target as Element).closest('a')) dialog.close();
  }
</script>

<svelte:window onkeydown={openByKey} onclick={openByLink} />

<button
  id={REFERENCE_SEARCH}
  type="button"
  class="ui-trigger needs-script"
  aria-label="Search"
  aria-keyshortcuts="/"
  onclick={open}
>
  <Search size={17} /><span>Search <kbd aria-hidden="true">/</kbd></span>
</button>
<dialog bind:this={dialog} aria-label="Search" onkeydown={moveByKey} onclick={closeAfterClick}>
  <div>
    <input
      class="ui-input"
      aria-label="Search the book"
      enterkeyhint="go"
      autocapitalize="off"
      maxlength="500"
      placeholder="A question, an error or a term"
      bind:value={query}
    />
    <Button kind="quiet" title="Close the search" onclick={() => dialog.close()}><X size={18} /></Button>
  </div>
  <p role="status">
    {#if hasFailed}The search could not be loaded. Open it again to retry.
    {:else if !query.trim()}Try “why does a rollout lose requests” or “ImagePullBackOff”.
    {:else if !search}Loading…
    {:else if hits.length === 0}Nothing was found for “{query.trim()}”. Try other words.
    {:else}{count(hits.length, 'result')}{/if}
  </p>
  {#each hits as { id, link, title, section, excerpt } (id)}
    <a href={link}><small>{section}</small> <strong>{title}</strong> {excerpt}</a>
  {/each}
</dialog>

<style>
  span {
    display: none;
  }
  @media (width >= 640px) {
    button {
      border-color: var(--control-edge);
      background: var(--raised);
    }
    span {
      display: flex;
      align-items: center;
      justify-content: space-between;
      width: 150px;
      color: var(--muted);
      font-weight: 400;
    }
  }
  dialog {
    width: 640px;
    max-width: calc(100vw - 16px);
    max-height: 80dvh;
    margin-top: min(10vh, 6vw);
    padding: 0;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--raised);
    box-shadow: var(--shadow);
    color: inherit;
    overflow-wrap: anywhere;
    overscroll-behavior: contain;
    scroll-padding-top: 64px;
  }
  dialog::backdrop {
    background: var(--backdrop);
  }
  div {
    position: sticky;
    top: 0;
    display: flex;
    gap: 6px;
    padding: 12px;
    background: inherit;
  }
  input {
    flex: 1;
    height: 40px;
    /* A phone zooms in on anything smaller. */
    font-size: 16px;
  }
  p {
    margin: 0;
    padding: 0 16px 12px;
    color: var(--muted);
  }
  a {
    display: grid;
    padding: 10px 16px;
    border-top: 1px solid var(--hairline);
    outline-offset: -2px;
    color: inherit;
    text-decoration: none;
  }
  a:is(:hover, :focus) {
    background: var(--accent-tint);
  }
  strong {
    color: var(--accent);
    font-size: 16px;
    font-weight: 600;
  }
  small {
    color: var(--muted);
    font-size: var(--size-1);
  }
</style>
