<script lang="ts">
  import { kubectl } from '../../../../app/shared/kubectl.ts';
  import type { ObjectRef } from '../../../../app/contracts/explain/object-ref.ts';
  import { bridge } from '../../../bridge/bridge.ts';
  import { live } from '../../../state/live.svelte.ts';
  import TabBody from '../TabBody.svelte';
  import Button from '../../../ui/Button.svelte';
  import FieldDiff from './FieldDiff.svelte';

  const TITLES = { created: 'Created', earliest: 'Earliest known version, written', changed: 'Changed' };

  let { object }: { object: ObjectRef } = $props();
  let reveal = $state(false);
  let withStatus = $state(false);
  const history = live(() => bridge.request('object:history', { object, reveal, withStatus }), 2_000);
</script>

<TabBody command={kubectl('get', object, '-o yaml --watch --show-managed-fields')} error={history.error}>
  {#snippet tools()}
    {#if object.kind === 'Secret'}
      <Button onclick={() => (reveal = !reveal)}>{reveal ? 'Hide values' : 'Show values'}</Button>
    {:else}
      <Button pressed={withStatus} onclick={() => (withStatus = !withStatus)}>Include status changes</Button>
    {/if}
  {/snippet}
  <ol class="rows">
    {#each history.value ?? [] as { resourceVersion, age, type, managers, changes }, index (index)}
      <li>
        <div class="spread">
          <strong>{TITLES[type]}{managers.length > 0 ? ` by ${managers.join(', ')}` : ''}</strong>
          <span class="note" title="resourceVersion {resourceVersion}">{age} ago</span>
        </div>
        {#each changes as change, at (at)}<FieldDiff {change} showManager={managers.length > 1} />{/each}
      </li>
    {/each}
  </ol>
</TabBody>

<style>
  strong {
    font-weight: 600;
  }
</style>
