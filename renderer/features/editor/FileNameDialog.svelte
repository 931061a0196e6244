<script lang="ts">
  import { reasonOf } from '../../../app/shared/defect.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { withDefaultExtension } from './paths.ts';

  interface Props {
    /** The path of the file to rename. Without it, the dialog names a new file. */
    current?: string | undefined;
    onname: (path: string) => Promise<void>;
    onclose: (isDone: boolean) => void;
  }
  let { current, onname, onclose }: Props = $props();
  let name = $derived(current ?? '');
  let problem = $state<string>();

  async function submit(event?: Event): Promise<void> {
    event?.preventDefault();
    const typed = name
      .trim()
      .replaceAll(/[\\/]+/g, '/')
      .replace(/^\.\//, '');
    const path = typed === current ? typed : withDefaultExtension(typed);
    try {
      if (path === '' || path.endsWith('/')) throw new Error('Enter a file name, such as pod.yaml.');
      await onname(path);
      onclose(true);
    } catch (error) {
      problem = reasonOf(error);
    }
  }
</script>

<Dialog
  title={current ? 'Rename file' : 'New file'}
  description="A name without an extension, such as web, becomes web.yaml."
  size="small"
  onclose={() => onclose(false)}
>
  <form onsubmit={submit}>
    <input
      class="ui-input"
      aria-label="File name"
      placeholder="pod.yaml"
      maxlength="200"
      bind:value={name}
      onfocus={({ currentTarget }) => currentTarget.select()}
    />
    {#if problem}<p role="alert">{problem}</p>{/if}
  </form>
  {#snippet footer()}
    <Button onclick={() => onclose(false)}>Cancel</Button>
    <Button kind="primary" onclick={submit}>{current ? 'Rename' : 'Create'}</Button>
  {/snippet}
</Dialog>

<style>
  input {
    width: 100%;
  }
  p {
    margin: 8px 0 0;
    color: var(--bad);
    font-size: var(--size-2);
  }
</style>
