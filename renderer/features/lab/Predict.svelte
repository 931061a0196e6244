<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import { tick, untrack } from 'svelte';
  import type { Block } from '../../../app/contracts/lab/index.ts';
  import { verdictOn } from '../../../app/shared/prediction-verdict.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Prose from '../../ui/Prose.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import Choices from './Choices.svelte';
  import Html from './Html.svelte';
  import { useLab } from './lab.svelte.ts';
  import PointAt from './PointAt.svelte';
  import { pointKindOf, roleOf, titleOf } from './pointing.ts';

  /** The journey has arrived by then, and the next step has not taken the view yet. */
  const REPLAY_DELAY_MS = 1_500;

  let { block }: { block: Extract<Block, { type: 'predict' }> } = $props();
  const lab = useLab();
  const { stage } = $derived.by(useSession());
  const guess = $derived(lab.chapter.predictions[block.id]);
  const stepState = $derived(lab.chapter.steps.find(({ id }) => id === block.step)?.state);
  const wasOpenAtFirst = untrack(() => stepState === 'open');
  let isRevealed = $state(!wasOpenAtFirst);
  // The result waits until the map has shown it. One that was pointed at says where to look instead.
  $effect(() => {
    if (stepState === 'open') isRevealed = false;
    else if (block.point || !stage.playback.isSlowed) isRevealed = true;
  });
  const verdict = $derived(isRevealed ? verdictOn(block, lab.chapter.predictions) : undefined);
  const isLatestDone = $derived(lab.chapter.steps.findLast(({ state }) => state === 'done')?.id === block.step);
  /** The replay is of the last command, so it is offered only until another step is done. */
  const canReplay = $derived(block.point !== undefined && wasOpenAtFirst && isLatestDone);
  let text = $state('');
  let card: HTMLElement;

  function submit(event?: Event): void {
    event?.preventDefault();
    if (text.trim() !== '') void save(text);
  }

  async function save(said: string): Promise<void> {
    card.focus({ preventScroll: true });
    await lab.send('lab:predict', { id: block.id, text: said });
    await tick();
    // The keyboard's next stop is the terminal, from where the step cannot be scrolled to.
    if (block.point || !card?.matches(':focus-visible')) return;
    document.getElementById(`step-${block.step}`)?.scrollIntoView({ block: 'nearest' });
    card.scrollIntoView({ block: 'nearest' });
  }

  function replay(): void {
    commands.run('view.replay');
  }

  $effect(() => {
    if (!canReplay || guess === undefined || matchMedia('(prefers-reduced-motion)').matches) return;
    const timer = setTimeout(() => stage.playback.isReplaying || stage.room.isFolded || replay(), REPLAY_DELAY_MS);
    return () => clearTimeout(timer);
  });
</script>

<div
  bind:this={card}
  class="predict"
  role="group"
  aria-label="Prediction"
  tabindex="-1"
  data-predicts={guess === undefined ? `step-${block.step}` : undefined}
>
  <p class="label">Predict</p>
  <Html html={block.html} />
  {#if guess === undefined && stepState === 'open' && block.point}
    <PointAt kind={pointKindOf(block.point)} onpick={save} />
  {:else if guess === undefined && stepState === 'open' && block.choice}
    <Choices options={block.choice.options} given={undefined} verdict={undefined} isLocked={false} onchoose={save} />
  {:else if guess === undefined && stepState === 'open'}
    <form onsubmit={submit}>
      <input
        class="ui-input"
        aria-label="Your prediction"
        placeholder="A guess is fine"
        maxlength="1000"
        bind:value={text}
      />
      <Button onclick={submit}>Save</Button>
    </form>
  {:else}
    <dl>
      {#if guess !== undefined}
        <dt>{block.point ? 'You chose' : 'You said'}</dt>
        <dd>
          {block.point ? titleOf(guess) : guess}{#if verdict}. <span class={verdict.tone}>{verdict.text}</span>{/if}
          {#if block.point && verdict?.tone === 'wrong'}{roleOf(guess)}{/if}
        </dd>
      {/if}
      <dt>Result</dt>
      <dd>
        {#if isRevealed}<Prose text={block.answer} />{:else if stepState === 'open'}Do the step to find out.{:else}Watch
          the map.{/if}
      </dd>
    </dl>
    {#if canReplay}<p class="replay">
        <Button onclick={replay}><Play size={14} /> Replay the last command</Button>
      </p>{/if}
  {/if}
</div>

<style>
  .predict {
    margin: 16px 0;
    padding: 12px 14px;
    border-radius: var(--radius-l);
    background: var(--panel);
  }
  .label {
    margin: 0 0 2px;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 600;
  }
  form {
    display: flex;
    gap: 8px;
  }
  input {
    flex: 1;
    width: 0;
    font-size: var(--size-2);
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: baseline;
    gap: 4px 12px;
    margin: 0;
  }
  dt {
    color: var(--muted);
    font-size: var(--size-2);
  }
  .right {
    color: var(--good);
  }
  .wrong {
    color: var(--warn);
  }
  .open {
    color: var(--muted);
  }
  .replay {
    margin: 8px 0 0;
  }
  dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
</style>
