<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import X from '@lucide/svelte/icons/x';
  import { commands } from '../../state/commands.svelte.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import InlineBanner from '../../ui/InlineBanner.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { useEditor } from './editor.ts';
  import type { OpenFile } from './open-file.svelte.ts';
  import { baseName, canApply, isAbsolute } from './paths.ts';

  interface Props {
    file: OpenFile;
    showsList: boolean;
    ontogglelist: () => void;
    /** A conflict's buttons are gone, so the focus needs a new place. */
    onresolved: () => void;
  }
  let { file, showsList, ontogglelist, onresolved }: Props = $props();
  const editor = useEditor();
  const session = useSession();
  const usesGit = $derived(session().chapter?.usesGit);
  const isWaitedFor = $derived(file.waitingRequest !== undefined);
  const shownPath = $derived(isAbsolute(file.ref.path) ? baseName(file.ref.path) : file.ref.path);
  const name = $derived(shownPath.replace(/^kubectl.*-edit-\d+\.\w+$/, 'kubectl edit'));
  const isManifest = $derived(!isWaitedFor && canApply(file.ref.path, file.text));

  const save = (overwrite = false) => notices.attempt(() => editor.save(file, { overwrite }), 'The file was not saved');
  const kubectl = (verb: 'diff' | 'apply') =>
    notices.attempt(() => editor.runKubectl(verb, file), `kubectl ${verb} was not run`);
  const close = () => notices.attempt(() => editor.close(file));

  function saveWithLf(): void {
    void notices.attempt(() => file.save({ toLf: true }), 'The file was not saved');
    onresolved();
  }

  function resolveConflict(kept: 'disk' | 'mine'): void {
    if (kept === 'disk') file.revert();
    else void save(true);
    onresolved();
  }

  $effect(() =>
    commands.register(
      // In a terminal Ctrl+S belongs to the program there.
      {
        id: 'editor.save',
        group: 'Editor',
        title: 'Save file',
        shortcut: 'Mod+S',
        enabled: () => !document.activeElement?.closest('.xterm'),
        run: () => save(),
      },
      {
        id: 'editor.diff',
        group: 'Editor',
        title: 'Diff file against the cluster',
        enabled: () => isManifest,
        run: () => kubectl('diff'),
      },
      {
        id: 'editor.apply',
        group: 'Editor',
        title: 'Apply file',
        shortcut: 'Mod+Shift+Enter',
        enabled: () => isManifest,
        run: () => kubectl('apply'),
      },
    ),
  );
</script>

<div class={['bar', { waiting: isWaitedFor }]}>
  <button
    type="button"
    class="ui-trigger"
    title={file.ref.path}
    aria-label="Files: {name}"
    aria-expanded={showsList}
    onclick={ontogglelist}
  >
    <strong>{name}</strong>
    {#if showsList}<ChevronLeft size={13} />{:else}<ChevronDown size={13} />{/if}
  </button>
  <p>
    <span>
      {#if isWaitedFor}The terminal is waiting.{:else if !file.exists}Not on disk{:else if file.isDirty}Unsaved{/if}
    </span>
  </p>
  {#if isWaitedFor}
    <Button onclick={close}>Cancel</Button>
    <Button kind="primary" onclick={() => save()}>Save and close</Button>
  {:else}
    <Button kind={usesGit ? 'primary' : 'plain'} disabled={file.exists && !file.isDirty} onclick={() => save()}>
      Save
    </Button>
    {#if isManifest}
      <Button title="Diff: save and run kubectl diff" onclick={() => kubectl('diff')}>Diff</Button>
      <Button
        title="Apply: save and run kubectl apply"
        kind={usesGit ? 'plain' : 'primary'}
        onclick={() => kubectl('apply')}
      >
        Apply
      </Button>
    {/if}
    <Button kind="quiet" title="Close file" onclick={close}><X size={14} /></Button>
  {/if}
</div>
{#if file.problem}
  <InlineBanner warning>{file.problem}</InlineBanner>
{:else if file.hasConflict}
  <InlineBanner warning>
    This file changed on disk while you were editing it.
    {#snippet actions()}
      <Button onclick={() => resolveConflict('disk')}>Load from disk</Button>
      <Button onclick={() => resolveConflict('mine')}>Save my version</Button>
    {/snippet}
  </InlineBanner>
{:else if file.disk.hasLoneCr}
  <InlineBanner warning>
    Lines of this file end in CR alone, so kubectl would skip every object after the first.
    {#snippet actions()}
      <Button onclick={saveWithLf}>Save with LF line ends</Button>
    {/snippet}
  </InlineBanner>
{:else if isWaitedFor && file.rejection}
  <InlineBanner warning>
    <span class="rejection" title={file.rejection}><b>Your change was rejected.</b> {file.rejection}</span>
  </InlineBanner>
{/if}

<style>
  .bar {
    display: flex;
    flex: none;
    align-items: center;
    gap: 4px;
    padding: 4px 8px;
    border-bottom: 1px solid var(--hairline);
  }
  .waiting {
    background: var(--accent-tint);
  }
  p {
    display: flex;
    flex: 1;
    margin: 0;
    overflow: hidden;
    color: var(--muted);
    font-size: var(--size-2);
    white-space: nowrap;
  }
  strong {
    overflow: hidden;
    text-overflow: ellipsis;
    color: var(--ink);
    font-weight: 600;
  }
  .rejection {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  @container file (width < 420px) {
    p span {
      display: none;
    }
  }
</style>
