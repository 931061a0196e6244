<script lang="ts">
  import ControllerDrawing from './ControllerDrawing.svelte';
  import type { DrawingProps } from './drawing-props.ts';

  const { inside, cluster, isStopped }: DrawingProps = $props();
</script>

<ControllerDrawing
  inside={{ ...inside, reconciles: inside.cloud?.reconciles ?? [], loops: inside.cloud?.loops }}
  {cluster}
  {isStopped}
  isCloud
/>
