<script lang="ts">
  import { untrack, type ComponentProps } from 'svelte';
  import { useEditor } from '../features/editor/editor.ts';
  import { openFileCommand } from '../features/editor/file-commands.ts';
  import Terminals from '../features/terminal/Terminals.svelte';
  import { useTerminals } from '../features/terminal/terminals.svelte.ts';
  import TypeAheadField from '../features/terminal/TypeAheadField.svelte';
  import type { WorkspacesState } from '../features/workspace/workspaces.svelte.ts';
  import { commands } from '../state/commands.svelte.ts';

  /** The shell starts while the cluster settles. It is hidden until then, so that no command meets a half-made cluster. */
  interface Props {
    app: ComponentProps<typeof Terminals>['app'];
    workspaces: Pick<WorkspacesState, 'current' | 'isLive' | 'canRunShell'>;
  }
  let { app, workspaces }: Props = $props();
  const editor = useEditor();
  const terminals = useTerminals();
  const examConditions = $derived(workspaces.current?.examConditions);
  // The base host is part of the simulator, so it cannot be reached earlier.
  const canStart = $derived(examConditions ? workspaces.isLive : workspaces.canRunShell);
  const hasFiles = $derived(canStart && terminals.where !== undefined && !examConditions);

  $effect(() => (hasFiles ? commands.register(openFileCommand) : undefined));
  // A hidden terminal could not take the focus when it started.
  $effect(() => {
    if (workspaces.isLive && document.activeElement?.matches('body, [aria-haspopup=menu]'))
      untrack(() => terminals.focus());
  });
</script>

{#if terminals.typeAhead.isCatching}<TypeAheadField />{/if}
{#if workspaces.current && canStart}
  <div class={{ starting: !workspaces.isLive }} inert={!workspaces.isLive}>
    <Terminals
      {app}
      {editor}
      {examConditions}
      workspace={workspaces.current.id}
      folder={workspaces.current.playground?.folder}
    />
  </div>
{/if}

<style>
  div {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
  }
  /* It has its final size, so the shell needs no resize, and leaves the pane to what is shown meanwhile. */
  .starting {
    position: absolute;
    inset: 0;
    visibility: hidden;
  }
</style>
