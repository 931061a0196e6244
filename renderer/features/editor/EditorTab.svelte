<script lang="ts">
  import { reasonOf } from '../../../app/shared/defect.ts';
  import { useTerminals } from '../terminal/terminals.svelte.ts';
  import { useEditor } from './editor.ts';

  let { fontSize }: { fontSize: number } = $props();
  const editor = useEditor();
  const terminals = useTerminals();
</script>

<!-- CodeMirror loads with the first use of the editor, not with the window. -->
{#key terminals.where}
  {#if terminals.where}
    {#await Promise.all([import('./EditorPane.svelte'), editor.workspace()]) then [{ default: EditorPane }, workspace]}
      <EditorPane {workspace} {fontSize} />
    {:catch error}
      <p role="alert">The editor could not be opened. {reasonOf(error)}</p>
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
