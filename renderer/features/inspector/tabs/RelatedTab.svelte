<script lang="ts">
  import { kindWord, kubectl, namespaceFlag } from '../../../../app/shared/kubectl.ts';
  import type { ObjectRef } from '../../../../app/contracts/explain/object-ref.ts';
  import { bridge } from '../../../bridge/bridge.ts';
  import { live } from '../../../state/live.svelte.ts';
  import TabBody from '../TabBody.svelte';
  import SelectLink from '../SelectLink.svelte';

  let { object }: { object: ObjectRef } = $props();
  const related = live(() => bridge.request('object:related', { object }), 2_000);
  const command = $derived.by(() => {
    const kinds = (related.value ?? []).flatMap(({ objects }) => objects.map((one) => kindWord(one.object.kind)));
    if (kinds.length === 0) return kubectl('describe', object);
    const unique = kinds.filter((kind, index) => kinds.indexOf(kind) === index);
    return `kubectl get ${unique.join(',')}${namespaceFlag(object.namespace) || ' -A'} -o wide`;
  });
</script>

<TabBody {command} error={related.error}>
  {#if related.value?.length === 0}<p class="note">No related objects found.</p>{/if}
  {#each related.value ?? [] as { relation, objects, omitted } (relation)}
    <h3>{relation}</h3>
    <ul>
      {#each objects as { object: other, isMissing }, index (index)}
        <li>
          <span class="note">{other.kind}</span>
          {#if isMissing}{other.name} <span class="missing">does not exist</span>{:else}<SelectLink
              target={other}
              text={other.name}
            />{/if}
          {#if other.namespace && other.namespace !== object.namespace}<span class="note">
              in {other.namespace}
            </span>{/if}
        </li>
      {/each}
      {#if omitted > 0}<li class="note">and {omitted} more</li>{/if}
    </ul>
  {/each}
</TabBody>

<style>
  li {
    padding: 3px 0;
  }
  .missing {
    color: var(--bad);
  }
</style>
