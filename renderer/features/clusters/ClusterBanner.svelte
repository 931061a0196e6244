<script lang="ts">
  import Eye from '@lucide/svelte/icons/eye';
  import PencilLine from '@lucide/svelte/icons/pencil-line';
  import Container from '@lucide/svelte/icons/container';
  import type { AppState } from '../../state/app.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import ClusterQuestion from './ClusterQuestion.svelte';

  let { app }: { app: AppState } = $props();
  /** Changes are allowed in two steps. */
  let asking = $state(false);
  const kind = $derived(app.cluster.provider === 'kind' ? 'kind' : app.cluster.isReadOnly ? 'looking' : 'changing');
  const setUpStep = $derived(app.workspaces.current?.setUpStep);
  const go = (id: string, mayChange = false): void => {
    asking = false;
    void app.attempt(() => app.view(id, mayChange));
  };
</script>

{#if app.cluster.provider !== 'sim'}
  <div class="banner {kind}" role="region" aria-label="Cluster in use">
    {#if kind === 'kind'}
      <Container size={14} />
      <span>You are using the kind cluster <b>{app.cluster.name}</b> on this computer.</span>
    {:else if asking}
      <PencilLine size={14} />
      <span>Let the terminal and chapters change <b>{app.cluster.name}</b>?</span>
      <Button onclick={() => go(app.clusterId, true)}>Allow changes</Button>
      <Button kind="quiet" onclick={() => (asking = false)}>Cancel</Button>
    {:else if kind === 'looking'}
      <Eye size={14} />
      <span><b>{app.cluster.name}</b> is read-only. Nothing here can change it.</span>
      <Button kind="quiet" onclick={() => (asking = true)}>Allow changes…</Button>
    {:else}
      <PencilLine size={14} />
      <span>Terminal and chapters can change <b>{app.cluster.name}</b>.</span>
      <Button kind="quiet" onclick={() => go(app.clusterId)}>Make read-only</Button>
    {/if}
    <b role="status">{setUpStep ? `${setUpStep}…` : ''}</b>
    {#if !asking}<Button onclick={() => go('sim')}>Back to the simulated cluster</Button>{/if}
  </div>
  <ClusterQuestion bridge={app.bridge} />
{/if}

<style>
  .banner {
    display: flex;
    align-items: center;
    gap: 10px;
    padding: 4px 12px 4px 20px;
    border-bottom: 2px solid var(--warn);
    background: var(--warn-tint);
    color: var(--ink);
    font-size: var(--size-2);
  }
  .banner > span {
    flex: 1;
    min-width: 0;
  }
  .kind {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
  .changing {
    border-color: var(--bad);
    background: var(--bad-tint);
  }
  b {
    overflow-wrap: anywhere;
  }
</style>
