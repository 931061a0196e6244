<script lang="ts">
  import FolderOpen from '@lucide/svelte/icons/folder-open';
  import { onMount } from 'svelte';
  import type { ChapterFolderView } from '../../../app/contracts/lab/index.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';

  let { bridge, onchange }: { bridge: Bridge; onchange: () => unknown } = $props();
  let view = $state.raw<ChapterFolderView>({ chapters: 0, problems: [] });

  function show(changed: ChapterFolderView): void {
    const wasOpen = view.folder !== undefined;
    view = changed;
    if (wasOpen || changed.folder !== undefined) void notices.attempt(onchange);
  }

  onMount(() => {
    void notices.attempt(async () => show(await bridge.request('lab:folder')));
    return bridge.on('lab:folder-changed', show);
  });

  async function choose(): Promise<void> {
    const folder = await bridge.request('app:choose-path', { mode: 'folder', title: 'Open a folder of chapters' });
    if (folder) await bridge.request('lab:open-folder', { folder });
  }
</script>

<section aria-label="Your own chapters">
  <h2>Your own chapters</h2>
  {#if view.folder === undefined}
    <p>Teaching, or taking a class? Add chapters from a folder.</p>
    <Button onclick={() => notices.attempt(choose)}><FolderOpen size={14} /> Open chapters…</Button>
  {:else}
    <p role="status">
      {view.chapters}
      {view.chapters === 1 ? 'chapter' : 'chapters'} from <code>{view.folder}</code>, reloaded on save.
      {#if view.chapters + view.problems.length === 0}Each chapter is a folder with a <code>chapter.md</code>.{/if}
    </p>
    {#each [...view.problems, ...(view.warnings ?? [])] as problem, index (problem)}
      <p class={['problem', { warning: index >= view.problems.length }]}>
        <code>{problem.file.slice(view.folder.length + 1)}:{problem.line}</code>
        {problem.message}
      </p>
    {/each}
    <Button onclick={() => notices.attempt(() => bridge.request('lab:open-folder', {}))}>Close folder</Button>
  {/if}
</section>

<style>
  h2 {
    margin: 0 0 4px;
    font-size: var(--size-3);
    font-weight: 620;
  }
  p {
    margin: 0 0 12px;
    color: var(--muted);
    font-size: var(--size-2);
    overflow-wrap: anywhere;
  }
  .problem {
    padding: 8px 10px;
    border-radius: var(--radius-m);
    background: var(--bad-tint);
    color: var(--ink);
  }
  .problem code {
    display: block;
    color: var(--bad);
  }
  .warning {
    --bad: var(--warn);
    --bad-tint: var(--warn-tint);
  }
</style>
