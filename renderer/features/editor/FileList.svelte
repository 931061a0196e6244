<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import FilePlus from '@lucide/svelte/icons/file-plus';
  import { RadioGroup } from 'bits-ui';
  import { onMount } from 'svelte';
  import { bridge } from '../../bridge/bridge.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import type { ContextMenuItem } from '../../ui/context-menu-item.ts';
  import ContextMenu from '../../ui/ContextMenu.svelte';
  import Menu from '../../ui/Menu.svelte';
  import type { EditorWorkspace } from './editor-workspace.svelte.ts';
  import { useEditor } from './editor.ts';
  import { baseName, isAbsolute } from './paths.ts';

  interface Props {
    workspace: EditorWorkspace;
    /** The file that Rename and Delete apply to. */
    ownPath: string | undefined;
    takesFocus: boolean;
    /** A file is opened, and the learner goes on using the list. */
    onbrowse: () => void;
    /** A file was picked, or Escape pressed. */
    onleave: () => void;
    onnew: () => void;
    onrename: () => void;
    ondelete: () => void;
  }
  let { workspace, ownPath, takesFocus, onbrowse, onleave, onnew, onrename, ondelete }: Props = $props();
  const editor = useEditor();

  let originals = $state.raw<readonly string[]>([]);
  onMount(() =>
    notices.attempt(async () => (originals = (await bridge.request('lab:original-files')).map(({ path }) => path))),
  );
  const restoreItems = $derived(
    originals
      .filter((path) => path === ownPath || !workspace.listing.paths.includes(path))
      .map((path) => ({
        label: `Restore the original ${baseName(path)}`,
        run: () => notices.attempt(() => editor.restoreOriginal(path)),
      })),
  );

  const folderOf = (path: string): string =>
    isAbsolute(path) ? 'Other files' : path.slice(0, path.lastIndexOf('/') + 1);
  const byName = new Intl.Collator('en', { numeric: true }).compare;
  const paths = $derived.by(() => {
    const open = workspace.files.filter(
      (file) => file.isDirty || file === workspace.active || isAbsolute(file.ref.path),
    );
    const all = [...new Set([...workspace.listing.paths, ...open.map(({ ref }) => ref.path)])];
    return all.sort((a, b) => folderOf(a).localeCompare(folderOf(b), 'en') || byName(a, b));
  });

  function open(path: string): Promise<void> {
    onbrowse();
    return notices.attempt(() => workspace.open(path), 'The file could not be opened');
  }

  async function pick(event: Event, path: string): Promise<void> {
    // The group would open it a second time.
    event.preventDefault();
    await open(path);
    if (workspace.active?.ref.path === path) onleave();
  }

  let list: HTMLElement;
  onMount(() => {
    if (takesFocus) list.querySelector<HTMLElement>('[aria-checked="true"]')?.focus();
  });
  $effect(() => {
    if (workspace.active) list.querySelector('[aria-checked="true"]')?.scrollIntoView({ block: 'nearest' });
  });

  let rightClicked = $state<string>();
  function contextItems(): ContextMenuItem[] {
    // Until the clicked file is open, these would act on another one.
    const disabled = ownPath === undefined || ownPath !== rightClicked;
    return [
      { label: 'New file…', run: onnew },
      { label: 'Rename…', shortcut: 'F2', separated: true, disabled, run: onrename },
      { label: 'Delete…', shortcut: 'Del', danger: true, disabled, run: ondelete },
    ];
  }

  function onkeydown({ key, target }: KeyboardEvent): void {
    if (key === 'Escape') onleave();
    // The focus can rest on a file that did not open, such as an image.
    if ((target as HTMLElement).ariaChecked !== 'true') return;
    if (key === 'F2') onrename();
    if (key === 'Delete') ondelete();
  }
</script>

<div class="files" bind:this={list}>
  <div class="head">
    <span>Files</span>
    <Button kind="quiet" title="New file" onclick={onnew}><FilePlus size={14} /></Button>
    {#if ownPath}
      <Menu
        label="File actions"
        align="start"
        items={[
          { label: `Rename ${baseName(ownPath)}…`, run: onrename },
          ...restoreItems,
          { label: `Delete ${baseName(ownPath)}…`, run: ondelete, danger: true },
        ]}
      >
        <Ellipsis size={14} />
      </Menu>
    {/if}
  </div>
  <ContextMenu label="File actions" items={contextItems}>
    <RadioGroup.Root
      aria-label="Files"
      oncontextmenucapture={() => (rightClicked = undefined)}
      {onkeydown}
      bind:value={() => workspace.active?.ref.path ?? '', open}
    >
      {#each paths as path, index (path)}
        {const folder = $derived(folderOf(path))}
        {const isDirty = $derived(workspace.find(path)?.isDirty)}
        {#if folder !== folderOf(paths[index - 1] ?? '')}<p class="folder" title={folder}>{folder}</p>{/if}
        <RadioGroup.Item
          value={path}
          title={path}
          onclick={(event) => pick(event, path)}
          oncontextmenu={() => {
            rightClicked = path;
            void open(path);
          }}
          aria-label={isDirty ? `${path}, unsaved` : path}
        >
          <span class={['name', { nested: folder !== '' }]}>{baseName(path)}</span>
          {#if isDirty}<span class="dot"></span>{/if}
        </RadioGroup.Item>
      {/each}
      {#if workspace.listing.isTruncated}<p>More files are not listed. Open them with <code>lab edit</code>.</p>{/if}
    </RadioGroup.Root>
  </ContextMenu>
</div>

<style>
  .files {
    display: flex;
    flex: none;
    flex-direction: column;
    width: min(220px, 35%);
    border-right: 1px solid var(--hairline);
    font-size: var(--size-2);
  }
  .head {
    display: flex;
    flex: none;
    align-items: center;
    height: 36px;
    padding: 0 4px 0 12px;
    color: var(--muted);
    font-weight: 500;
  }
  .files :global([role='radiogroup']) {
    flex: 1;
    padding: 0 4px 4px;
    overflow-y: auto;
  }
  .files :global([role='radio']) {
    display: flex;
    align-items: center;
    gap: 4px;
    width: 100%;
    height: 24px;
    padding: 0 8px;
    border: 0;
    border-radius: var(--radius-s);
    background: none;
    text-align: left;
    outline-offset: -2px;
  }
  .files :global([role='radio']:hover) {
    background: var(--hover);
  }
  .files :global([role='radio'][aria-checked='true']) {
    background: var(--accent-tint);
    color: var(--accent);
  }
  .name,
  .folder {
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .nested {
    padding-left: 8px;
  }
  p {
    margin: 8px 8px 2px;
    color: var(--muted);
  }
  .head span {
    flex: 1;
  }
  .dot {
    width: 6px;
    height: 6px;
    border-radius: 50%;
    background: currentColor;
  }
</style>
