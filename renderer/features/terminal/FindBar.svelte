<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronUp from '@lucide/svelte/icons/chevron-up';
  import X from '@lucide/svelte/icons/x';
  import type { SearchAddon } from '@xterm/addon-search';
  import Button from '../../ui/Button.svelte';
  import { useTerminals, type TerminalModel } from './terminals.svelte.ts';

  let { model, search }: { model: TerminalModel; search: SearchAddon } = $props();
  const terminals = useTerminals();
  let input: HTMLInputElement;
  let query = $state('');
  let summary = $state('');

  function find(direction: 'findPrevious' | 'findNext'): void {
    const colour = getComputedStyle(input).getPropertyValue('--warn').trim();
    const decorations = {
      matchBorder: colour,
      activeMatchBorder: colour,
      matchOverviewRuler: colour,
      activeMatchColorOverviewRuler: colour,
    };
    search[direction](query, { decorations });
  }

  function close(): void {
    model.isFinding = false;
    terminals.focus(model);
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key === 'Enter') find(event.shiftKey ? 'findNext' : 'findPrevious');
    else if (event.key === 'Escape') close();
    else return;
    event.preventDefault();
  }

  $effect(() => {
    if (model.focusRequest !== 'find') return;
    model.focusRequest = undefined;
    input.focus();
    input.select();
  });
  $effect(() => {
    const addon = search;
    const listener = addon.onDidChangeResults(({ resultIndex, resultCount }) => {
      if (resultCount === 0) summary = 'No results';
      else summary = resultIndex < 0 ? `${resultCount}+` : `${resultIndex + 1} of ${resultCount}`;
    });
    return () => {
      listener.dispose();
      addon.clearDecorations();
    };
  });
</script>

<div class="find" role="search" aria-label="Output of {model.title}">
  <input
    class="ui-input"
    aria-label="Find in the terminal"
    placeholder="Find"
    bind:this={input}
    bind:value={query}
    oninput={() => find('findPrevious')}
    {onkeydown}
  />
  <span aria-live="polite">{query ? summary : ''}</span>
  <div class="steps">
    <Button kind="quiet" title="Previous match" onclick={() => find('findPrevious')}><ChevronUp size={14} /></Button>
    <Button kind="quiet" title="Next match" onclick={() => find('findNext')}><ChevronDown size={14} /></Button>
  </div>
  <Button kind="quiet" title="Close Find" onclick={close}><X size={14} /></Button>
</div>

<style>
  .find {
    container-type: inline-size;
    display: flex;
    flex: none;
    align-items: center;
    padding: 1px 8px 1px 12px;
    border-bottom: 1px solid var(--hairline);
    background: var(--panel);
    font-size: var(--size-2);
  }
  input {
    flex: 0 1 320px;
    height: 24px;
    padding: 0 8px;
  }
  span {
    flex: 1;
    padding: 0 8px;
    color: var(--muted);
    white-space: nowrap;
  }
  .steps {
    display: flex;
  }
  /* Enter and Shift+Enter still step through the matches. */
  @container (width < 240px) {
    .steps {
      display: none;
    }
  }
</style>
