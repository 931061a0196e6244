<script lang="ts">
  import { getAllContexts, mount, unmount } from 'svelte';
  import { on } from 'svelte/events';
  import Command from './Command.svelte';
  import { addCopyButtons, markCode, markCopyable, markFiles, markTerms, takeCommandBlocks } from './decorate.ts';
  import { useTextHost } from '../../ui/text-host.ts';
  import { trusted } from './trusted.ts';
  import './route.css';

  interface Props {
    /** Made by the lab engine from a chapter's Markdown. */
    html: string;
    /** Part of a line, without glossary marks. */
    inline?: boolean;
    /** Makes inline code a button that copies it. */
    oncopy?: (text: string, code: HTMLElement) => void;
    /** Their names become buttons that call `onedit`. */
    files?: readonly string[];
    onedit?: (file: string) => void;
  }
  let { html, inline = false, oncopy, files = [], onedit }: Props = $props();
  const host = useTextHost();
  const context = getAllContexts();
  const localMachine = $derived(host.machineFor());
  // Every tick replaces the chapter's view. Rendering equal text again would drop focus and selection.
  const source = $derived(html);
  const fileNames = $derived(files.join('\n'));

  function render(root: HTMLElement): () => void {
    root.innerHTML = trusted(source);
    const blocks = takeCommandBlocks(root);
    markCode(root, (written = localMachine) => host.machineFor(written), host.type !== undefined);
    if (!inline) markTerms(root, host.findTerms);
    addCopyButtons(root);
    if (oncopy) markCopyable(root);
    if (fileNames) markFiles(root, fileNames.split('\n'));
    const mounted = blocks.map(({ target, ...props }) => mount(Command, { target, props, context }));
    return () => mounted.forEach((command) => void unmount(command));
  }

  function activate(event: Event): void {
    const target = (event.target as HTMLElement).closest<HTMLElement>(
      'a, [data-command], [data-copy], [data-file], [data-listing], [data-part]',
    );
    if (!target) return;
    const link = target.getAttribute('href');
    if (link !== null && !host.follow) return;
    event.preventDefault();
    const { command, machine, copy, file, listing, part } = target.dataset;
    if (link !== null) host.follow?.(link);
    else if (command) host.type?.(command, machine);
    else if (file) onedit?.(file);
    else if (copy) oncopy?.(copy, target);
    else if (listing) void copyListing(listing, target);
    else if (part) host.showPart?.(part);
  }

  async function copyListing(text: string, button: HTMLElement): Promise<void> {
    button.textContent = await host.copy(text).then(
      () => 'Copied',
      () => 'Could not copy',
    );
    setTimeout(() => (button.textContent = 'Copy'), 1_500);
  }

  function onKey(event: KeyboardEvent): void {
    if (event.key === 'Enter' || event.key === ' ') activate(event);
  }
</script>

<!-- With its listeners it would count as an object of its own, which a live region reads a second time. -->
<svelte:element
  this={inline ? 'span' : 'div'}
  role={inline ? 'none' : undefined}
  class={['prose', { inline, 'has-map': host.showPart }]}
  {@attach render}
  {@attach (root: HTMLElement) => on(root, 'click', activate)}
  {@attach (root: HTMLElement) => on(root, 'keydown', onKey)}
