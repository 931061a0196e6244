<script lang="ts">
  import { kubectlLogs } from '../../../../app/shared/kubectl.ts';
  import type { ObjectContainer } from '../../../../app/contracts/explain/object-details.ts';
  import { bridge } from '../../../bridge/bridge.ts';
  import { live } from '../../../state/live.svelte.ts';
  import TabBody from '../TabBody.svelte';
  import Button from '../../../ui/Button.svelte';

  const FOLLOW_MARGIN_PX = 40;

  let { containers }: { containers: readonly ObjectContainer[] } = $props();
  let chosen = $state<string>();
  let wantsPrevious = $state(false);
  let output = $state<HTMLElement>();

  const idOf = ({ pod, name }: ObjectContainer): string => `${pod.name} / ${name}`;
  const container = $derived(
    containers.find((one) => idOf(one) === chosen) ??
      containers.find(({ state }) => state !== 'Completed') ??
      containers[0],
  );
  const previous = $derived(wantsPrevious && Boolean(container?.restarts));
  const log = live(
    async () => container && bridge.request('object:logs', { pod: container.pod, container: container.name, previous }),
  );

  // Follows the end of the log, unless the learner has scrolled up.
  $effect.pre(() => {
    const panel = output?.closest('[role=tabpanel]');
    if (!log.value || !panel || panel.scrollHeight - panel.scrollTop - panel.clientHeight > FOLLOW_MARGIN_PX) return;
    requestAnimationFrame(() => panel.scrollTo({ top: panel.scrollHeight }));
  });
</script>

{#if container}
  <TabBody command={kubectlLogs(container.pod, container.name, previous)} error={log.error}>
    {#snippet tools()}
      <select class="ui-input" aria-label="Container" bind:value={() => idOf(container), (id) => (chosen = id)}>
        {#each containers.map(idOf) as id (id)}<option>{id}</option>{/each}
      </select>
      {#if container.restarts > 0}<Button pressed={previous} onclick={() => (wantsPrevious = !previous)}>
          Previous run
        </Button>{/if}
    {/snippet}
    {#if log.value === ''}<p class="note">The container has not logged anything.</p>{/if}
    <p class="text" bind:this={output}>{log.value}</p>
  </TabBody>
{/if}

<style>
  select {
    flex: 1;
    width: 0;
    height: 28px;
    text-overflow: ellipsis;
  }
</style>
