<script lang="ts">
  import ArrowLeft from '@lucide/svelte/icons/arrow-left';
  import X from '@lucide/svelte/icons/x';
  import { tick } from 'svelte';
  import type { Passage } from '../../../app/contracts/lab/reading.ts';
  import { ROUTE_PAGE, type ReferenceHit } from '../../../app/contracts/lab/reference.ts';
  import { reasonOf } from '../../../app/shared/defect.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import { reader } from '../../state/reader.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { showPassage } from '../../ui/find/passage.ts';
  import Loading from '../../ui/Loading.svelte';
  import { SchemaCache } from '../editor/schema-cache.ts';
  import TextBlock from '../lab/TextBlock.svelte';
  import { useTerminals } from '../terminal/terminals.svelte.ts';
  import { findFields } from './api-fields.ts';
  import ApiFields from './ApiFields.svelte';
  import { reference } from '../../state/reference.svelte.ts';
  import ReferenceRow from './ReferenceRow.svelte';
  import RouteSheet from './RouteSheet.svelte';

  interface Props {
    bridge: Bridge;
    /** There is a terminal to type into, and a cluster to ask for fields. */
    hasWorkspace: boolean;
    onchapter: (id: string) => void;
    /** Leads to the guide to a context. */
    onguide: () => void;
  }
  let { bridge, hasWorkspace, onchapter, onguide }: Props = $props();
  const terminals = useTerminals();
  const FIELDS = 'fields/';
  const schemas = $derived(hasWorkspace ? new SchemaCache(() => {}) : undefined);
  const query = $derived(reference.query.trim());
  let input = $state<HTMLInputElement>();
  let page = $state<HTMLElement>();
  let chosenHit = $state.raw<ReferenceHit>();

  function show(entry: string, hit?: ReferenceHit): void {
    chosenHit = hit;
    reference.choose(entry);
    reference.wantsFocusInEntry = true;
  }

  /** Only the reader gives subheadings an id, so here they are found by their text. */
  function showMatch(match: Passage | undefined): void {
    if (match) void tick().then(() => page && showPassage(page, { sentence: chosenHit?.title, ...match }));
  }

  function read(chapter: string, passage: Passage | undefined): void {
    reference.isOpen = false;
    reader.open(chapter, passage);
  }

  function close(): void {
    reference.isOpen = false;
    terminals.focus();
  }

  $effect(() => {
    if (!input || !reference.wantsFocus) return;
    reference.wantsFocus = false;
    input.focus();
    input.select();
  });

  $effect(() => {
    if (!page || !reference.wantsFocusInEntry) return;
    reference.wantsFocusInEntry = false;
    page.scrollTo(0, 0);
    page.focus();
  });
</script>

<aside aria-label="Reference">
  <header>
    {#if reference.entry}<Button kind="quiet" title="Back" onclick={() => reference.back()}>
        <ArrowLeft size={16} />
      </Button>{/if}
    <input
      bind:this={input}
      class="ui-input"
      type="search"
      aria-label="Search the reference"
      placeholder="A status, an error, a task, a field…"
      maxlength="500"
      bind:value={reference.query}
      oninput={() => reference.choose(undefined)}
      onkeydown={({ key }) => key === 'Enter' && !reference.entry && page?.querySelector('button')?.click()}
    />
    <Button kind="quiet" title="Close the reference" onclick={close}><X size={16} /></Button>
  </header>
  <div class="page" bind:this={page} tabindex="-1">
    {#if reference.entry?.startsWith(FIELDS) && schemas}
      <ApiFields path={reference.entry.slice(FIELDS.length)} source={schemas} onopen={(path) => show(FIELDS + path)} />
    {:else if reference.entry}
      {#await bridge.request('reference:entry', { id: reference.entry })}
        <Loading />
      {:then entry}
        {#if entry}
          {const { chapter } = $derived(entry)}
          {const match = $derived(chosenHit?.id === entry.id ? chosenHit.passage : undefined)}
          <p class="section">{entry.section}</p>
          <h3>{entry.title}</h3>
          {#if entry.id === 'your-cluster'}<p><Button onclick={onguide}>Open your cluster’s guide…</Button></p>{/if}
          {#if entry.id === ROUTE_PAGE.id}
            {#key hasWorkspace}<RouteSheet blocks={entry.blocks} isTypable={hasWorkspace} />{/key}
          {:else}
            {#each entry.blocks as block, index (index)}<TextBlock {block} isTypable={hasWorkspace} />{/each}
          {/if}
          {#if chapter}
            <p {@attach () => showMatch(match)}>
              <Button onclick={() => read(chapter, match ?? entry.passage)}>Read the chapter</Button>
              <Button onclick={() => onchapter(chapter)}>Do this chapter</Button>
            </p>
          {/if}
        {:else}<p role="status">The reference has no entry about this.</p>{/if}
      {:catch error}<p role="alert">{reasonOf(error)}</p>{/await}
    {:else if query}
      {#await bridge.request('reference:search', { query })}
        <Loading />
      {:then hits}
        {#each hits as hit (hit.id)}
          <ReferenceRow title={hit.title} note={hit.section} excerpt={hit.excerpt} onclick={() => show(hit.id, hit)} />
        {/each}
        {#await schemas ? findFields(query, schemas) : []}
          <Loading />
        {:then paths}
          {#each paths as path (path)}<ReferenceRow
              title={path}
              note="API fields"
              onclick={() => show(FIELDS + path)}
            />{/each}
          {#if hits.length + paths.length === 0}<p role="status">Nothing matches “{query}”.</p>{/if}
        {/await}
      {:catch error}<p role="alert">{reasonOf(error)}</p>{/await}
    {:else}
      {#await bridge.request('reference:contents')}
        <Loading />
      {:then entries}
        {#each new Set(entries.map(({ section }) => section)) as section (section)}
          <details>
            <summary>{section}</summary>
            {#each entries.filter((entry) => entry.section === section) as { id, title } (id)}
              <ReferenceRow {title} onclick={() => show(id)} />
            {/each}
          </details>
        {/each}
        <p class="section">
          The search also finds glossary terms, sections of chapters, and the fields of every kind in the open cluster.
        </p>
      {:catch error}<p role="alert">{reasonOf(error)}</p>{/await}
    {/if}
  </div>
</aside>

<style>
  aside {
    display: flex;
    flex: none;
    flex-direction: column;
    width: clamp(300px, 26vw, 440px);
    min-height: 0;
    border-left: 1px solid var(--hairline);
    background: var(--paper);
  }
  header {
    display: flex;
    gap: 4px;
    padding: 8px;
    border-bottom: 1px solid var(--hairline);
  }
  input {
    flex: 1;
    min-width: 0;
  }
  .page {
    flex: 1;
    padding: 8px 16px 16px;
    overflow: hidden auto;
    outline: none;
  }
  .page :global(td) {
    overflow-wrap: anywhere;
  }
  h3 {
    margin: 0 0 10px;
    font-size: var(--size-4);
    overflow-wrap: anywhere;
  }
  .section {
    margin: 8px 0 2px;
    color: var(--muted);
    font-size: var(--size-2);
  }
  summary {
    padding: 8px 0;
    font-weight: 620;
    cursor: pointer;
  }
  /* Too narrow to share: it covers the right side instead. */
  @media (width < 1100px) {
    aside {
      position: absolute;
      inset: 0 0 0 auto;
      z-index: 5;
      box-shadow: var(--shadow);
    }
  }
</style>