>
  <!-- The website's pages are written ahead, for readers without JavaScript. -->
  <!-- eslint-disable-next-line svelte/no-at-html-tags -->
  {#if typeof document === 'undefined'}{@html html}{/if}
</svelte:element>

<style>
  .prose {
    line-height: 1.6;
    text-wrap: pretty;
    hyphens: manual;
  }
  .prose :global(h1),
  .prose :global(h2) {
    margin: var(--heading-gap, 28px) 0 0.45em;
    font-size: var(--size-4);
    font-weight: 650;
    line-height: 1.3;
  }
  .prose :global(h3) {
    margin: 1.2em 0 0.4em;
    font-size: 1.07em;
    font-weight: 650;
    line-height: 1.3;
  }
  .prose :global(p) {
    margin: 0 0 var(--paragraph-gap, 0.8em);
  }
  .prose :global(ul),
  .prose :global(ol) {
    margin: 0 0 var(--paragraph-gap, 0.8em);
    padding-left: 22px;
  }
  .prose :global(li) {
    margin: 2px 0;
  }
  .prose :global(pre .flag) {
    white-space: pre;
  }
  .prose :global(pre:not(.command *)) {
    margin: 0 0 12px;
    padding: 10px 12px;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
    font-variant-ligatures: none;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
    background: var(--panel);
    font-size: var(--size-2);
    line-height: 1.55;
  }
  /* A long line goes on further in than it began, so that YAML keeps its shape. */
  .prose :global(.listing .line) {
    display: block;
    padding-left: var(--hang);
    text-indent: calc(-1 * var(--hang));
  }
  .prose :global(.listing) {
    position: relative;
  }
  .prose :global(.listing button) {
    position: absolute;
    top: 6px;
    right: 6px;
    height: 24px;
    padding: 0 8px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-s);
    background: var(--raised);
    font-size: var(--size-1);
  }
  .prose :global(.listing:not(:hover, :focus-within) button) {
    opacity: 0;
  }
  .prose :global(pre code) {
    font-size: inherit;
  }
  .prose :global(table) {
    width: 100%;
    margin: 0 0 14px;
    border-collapse: collapse;
    font-size: calc(var(--size-3) - 1px);
    line-height: 1.45;
  }
  .prose :global(th),
  .prose :global(td) {
    padding: 5px 8px 5px 0;
    border-top: 1px solid var(--hairline);
    text-align: left;
    vertical-align: top;
  }
  .prose :global(th) {
    border-top: 0;
    color: var(--muted);
    font-weight: 500;
  }
  .prose :global(a) {
    color: var(--accent);
  }
  .prose :global(blockquote) {
    margin: 0 0 12px;
    padding-left: 12px;
    border-left: 2px solid var(--hairline);
    color: var(--muted);
  }
  .has-map :global(span.part) {
    cursor: pointer;
  }
  .prose {
    overflow-wrap: break-word;
  }
  .inline {
    line-height: inherit;
  }
  .prose :global(strong) {
    font-weight: 620;
  }
  .prose :global(:not(pre) > code) {
    padding: 1px 4px;
    border-radius: 4px;
    background: color-mix(in srgb, var(--ink) 6%, transparent);
    font-size: 0.88em;
    font-variant-ligatures: none;
    box-decoration-break: clone;
  }
  .prose :global(:is(.short-word, .with-punctuation)) {
    white-space: nowrap;
  }
  @media (width < 480px) {
    .prose :global(td .short-word) {
      white-space: normal;
    }
    .prose :global(table) {
      font-size: var(--size-2);
    }
  }
  .prose :global(:not(pre) > code > .word) {
    display: inline-block;
    max-width: 100%;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .prose :global(:not(pre) > code var) {
    text-decoration: underline dashed 1px;
    text-underline-offset: 3px;
  }
  /* One shape for one command: it moves to the next line whole, and wraps inside its own box. */
  .prose :global(code[data-command]) {
    display: inline-block;
    max-width: calc(100% - 1ch);
    white-space: normal;
    line-height: 1.45;
    background: var(--accent-tint);
    color: var(--accent);
    cursor: pointer;
  }
  .prose :global(code[data-on]:not(pre *)) {
    background: var(--node-paper);
    color: var(--part-kubelet);
  }
  .prose :global(code[data-on]::after) {
    content: attr(data-on);
    display: inline-block;
    margin-left: 6px;
    padding: 0 4px;
    border-radius: 3px;
    background: var(--part-kubelet);
    color: var(--paper);
    font: 600 var(--size-1) / 1.3 var(--sans);
  }
  .prose :global(code[data-file]) {
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 3px;
    cursor: pointer;
  }
  .prose :global(code[data-command]:hover) {
    box-shadow: 0 0 0 1px currentColor;
  }
  .prose :global(.term:is([tabindex], :hover)) {
    text-decoration: underline dotted color-mix(in srgb, var(--muted) 60%, transparent) 1px;
    text-underline-offset: 4px;
    cursor: help;
  }
</style>
