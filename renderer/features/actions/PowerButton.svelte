<script lang="ts">
  import { useSession } from '../../workspace/session.svelte.ts';
  import { commandOf } from './actions.ts';
  import { useTypeAction } from './type-action.ts';
  import { powerAction } from '../../../app/shared/map/actions.ts';

  /** For a controller, which has no item of its own on the map. */
  const { id, name, isRunning }: { id: string; name: string; isRunning: boolean } = $props();
  const { stage } = $derived.by(useSession());
  const type = useTypeAction();
  const action = $derived(powerAction(id, isRunning));
</script>

{#if stage.offersActions}
  <button
    class="ui-trigger"
    aria-label="{action.title} {name}"
    title="Types: {commandOf(action)}"
    onclick={() => type(action)}
  >
    {action.title}
  </button>
{/if}
