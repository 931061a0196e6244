<script lang="ts">
  import Boxes from '@lucide/svelte/icons/boxes';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Folder from '@lucide/svelte/icons/folder';
  import Import from '@lucide/svelte/icons/import';
  import Plus from '@lucide/svelte/icons/plus';
  import { DEFAULT_PLAYGROUND, type WorkspaceSummary } from '../../../app/contracts/ipc/workspaces.ts';
  import { dialogs } from '../../state/dialogs.svelte.ts';
  import { formatAgo } from '../../ui/format.ts';
  import Menu from '../../ui/Menu.svelte';
  import type { PlaygroundActions } from '../playground/playground-actions.ts';
  import HomeRow from '../../ui/HomeRow.svelte';
  import HomeSection from '../../ui/HomeSection.svelte';

  interface Props {
    saved: readonly WorkspaceSummary[];
    playgrounds: PlaygroundActions;
    onopen: (id: string) => void;
  }
  let { saved, playgrounds, onopen }: Props = $props();
  const all = $derived(saved.filter(({ kind }) => kind === 'playground'));
</script>

<HomeSection title="Playground">
  {#if all.length === 0}
    <HomeRow
      title="Open the playground"
      description="An empty cluster with no steps to follow."
      workspace={DEFAULT_PLAYGROUND}
      onclick={() => onopen(DEFAULT_PLAYGROUND)}
    >
      {#snippet icon()}<Boxes size={20} color="var(--part-controller-manager)" />{/snippet}
    </HomeRow>
  {/if}
  {#each all as workspace (workspace.id)}
    {const Icon = $derived(workspace.playground?.folder ? Folder : Boxes)}
    <HomeRow
      title={workspace.title}
      description={workspace.openedAt ? `Opened ${formatAgo(Date.now() - workspace.openedAt)}` : 'Not opened yet'}
      workspace={workspace.id}
      onclick={() => onopen(workspace.id)}
    >
      {#snippet icon()}<Icon size={20} color="var(--part-controller-manager)" />{/snippet}
      {#snippet menu()}
        <Menu
          label="Actions for {workspace.title}"
          items={[
            { label: 'Rename…', run: () => dialogs.open({ name: 'rename-playground', playground: workspace }) },
            { label: 'Delete…', danger: true, run: () => playgrounds.delete(workspace) },
          ]}
        >
          <Ellipsis size={15} />
        </Menu>
      {/snippet}
    </HomeRow>
  {/each}
  <HomeRow
    title="New playground…"
    description="From a sample app or your own folder."
    onclick={() => dialogs.open({ name: 'new-playground' })}
  >
    {#snippet icon()}<Plus size={18} />{/snippet}
  </HomeRow>
  <HomeRow title="Import…" onclick={() => playgrounds.import()}>
    {#snippet icon()}<Import size={17} />{/snippet}
  </HomeRow>
</HomeSection>
