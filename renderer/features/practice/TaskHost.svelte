<script lang="ts">
  import { BASE_HOST, TASK_HOME, TASK_HOST } from '../../../app/contracts/practice/index.ts';
  import Command from '../lab/Command.svelte';
</script>

<div role="note" aria-label="Host">
  <p>Do this task on its host. Your folder there is <code>{TASK_HOME}</code>.</p>
  <Command command="ssh {TASK_HOST}" machine={BASE_HOST} />
</div>

<style>
  div {
    margin-bottom: 16px;
  }
  p {
    margin: 0 0 6px;
    color: var(--muted);
    font-size: var(--size-2);
  }
</style>
