<script lang="ts">
  import BookOpen from '@lucide/svelte/icons/book-open';
  import FileCode from '@lucide/svelte/icons/file-code';
  import type { HostState } from '../../../app/contracts/ipc/index.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import { hostWarnings } from '../../state/status.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import PaneHint from '../../ui/PaneHint.svelte';
  import { useTerminals } from '../terminal/terminals.svelte.ts';
  import { SIMULATED_RELEASE } from '../../../app/contracts/practice/index.ts';

  /** Takes the place of the status bar, which would say what is broken. */
  interface Props {
    bridge: Bridge;
    hosts: readonly HostState[];
    offersEditor: boolean;
  }
  let { bridge, hosts, offersEditor }: Props = $props();
  const terminals = useTerminals();
  const { stage } = $derived.by(useSession());
  const ABOUT = `This task has its own simulated Kubernetes ${SIMULATED_RELEASE} cluster. Reach a node with ssh NODE.`;
  const warning = $derived(hostWarnings(hosts).join(' · '));
  const openDocs = (): Promise<void> =>
    notices.attempt(() => bridge.request('shell:openExternal', { url: 'https://kubernetes.io/docs/' }));

  function toggleEditor(): void {
    commands.run('pane.restore');
    stage.tab = stage.tab === 'editor' ? 'architecture' : 'editor';
    if (stage.tab !== 'editor') terminals.focus();
  }

  // Replaces the command that maximizes the diagram.
  $effect(() =>
    commands.register({
      id: 'pane.diagram',
      title: 'Show or hide the editor',
      group: 'View',
      shortcut: 'F9',
      enabled: () => offersEditor,
      run: toggleEditor,
    }),
  );
</script>

<div class="bar">
  <span role="status" class:warning>{warning || ABOUT}</span>
  {#if offersEditor}
    <Button kind="quiet" pressed={stage.tab === 'editor'} onclick={toggleEditor}><FileCode size={13} />Editor</Button>
  {/if}
  <Button kind="quiet" onclick={openDocs}><BookOpen size={13} />Kubernetes docs</Button>
  <PaneHint onrestore={commands.find('pane.restore')?.run} />
</div>

<style>
  .bar {
    display: flex;
    flex: none;
    align-items: center;
    gap: 12px;
    padding: 2px 20px;
    border-top: 1px solid var(--hairline);
    color: var(--muted);
    font-size: var(--size-1);
    white-space: nowrap;
  }
  [role='status'] {
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .warning {
    color: var(--warn);
    font-weight: 600;
  }
</style>
