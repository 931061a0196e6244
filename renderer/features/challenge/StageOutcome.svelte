<script lang="ts">
  import type { ChallengeView, ReplayMoment } from '../../../app/contracts/ipc/challenges.ts';
  import Button from '../../ui/Button.svelte';

  interface Props {
    challenge: ChallengeView;
    onreplay: (moment: ReplayMoment) => void;
    oncheck: () => void;
  }
  let { challenge, onreplay, oncheck }: Props = $props();
  const { outcome, id, goal } = $derived(challenge.stage);
  const checkedLast = $derived(challenge.stages[challenge.stages.findIndex((stage) => stage.id === id) - 1]);
</script>

<div role="status">
  {#if challenge.checking}
    <p class="box">{challenge.checking}</p>
  {:else if outcome === 'passed'}
    <div class="box passed">
      <p>
        <strong>Passed.</strong>
        {checkedLast ? `So did the earlier stages. The cluster is as “${checkedLast.title}” left it.` : goal}
      </p>
      <Button onclick={oncheck}>Check again</Button>
    </div>
  {:else if outcome}
    {const { earlierStage, observed, expected, moment } = $derived(outcome)}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be reachable by keyboard) -->
    <div class="box failed" tabindex="0">
      <p>
        <strong>{earlierStage ? `“${earlierStage}” no longer passes.` : 'The last check failed.'}</strong>
        {observed}
      </p>
      <p><strong>Expected:</strong> {expected}</p>
      {#if moment}<Button onclick={() => onreplay(moment)}>Show that moment</Button>{/if}
    </div>
  {/if}
</div>

<style>
  .box {
    max-height: 32vh;
    margin: 0;
    padding: 10px var(--gutter);
    overflow: auto;
    border-top: 1px solid var(--hairline);
    outline-offset: -2px;
    background: var(--panel);
    font-size: var(--size-2);
    line-height: 1.5;
    overflow-wrap: anywhere;
  }
  .passed {
    background: var(--good-tint);
  }
  .failed {
    background: var(--bad-tint);
  }
  .box p {
    margin: 0 0 6px;
  }
  strong {
    font-weight: 620;
  }
</style>
