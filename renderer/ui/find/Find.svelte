<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronUp from '@lucide/svelte/icons/chevron-up';
  import TextSearch from '@lucide/svelte/icons/text-search';
  import X from '@lucide/svelte/icons/x';
  import { onDestroy, tick } from 'svelte';
  import Button from '../Button.svelte';
  import { foldAround, matchesIn } from './matches.ts';
  import { highlight, reveal } from './passage.ts';

  /** A button, and the field that it opens below the nearest positioned element. */
  interface Props {
    within: HTMLElement;
    subject?: 'chapter' | 'output';
    hasButton?: boolean;
  }
  const { within, subject = 'chapter', hasButton = true }: Props = $props();
  let isOpen = $state(false);
  let phrase = $state('');
  let total = $state(0);
  let index = $state(0);
  let input = $state<HTMLInputElement>();
  let formerFocus: Element | null = null;
  /** It folds again when the search moves on, so that typing leaves no trail of answers. */
  let unfolded: HTMLDetailsElement | undefined;

  export async function open(): Promise<void> {
    if (!isOpen) formerFocus = document.activeElement;
    isOpen = true;
    phrase = '';
    search();
    await tick();
    input?.focus({ preventScroll: true });
  }

  function unmark(): void {
    highlight('matches', []);
    highlight('match', []);
  }

  function close(): void {
    isOpen = false;
    unfolded = undefined;
    unmark();
    if (formerFocus instanceof HTMLElement) formerFocus.focus({ preventScroll: true });
  }

  /** @param step without one, it takes the first unfolded match from the top of the view */
  function search(step?: 1 | -1): void {
    if (unfolded) unfolded.open = false;
    // A lesson's text changes while it is done, so no match is kept.
    const matches = matchesIn(within, phrase);
    const top = input?.getBoundingClientRect().top ?? 0;
    const shown = matches.filter(({ startContainer }) => !foldAround(startContainer));
    const nearest = shown.find((range) => range.getBoundingClientRect().top >= top) ?? shown[0];
    total = matches.length;
    if (step && total > 0) index = (index + step + total) % total;
    else index = nearest ? matches.indexOf(nearest) : 0;
    const match = matches[index];
    unfolded = match && foldAround(match.startContainer);
    highlight('matches', matches.toSpliced(index, 1));
    highlight('match', match ? [match] : []);
    if (match) reveal(match);
  }

  function onkeydown({ key, shiftKey, target }: KeyboardEvent): void {
    if (key === 'Enter' && target === input) search(shiftKey ? -1 : 1);
    if (key === 'Escape') close();
  }

  onDestroy(unmark);
</script>

{#if hasButton}<Button kind="quiet" title="Find in this {subject}" onclick={open}><TextSearch size={16} /></Button>{/if}
{#if isOpen}
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
  <div role="search" aria-label="This {subject}" {onkeydown}>
    <input
      bind:this={input}
      class="ui-input"
      aria-label="Find"
      placeholder="Find"
      maxlength="200"
      bind:value={phrase}
      oninput={() => search()}
    />
    <span role="status">
      {#if total > 0}{index + 1} of {total}{:else if phrase.trim()}No match{/if}
    </span>
    <Button kind="quiet" title="Previous match" disabled={total === 0} onclick={() => search(-1)}>
      <ChevronUp size={15} />
    </Button>
    <Button kind="quiet" title="Next match" disabled={total === 0} onclick={() => search(1)}>
      <ChevronDown size={15} />
    </Button>
    <Button kind="quiet" title="Close Find" onclick={close}><X size={15} /></Button>
  </div>
{/if}

<style>
  div {
    position: absolute;
    z-index: 4;
    top: calc(100% + 6px);
    right: 12px;
    display: flex;
    align-items: center;
    width: min(360px, 100% - 24px);
    padding: 4px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
    background: var(--raised);
    box-shadow: var(--shadow);
    font-size: var(--size-2);
    font-weight: 400;
  }
  input {
    flex: 1;
    width: 0;
    color: var(--ink);
  }
  span {
    min-width: 5.5em;
    color: var(--muted);
    text-align: center;
    white-space: nowrap;
  }
</style>
