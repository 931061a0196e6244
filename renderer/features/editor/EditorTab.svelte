<script lang="ts">
  import { useTerminals } from '../terminal/terminals.svelte.ts';
  import { useEditor } from './editor.ts';
  import { TASK_HOST } from '../../../app/contracts/practice/index.ts';

  let { fontSize }: { fontSize: number } = $props();
  const editor = useEditor();
  const terminals = useTerminals();
</script>

<!-- CodeMirror loads with the first use of the tab, not with the window. -->
{#key terminals.where}
  {#if terminals.where?.examConditions}
    <p>Under exam conditions, your files are on <code>{TASK_HOST}</code>. Edit them there with vim.</p>
  {:else if terminals.where}
    {#await Promise.all([import('./EditorPane.svelte'), editor.workspace()]) then [{ default: EditorPane }, workspace]}
      <EditorPane {workspace} {fontSize} />
    {:catch error}
      <p role="alert">The editor could not be opened. {error.message}</p>
    {/await}
  {/if}
{/key}

<style>
  p {
    margin: auto;
    padding: 12px;
    color: var(--muted);
  }
</style>
