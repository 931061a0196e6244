<script lang="ts">
  import { asText } from '../../../../app/shared/inside-node/as-text.ts';
  import type { NodeScene } from '../../../../app/shared/inside-node/scene.ts';

  const { scene }: { scene: NodeScene } = $props();
</script>

<table>
  <thead><tr><th scope="col">Name</th><th scope="col">Asked for</th><th scope="col">In effect</th></tr></thead>
  <tbody>
    {#each asText(scene) as [name, askedFor, inEffect], index (index)}
      <tr><th scope="row">{name}</th><td>{askedFor}</td><td>{inEffect}</td></tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
    font-size: var(--size-2);
  }
  th,
  td {
    padding: 3px 6px;
    border-bottom: 1px solid var(--hairline);
    text-align: left;
    overflow-wrap: anywhere;
  }
  th {
    font-weight: 600;
  }
</style>
