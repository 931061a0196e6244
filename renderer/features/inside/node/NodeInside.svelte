<script lang="ts">
  import type { ClusterSnapshot } from '../../../../app/contracts/ipc/index.ts';
  import type { NodePlace } from '../../../../app/shared/inside-node/place.ts';
  import Segments from '../../../ui/Segments.svelte';
  import Select from '../../../ui/Select.svelte';
  import { useSession } from '../../../workspace/session.svelte.ts';
  import LivePart from './LivePart.svelte';

  const PARTS = [
    { value: 'pods', label: 'Pods' },
    { value: 'setup', label: 'Set-up' },
    { value: 'network', label: 'Network' },
  ] as const;

  interface Props {
    place: NodePlace;
    cluster: ClusterSnapshot;
    onmove: (change: Partial<NodePlace>) => void;
  }
  const { place, cluster, onmove }: Props = $props();
  const { stage } = $derived.by(useSession());
  const { node, part, details } = $derived(place);
  const machines = $derived((cluster.machines ?? cluster.nodes).filter(({ role }) => role !== 'etcd'));
</script>

<div class="choices">
  <Segments label="Part of the node" options={PARTS} bind:value={() => part, (next) => onmove({ part: next })} />
  {#if machines.length > 1}
    <Select
      label="Shown node"
      options={machines.map(({ name }) => ({ value: name, label: name }))}
      value={node}
      onchange={(next) => onmove({ node: next })}
    />
  {/if}
</div>
{#if stage.step.heldBack.length > 0}
  <p>The inside of a node could give the answer away. You can look once you have found it.</p>
{:else}
  {#key `${node} ${part}`}
    <LivePart {node} {part} {details} {cluster} onunfold={(next) => onmove({ details: next })} />
  {/key}
{/if}

<style>
  .choices {
    display: flex;
    grid-area: choice;
    align-items: center;
    gap: 8px;
    max-width: 62cqw;
  }
  p {
    grid-area: drawing;
    place-self: center;
    padding: 0 24px;
    color: var(--muted);
    text-align: center;
  }
</style>
