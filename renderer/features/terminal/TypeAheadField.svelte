<script lang="ts">
  import { useTerminals } from './terminals.svelte.ts';

  /** Stands in place of a terminal that is still starting. */
  const { typeAhead } = useTerminals();

  function takeKeys(field: HTMLTextAreaElement): () => void {
    typeAhead.field = field;
    return () => void (typeAhead.field === field && (typeAhead.field = undefined));
  }
</script>

<div>
  <textarea aria-label="Type ahead" spellcheck="false" bind:value={typeAhead.text} {@attach takeKeys}></textarea>
  {#if typeAhead.text !== ''}
    <p role="status">This goes to the terminal when the cluster is ready. Ctrl+C cancels it.</p>
  {/if}
</div>

<style>
  div {
    position: absolute;
    inset: 4px 20px;
    display: flex;
    flex-direction: column;
  }
  textarea {
    flex: 1;
    padding: 0;
    border: 0;
    outline: 0;
    background: none;
    color: var(--ink);
    font: var(--size-2) var(--mono);
    resize: none;
  }
  p {
    margin: 4px 0;
    color: var(--muted);
    font-size: var(--size-2);
  }
</style>
