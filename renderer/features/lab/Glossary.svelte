<script lang="ts">
  import type { Bridge } from '../../bridge/bridge.ts';

  let { bridge }: { bridge: Bridge } = $props();
  let query = $state('');
  const matches = (text: string): boolean => text.toLowerCase().includes(query.trim().toLowerCase());
</script>

<input
  class="ui-input"
  type="search"
  aria-label="Search the glossary"
  placeholder="Search the glossary"
  bind:value={query}
/>
{#await bridge.request('lab:glossary') then entries}
  {const byName = $derived(entries.filter(({ term, also }) => [term, ...also].some(matches)))}
  {const found = $derived([
    ...byName,
    ...entries.filter((entry) => !byName.includes(entry) && matches(entry.definition)),
  ])}
  <dl>
    {#each found as entry (entry)}<div>
        <dt>{entry.term}</dt>
        <dd>{entry.definition}</dd>
      </div>{/each}
  </dl>
  {#if found.length === 0}<p role="status">No term matches “{query}”.</p>{/if}
{:catch}
  <p role="alert">The glossary could not be loaded.</p>
{/await}

<style>
  input {
    width: 100%;
  }
  dl {
    margin: 8px 0 0;
  }
  div {
    display: grid;
    grid-template-columns: 200px 1fr;
    gap: 16px;
    padding: 8px 0;
    border-bottom: 1px solid var(--hairline);
  }
  dt {
    font-weight: 550;
  }
  dd {
    margin: 0;
  }
  dd,
  p {
    color: var(--muted);
  }
</style>
