<script lang="ts">
  import { kindWord, namespaceFlag, shellWord } from '../../../../app/shared/kubectl.ts';
  import type { ObjectRef } from '../../../../app/contracts/explain/object-ref.ts';
  import { bridge } from '../../../bridge/bridge.ts';
  import { live } from '../../../state/live.svelte.ts';
  import TabBody from '../TabBody.svelte';

  let { object }: { object: ObjectRef } = $props();
  const events = live(() => bridge.request('object:events', { object }));
  const command = $derived(
    `kubectl events --for ${kindWord(object.kind)}/${shellWord(object.name)}${namespaceFlag(object.namespace)}`,
  );
</script>

<TabBody {command} error={events.error}>
  {#if events.value?.length === 0}<p class="note">No events. Kubernetes keeps them for one hour.</p>{/if}
  <ul class="rows">
    {#each events.value ?? [] as { id, isWarning, reason, message, source, count, age } (id)}
      <li>
        <div class="spread">
          <span>
            <strong class={{ warning: isWarning }}>{isWarning ? 'Warning: ' : ''}{reason}</strong>
            <span class="note">{source}</span>
          </span>
          <span class="note">{count > 1 ? `${count}× · ` : ''}{age} ago</span>
        </div>
        <p>{message}</p>
      </li>
    {/each}
  </ul>
</TabBody>

<style>
  strong {
    font-weight: 600;
  }
  .warning {
    color: var(--warn);
  }
</style>
