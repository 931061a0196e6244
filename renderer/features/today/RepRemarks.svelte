<script lang="ts">
  import type { Feedback } from '../../../app/contracts/lab/index.ts';
  import CheckFeedback from '../lab/CheckFeedback.svelte';

  let { remarks, isLive = true }: { remarks: readonly Feedback[]; isLive?: boolean } = $props();
</script>

<div role={isLive ? 'status' : undefined}>
  {#each remarks as remark, index (index)}<div class="remark"><CheckFeedback {...remark} /></div>{/each}
</div>

<style>
  .remark {
    margin: 0 0 16px;
  }
</style>
