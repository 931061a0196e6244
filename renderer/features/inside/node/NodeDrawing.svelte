<script lang="ts">
  import type { NodeScene } from '../../../../app/shared/inside-node/scene.ts';
  import NetworkPart from './NetworkPart.svelte';
  import type { PartProps } from './part-props.ts';
  import PodsPart from './PodsPart.svelte';
  import SetupPart from './SetupPart.svelte';
  import './node.css';

  /** One part of a node, without its sentence. It knows no cluster, so that a figure can draw it too. */
  const { scene, onunfold }: PartProps<NodeScene> = $props();
</script>

<div class="node-drawing">
  {#if scene.part === 'pods'}<PodsPart {scene} {onunfold} />
  {:else if scene.part === 'setup'}<SetupPart {scene} {onunfold} />
  {:else}<NetworkPart {scene} />{/if}
</div>
