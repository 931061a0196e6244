<script lang="ts">
  import Button from './Button.svelte';
  import { currentConfirmation } from './confirm.svelte.ts';
  import Dialog from './Dialog.svelte';

  const current = $derived(currentConfirmation());
</script>

{#each current ? [current] : [] as pending (pending)}
  <Dialog size="small" title={pending.title} description={pending.message} onclose={() => pending.answer(false)}>
    {#snippet footer()}
      <Button onclick={() => pending.answer(false)}>Cancel</Button>
      <!-- The second half of a double click must not answer a question that has only just appeared. -->
      <Button kind={pending.danger ? 'danger' : 'primary'} onclick={({ detail }) => detail < 2 && pending.answer(true)}>
        {pending.action}
      </Button>
    {/snippet}
  </Dialog>
{/each}
