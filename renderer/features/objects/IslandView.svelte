<script lang="ts">
  import type { OwnerColors } from '../../../app/shared/diagram/workloads.ts';
  import AppCard from './AppCard.svelte';
  import Arrows from './Arrows.svelte';
  import { objectsIn } from './grouping.ts';
  import type { LitMatches } from './lit-matches.ts';
  import ObjectCard from './ObjectCard.svelte';
  import PodBlock from './PodBlock.svelte';
  import type { PlacedIsland } from './regions.ts';
  import { boxStyle } from '../../../app/shared/diagram/geometry.ts';
  import './cards.css';

  interface Props {
    island: PlacedIsland;
    colors: OwnerColors;
    lit: LitMatches | undefined;
    /** The ids of the objects that appeared last. */
    newest: ReadonlySet<string>;
    ontoggle: (app: string, isOpen: boolean) => void;
  }
  const { island, colors, lit: litAnywhere, newest, ontoggle }: Props = $props();
  // Each layout places the island anew. These stay the same, so its cards are left alone.
  const content = $derived(island.content);
  const height = $derived(island.height);
  const blocks = $derived(content.blocks.length === 1 ? [{ ...content.blocks[0]!, height }] : content.blocks);
  // Each new graph has new matches. The islands without any need not hear of them.
  const lit = $derived(
    litAnywhere && blocks.flatMap(objectsIn).some(({ id }) => litAnywhere.ids.has(id)) ? litAnywhere : undefined,
  );
</script>

<div class="island" style={boxStyle(island)}>
  {#if blocks.length > 1 && blocks[0]!.members[0]!.partOf}<div class="unfolded"></div>{/if}
  {#each blocks as block (block.id)}
    {const node = $derived(block.members[0]!)}
    {const color = $derived(colors.get(node.version ?? '') ?? colors.get(node.workload ?? ''))}
    {#if node.app}<AppCard {block} app={node.app} {colors} {lit} {ontoggle} />
    {:else if block.isPods}<PodBlock {block} {color} {lit} />
    {:else}<ObjectCard {block} {color} {lit} isNew={newest.has(node.id) && node.health !== 'idle'} />{/if}
  {/each}
  <Arrows connectors={content.connectors} />
</div>

<style>
  .island {
    position: absolute;
    contain: layout size style;
  }
  .unfolded {
    position: absolute;
    inset: -5px;
    border: 1px solid var(--muted);
    border-radius: 11px;
  }
</style>
