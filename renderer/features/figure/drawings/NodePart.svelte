<script lang="ts">
  import type { NodeFigure } from '../../../../app/contracts/lab/figure.ts';
  import { figureScene } from '../../../../app/shared/inside-node/figure-scene.ts';
  import NodeDrawing from '../../inside/node/NodeDrawing.svelte';

  const { drawing }: { drawing: NodeFigure } = $props();
</script>

<NodeDrawing scene={figureScene(drawing)} />
