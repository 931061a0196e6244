<script lang="ts">
  import type { AppState } from '../../state/app.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import ComponentInspector from './ComponentInspector.svelte';
  import { objectKey } from '../../state/stage.svelte.ts';
  import ObjectInspector from './ObjectInspector.svelte';

  let { app }: { app: AppState } = $props();
  const { stage } = $derived.by(useSession());
</script>

<!-- Keyed, so that nothing carries over to the next selection, least of all a revealed Secret. -->
{#if stage.selectedObject}
  {#key objectKey(stage.selectedObject)}<ObjectInspector object={stage.selectedObject} />{/key}
{:else if stage.selectedId}
  {#key stage.selectedId}<ComponentInspector {app} id={stage.selectedId} />{/key}
{/if}
