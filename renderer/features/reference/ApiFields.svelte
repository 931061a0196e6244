<script lang="ts">
  import type { SchemaSource } from '../../../app/manifest/schema.ts';
  import { LOCAL } from '../../../app/contracts/lab/machine.ts';
  import Loading from '../../ui/Loading.svelte';
  import Command from '../lab/Command.svelte';
  import { fieldsOf, schemaAt } from './api-fields.ts';
  import ReferenceRow from './ReferenceRow.svelte';

  let { path, source, onopen }: { path: string; source: SchemaSource; onopen: (path: string) => void } = $props();
  const parent = $derived(path.slice(0, Math.max(0, path.lastIndexOf('.'))));
</script>

<h3>{path}</h3>
{#await schemaAt(path, source)}
  <Loading />
{:then schema}
  {#if schema}
    {#if parent}<p><code>{schema.typeName}</code></p>{/if}
    <p class="description">{schema.spec.description}</p>
    <Command command="kubectl explain {path.replace(/^\w+/, (kind) => kind.toLowerCase())}" machine={LOCAL} />
    {#if parent}<ReferenceRow title="↑ {parent}" onclick={() => onopen(parent)} />{/if}
    {#each fieldsOf(schema) as { name, type, isRequired } (name)}
      <ReferenceRow
        title={name}
        note={isRequired ? `${type}, required` : type}
        onclick={() => onopen(`${path}.${name}`)}
      />
    {/each}
  {:else}
    <p>The fields come from the cluster. Open a chapter or a playground whose API server is running.</p>
  {/if}
{/await}

<style>
  h3 {
    margin: 8px 0;
    font-size: var(--size-4);
    overflow-wrap: anywhere;
  }
  .description {
    line-height: 1.55;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
