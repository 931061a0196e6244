<script lang="ts">
  import type { Bridge } from '../../bridge/bridge.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';

  /** Text that the learner reads, edits and copies. */
  interface Props {
    bridge: Bridge;
    title: string;
    description: string;
    /** Undefined while it is being prepared. */
    text: string | undefined;
    onclose: () => void;
  }
  let { bridge, title, description, text, onclose }: Props = $props();
  let edited = $derived(text ?? '');
  let copied = $state<string>();

  async function copy(): Promise<void> {
    await bridge.request('clipboard:write', { text: edited });
    copied = edited;
  }
</script>

<Dialog size="large" {title} {description} {onclose}>
  <textarea
    aria-label="Report"
    placeholder={text === undefined ? 'Working…' : ''}
    readonly={text === undefined}
    spellcheck="false"
    bind:value={edited}></textarea>
  {#snippet footer()}
    <span role="status">{copied === edited ? 'Copied' : ''}</span>
    <Button kind="primary" disabled={!edited} onclick={() => notices.attempt(copy)}>Copy</Button>
  {/snippet}
</Dialog>

<style>
  textarea {
    flex: 1;
    min-height: 240px;
    padding: 12px;
    border: 1px solid var(--hairline);
    border-radius: 6px;
    background: var(--paper);
    color: var(--ink);
    font: 12px/1.5 var(--mono);
    font-variant-ligatures: none;
    resize: none;
  }
  span {
    align-self: center;
    color: var(--muted);
  }
</style>
