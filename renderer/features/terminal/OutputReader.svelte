<script lang="ts">
  import { onMount } from 'svelte';
  import { commands, FIND } from '../../state/commands.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Find from '../../ui/find/Find.svelte';
  import Keys from '../../ui/Keys.svelte';
  import type { CommandOutput } from './last-output.ts';
  import { nameAt } from './pointed-names.ts';
  import { withTightColumns } from './tight-columns.ts';

  /** One command's output from its first line. It grows upwards from the terminal, and never over the step. */
  interface Props {
    output: CommandOutput;
    fontSize: number;
    onpoint: (name: string | undefined) => void;
    onclose: () => void;
    ontype: () => void;
  }
  const { output, fontSize, onpoint, onclose, ontype }: Props = $props();

  let wraps = $derived(!output.isTable);
  const text = $derived(output.isTable ? withTightColumns(output.text) : output.text);
  const columns = $derived(text.split('\n').reduce((most, { length }) => Math.max(most, length), 1));
  let page = $state<HTMLElement>();
  let find = $state<ReturnType<typeof Find>>();

  $effect(() =>
    commands.register({ ...FIND, title: 'Find in this output', group: 'Terminal', run: () => find?.open() }),
  );

  onMount(() => {
    page?.focus();
    return () => onpoint(undefined);
  });

  /** The focus returns before the character arrives, so typing goes on at the prompt. */
  function onkeydown(event: KeyboardEvent): void {
    if ((event.target as Element).closest('[role=search]')) return;
    if (event.key === 'Escape') onclose();
    else if (/^\S$/.test(event.key) && !event.ctrlKey && !event.metaKey) ontype();
  }

  function onpointermove({ clientX, clientY }: PointerEvent): void {
    const caret = document.caretPositionFromPoint(clientX, clientY);
    if (!caret || caret.offsetNode.parentElement !== page) return onpoint(undefined);
    const start = text.lastIndexOf('\n', caret.offset) + 1;
    onpoint(nameAt(text.slice(start).split('\n', 1).join(''), caret.offset - start));
  }
</script>

<div class={['reader', { wraps }]} role="dialog" aria-label="Output of the last command" tabindex="-1" {onkeydown}>
  <div class="head">
    <code title={output.command}>{output.command}</code>
    {#if page}<Find within={page} subject="output" bind:this={find} />{/if}
    <Button kind="quiet" pressed={wraps} onclick={() => (wraps = !wraps)}>Wrap lines</Button>
    <Button kind="quiet" onclick={onclose}>Close <Keys shortcut="Esc" /></Button>
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keys scroll it) -->
  <pre
    bind:this={page}
    tabindex="0"
    style:--size="{fontSize}px"
    style:--columns={columns}
    {onpointermove}
    onpointerleave={() => onpoint(undefined)}>{text}</pre>
</div>

<style>
  .reader {
    position: fixed;
    position-anchor: --terminals;
    right: anchor(right);
    bottom: anchor(bottom);
    z-index: 20;
    display: flex;
    flex-direction: column;
    container-type: inline-size;
    width: anchor-size(width);
    min-height: anchor-size(height);
    /* The title bar and the band stay in sight. */
    max-height: calc(100vh - 92px);
    border: 2px solid var(--control-edge);
    border-radius: var(--radius-m) var(--radius-m) 0 0;
    background: var(--raised);
  }
  .reader:has(pre:focus) {
    border-color: var(--accent);
  }
  .head {
    position: relative;
    display: flex;
    align-items: center;
    gap: 4px;
    padding: 2px 6px 2px 18px;
    border-bottom: 1px solid var(--hairline);
  }
  code {
    flex: 1;
    width: 0;
    overflow: hidden;
    color: var(--muted);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  pre {
    flex: 1;
    margin: 0;
    padding: 6px 12px 8px 18px;
    overflow: auto;
    outline: none;
    font-family: var(--mono);
    /* A wide table is set smaller before it scrolls. A letter is 0.6 em wide. */
    font-size: clamp(var(--size) - 1px, (100cqw - 44px) / var(--columns) / 0.6, var(--size));
    text-rendering: geometricPrecision;
    font-variant-ligatures: none;
    line-height: 1.45;
    user-select: text;
  }
  .wraps pre {
    font-size: var(--size);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
