<script lang="ts">
  import { onMount } from 'svelte';
  import { commands } from '../../state/commands.svelte.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import InlineBanner from '../../ui/InlineBanner.svelte';
  import { poll } from '../../ui/poll.ts';
  import CodeEditor from './CodeEditor.svelte';
  import type { EditorWorkspace } from './editor-workspace.svelte.ts';
  import { useEditor } from './editor.ts';
  import FileBar from './FileBar.svelte';
  import FileList from './FileList.svelte';
  import FileNameDialog from './FileNameDialog.svelte';
  import type { OpenFile } from './open-file.svelte.ts';
  import { isAbsolute, isYaml } from './paths.ts';

  let { workspace, fontSize }: { workspace: EditorWorkspace; fontSize: number } = $props();
  const editor = useEditor();
  /** Polling works on every file system, and survives a folder being replaced. It runs only while the tab is shown. */
  const DISK_POLL_MS = 1_000;
  /** From this width on, the list of files leaves the text more than 100 columns. */
  const WINDOW_WIDTH_FOR_LIST = 1600;
  let windowWidth = $state(innerWidth);
  /** The learner's choice. */
  let wantsList = $state<boolean>();
  const showsList = $derived(!workspace.active || (wantsList ?? windowWidth >= WINDOW_WIDTH_FOR_LIST));
  let isNaming = $state(false);
  let renaming = $state.raw<OpenFile>();
  let problem = $state<string>();
  /** The open file, unless it is outside the workspace or a command waits for it. */
  const ownFile = $derived.by(() => {
    const file = workspace.active;
    return file && !isAbsolute(file.ref.path) && file.waitingRequest === undefined ? file : undefined;
  });
  const onrename = () => (renaming = ownFile);
  const ondelete = () => notices.attempt(() => ownFile && editor.delete(ownFile), 'The file was not deleted');

  function leaveList(): void {
    wantsList = undefined;
    workspace.wantsFocus = true;
  }

  function closeDialog(isDone: boolean): void {
    isNaming = false;
    renaming = undefined;
    // After the dialog has returned the focus to its opener.
    if (isDone) requestAnimationFrame(() => (workspace.wantsFocus = true));
  }

  onMount(() => {
    // Of several files, the first may belong to a later step.
    const [only, ...others] = workspace.listing.paths.filter(isYaml);
    if (!workspace.active && only && others.length === 0) void notices.attempt(() => workspace.open(only));
    return poll(
      DISK_POLL_MS,
      () => workspace.refresh(),
      (message) => (problem = message),
    );
  });
  $effect(() =>
    commands.register(
      {
        id: 'editor.files',
        group: 'Editor',
        title: 'Show or hide the list of files',
        run: () => (wantsList = !showsList),
      },
      { id: 'editor.new', group: 'Editor', title: 'New file', run: () => (isNaming = true) },
      { id: 'editor.rename', group: 'Editor', title: 'Rename file…', enabled: () => !!ownFile, run: onrename },
      { id: 'editor.delete', group: 'Editor', title: 'Delete file…', enabled: () => !!ownFile, run: ondelete },
    ),
  );
</script>

<svelte:window bind:innerWidth={windowWidth} />

<section class="editor" aria-label="Editor">
  {#if showsList}
    <FileList
      {workspace}
      ownPath={ownFile?.ref.path}
      takesFocus={wantsList === true}
      {onrename}
      {ondelete}
      onnew={() => (isNaming = true)}
      onbrowse={() => (wantsList = true)}
      onleave={leaveList}
    />
  {/if}
  <div class="file">
    {#if problem && !workspace.active?.problem}<InlineBanner warning>{problem}</InlineBanner>{/if}
    {#each workspace.active ? [workspace.active] : [] as file (file)}
      <FileBar
        {file}
        {showsList}
        ontogglelist={() => (wantsList = !showsList)}
        onresolved={() => (workspace.wantsFocus = true)}
      />
      <CodeEditor {file} {workspace} {fontSize} />
    {:else}
      <div class="empty">
        <strong>No file is open</strong>
        <p>
          {workspace.listing.paths.length > 0 ? 'Choose a file from the list' : 'Write a manifest here'}, or run
          <code>kubectl edit</code>
          or <code>lab edit FILE</code> in the terminal.
        </p>
        <Button onclick={() => (isNaming = true)}>Create a file</Button>
      </div>
    {/each}
  </div>
</section>
{#if isNaming || renaming}<FileNameDialog
    current={renaming?.ref.path}
    onname={(path) => (renaming ? workspace.rename(renaming, path) : workspace.create(path))}
    onclose={closeDialog}
  />{/if}

<style>
  .editor {
    display: flex;
    flex: 1;
    min-width: 0;
    min-height: 0;
  }
  .file {
    container: file / inline-size;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    overflow: hidden;
  }
  .empty {
    margin: auto;
    padding: 12px;
    text-align: center;
  }
  p {
    margin: 4px 0 12px;
    color: var(--muted);
    font-size: var(--size-2);
  }
</style>
