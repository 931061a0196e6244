<script lang="ts">
  import { useTerminals } from './terminals.svelte.ts';

  /** Takes the keyboard in place of a terminal that is still starting, and then hands the text over. */
  interface Props {
    isLive: boolean;
    canRunShell: boolean;
  }
  let { isLive, canRunShell }: Props = $props();
  const terminals = useTerminals();
  // Not while a crashed cluster restarts: its logins have ended, so a node's command would reach the learner's own shell.
  const isStarting = $derived(!terminals.active || (canRunShell && !isLive));
  let text = $state('');
  let field = $state<HTMLTextAreaElement>();

  /** A character goes to whatever has the focus after its keydown. Space and Enter keep their usual meaning. */
  function catchTyping({ key, ctrlKey, metaKey, defaultPrevented }: KeyboardEvent): void {
    const isText = ctrlKey || metaKey ? key.toLowerCase() === 'v' : /^\S$/.test(key);
    if (isText && !defaultPrevented && document.activeElement?.matches('body, [aria-haspopup=menu]')) field?.focus();
  }

  function actLikeTerminal(event: KeyboardEvent): void {
    if (event.ctrlKey && event.key === 'c') text = '';
    // Tab cannot complete yet, and must not send the rest of the line elsewhere.
    if (event.key === 'Tab' && !event.shiftKey && text !== '') event.preventDefault();
  }

  $effect(() => {
    if (!isLive || !terminals.active || text === '') return;
    terminals.active.typedAhead = text;
    text = '';
  });
</script>

<svelte:window onkeydown={catchTyping} />

{#if isStarting}
  <div>
    <textarea aria-label="Type ahead" spellcheck="false" bind:this={field} bind:value={text} onkeydown={actLikeTerminal}
    ></textarea>
    {#if text !== ''}<p role="status">This goes to the terminal when the cluster is ready. Ctrl+C cancels it.</p>{/if}
  </div>
{/if}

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
