<script lang="ts">
  import {
    closeSearchPanel,
    findNext,
    findPrevious,
    getSearchQuery,
    replaceAll,
    replaceNext,
    SearchQuery,
    setSearchQuery,
  } from '@codemirror/search';
  import type { EditorState } from '@codemirror/state';
  import { runScopeHandlers, type Command, type EditorView } from '@codemirror/view';
  import CaseSensitive from '@lucide/svelte/icons/case-sensitive';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronUp from '@lucide/svelte/icons/chevron-up';
  import Regex from '@lucide/svelte/icons/regex';
  import Replace from '@lucide/svelte/icons/replace';
  import X from '@lucide/svelte/icons/x';
  import type { Readable } from 'svelte/store';
  import Button from '../../ui/Button.svelte';
  import { searchSummary } from './search-summary.ts';

  let { view, editorState }: { view: EditorView; editorState: Readable<EditorState> } = $props();
  let isReplacing = $state(false);
  const query = $derived(getSearchQuery($editorState));

  function change(part: Partial<Pick<SearchQuery, 'search' | 'replace' | 'caseSensitive' | 'regexp'>>): void {
    const { search, replace, caseSensitive, regexp } = query;
    view.dispatch({ effects: setSearchQuery.of(new SearchQuery({ search, replace, caseSensitive, regexp, ...part })) });
  }

  function findWhileTyping(search: string): void {
    change({ search });
    if (!query.valid) return;
    const below = query.getCursor(view.state, view.state.selection.main.from).next();
    const match = below.done ? query.getCursor(view.state).next() : below;
    if (match.done) return;
    view.dispatch({ selection: { anchor: match.value.from, head: match.value.to }, scrollIntoView: true });
  }

  function handleKey(event: KeyboardEvent, onEnter: Command): void {
    if (event.key === 'Enter') onEnter(view);
    else if (!runScopeHandlers(view, event, 'search-panel')) return;
    event.preventDefault();
  }
</script>

<div role="search" aria-label="Text of the file">
  <div class="row">
    <input
      class="ui-input"
      aria-label="Find in the file"
      placeholder="Find"
      value={query.search}
      oninput={({ currentTarget }) => findWhileTyping(currentTarget.value)}
      onkeydown={(event) => handleKey(event, event.shiftKey ? findPrevious : findNext)}
    />
    <span aria-live="polite">{searchSummary(query, $editorState)}</span>
    <Button
      kind="quiet"
      title="Match case"
      pressed={query.caseSensitive}
      onclick={() => change({ caseSensitive: !query.caseSensitive })}
    >
      <CaseSensitive size={14} />
    </Button>
    <Button
      kind="quiet"
      title="Regular expression"
      pressed={query.regexp}
      onclick={() => change({ regexp: !query.regexp })}
    >
      <Regex size={14} />
    </Button>
    <Button kind="quiet" title="Show Replace" pressed={isReplacing} onclick={() => (isReplacing = !isReplacing)}>
      <Replace size={14} />
    </Button>
    <div class="steps">
      <Button kind="quiet" title="Previous match" onclick={() => findPrevious(view)}><ChevronUp size={14} /></Button>
      <Button kind="quiet" title="Next match" onclick={() => findNext(view)}><ChevronDown size={14} /></Button>
    </div>
    <Button kind="quiet" title="Close Find" onclick={() => closeSearchPanel(view)}><X size={14} /></Button>
  </div>
  {#if isReplacing}
    <div class="row">
      <input
        class="ui-input"
        aria-label="Replace with"
        placeholder="Replace with"
        value={query.replace}
        oninput={({ currentTarget }) => change({ replace: currentTarget.value })}
        onkeydown={(event) => handleKey(event, replaceNext)}
        {@attach (field) => field.focus()}
      />
      <Button kind="quiet" onclick={() => replaceNext(view)}>Replace</Button>
      <Button kind="quiet" onclick={() => replaceAll(view)}>Replace all</Button>
    </div>
  {/if}
</div>

<style>
  [role='search'] {
    padding: 1px 8px 1px 12px;
    font-size: var(--size-2);
  }
  .row {
    display: flex;
    align-items: center;
  }
  input {
    width: clamp(60px, 100% - 270px, 320px);
    height: 24px;
    margin-right: 4px;
    padding: 0 8px;
  }
  span {
    flex: 1;
    padding-left: 7px;
    overflow: hidden;
    color: var(--muted);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .steps {
    display: flex;
  }
  /* Enter and Shift+Enter still step through the matches. */
  @container file (width < 360px) {
    .steps {
      display: none;
    }
    input {
      width: calc(100% - 180px);
    }
  }
</style>
