<script lang="ts">
  import { kubectl } from '../../../../app/shared/kubectl.ts';
  import type { ObjectRef } from '../../../../app/contracts/explain/object-ref.ts';
  import { bridge } from '../../../bridge/bridge.ts';
  import { live } from '../../../state/live.svelte.ts';
  import TabBody from '../TabBody.svelte';
  import Button from '../../../ui/Button.svelte';

  let { object }: { object: ObjectRef } = $props();
  let reveal = $state(false);
  const yaml = live(() => bridge.request('object:yaml', { object, reveal }));
  const lines = $derived((yaml.value ?? '').trimEnd().split('\n').map(splitLine));

  function splitLine(line: string): { indent: string; key: string; rest: string } {
    const [, indent = '', key = '', rest = line] = /^( *(?:- )*)([\w./-]+:(?= |$))?(.*)$/.exec(line) ?? [];
    return { indent, key, rest };
  }
</script>

{#snippet secretTools()}
  <Button onclick={() => (reveal = !reveal)}>{reveal ? 'Hide values' : 'Show values'}</Button>
  {#if reveal}<span>They are base64-encoded, not encrypted.</span>{/if}
{/snippet}

<TabBody
  command={kubectl('get', object, '-o yaml')}
  error={yaml.error}
  tools={object.kind === 'Secret' ? secretTools : undefined}
>
  {#each lines as { indent, key, rest }, index (index)}
    <div class="line" style:--hang="{indent.length + 2}ch">
      <span class="text key">{indent}{key}</span><span class="text">{rest}</span>
    </div>
  {/each}
</TabBody>

<style>
  .line {
    min-height: 1.6em;
    padding-left: var(--hang);
    font: var(--size-1) / 1.6 var(--mono);
    text-indent: calc(-1 * var(--hang));
  }
  .key {
    color: var(--accent);
  }
</style>
