<script lang="ts">
  import { tick } from 'svelte';
  import type { QuestionView } from '../../../app/contracts/lab/index.ts';
  import Button from '../../ui/Button.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { placeholderOf } from './answer-placeholder.ts';
  import Choices from './Choices.svelte';
  import Html from './Html.svelte';
  import Ordering from './Ordering.svelte';
  import PointAt from './PointAt.svelte';
  import { nameOf } from './pointing.ts';

  const VERDICTS = {
    right: 'Correct.',
    wrong: 'Not quite.',
    pending: 'Saved. It will be checked when the cluster reaches this step.',
    // Its feedback says it all.
    unclear: '',
  };

  interface Props {
    question: QuestionView;
    draftKey: string;
    isLocked: boolean;
    /** The diagram takes an answer from the start. */
    pointsAtOnce?: boolean;
    onanswer: (answer: string | string[]) => Promise<void>;
  }
  let { question, draftKey, isLocked, pointsAtOnce = false, onanswer }: Props = $props();
  const { draftOrders } = $derived.by(useSession());
  const id = $props.id();
  let typed = $state<string>();
  let status = $state<HTMLElement>();
  const { given, options = [] } = $derived(question);
  const text = $derived(typed ?? (typeof given === 'string' ? given : ''));
  const isPointedAt = $derived(question.kind === 'choice' && question.point && text !== '' && !options.includes(text));
  // A kept order may belong to an earlier wording of the question.
  const ifCurrent = (kept: QuestionView['given']): readonly string[] | undefined =>
    typeof kept === 'object' && kept.length === options.length && options.every((item) => kept.includes(item))
      ? kept
      : undefined;
  const arranged = $derived(ifCurrent(draftOrders.get(draftKey)));
  const order = $derived(arranged ?? ifCurrent(given) ?? options);
  // A verdict is about the answer that was sent, not the one being edited.
  const verdict = $derived(
    String(typed ?? arranged ?? given) === String(given) || question.verdict === 'right' ? question.verdict : undefined,
  );

  async function send(answer: string | string[]): Promise<void> {
    const key = draftKey;
    await onanswer(answer);
    if (String(draftOrders.get(key)) === String(answer)) draftOrders.delete(key);
    await tick();
    status?.scrollIntoView({ block: 'nearest' });
  }

  function pick(target: string): void {
    typed = undefined;
    void send(nameOf(target));
  }

  function submit(event?: Event): void {
    event?.preventDefault();
    // In a rep, a double click would use up the second try.
    if (!isLocked && text.trim() !== '' && verdict !== 'unclear') void send(text);
  }
</script>

<div class="question" role="group" aria-labelledby={id}>
  <p {id} class="prompt"><Html inline html={question.prompt} /></p>
  {#if question.kind === 'text'}
    <form onsubmit={submit}>
      <input
        class="ui-input"
        aria-labelledby={id}
        aria-invalid={verdict === 'wrong'}
        placeholder={placeholderOf(question)}
        bind:value={() => text, (value) => (typed = value)}
        readonly={isLocked}
        maxlength="1000"
        spellcheck="false"
        autocomplete="off"
      />
      <Button kind={isLocked || text.trim() === '' ? 'plain' : 'primary'} onclick={submit}>Answer</Button>
    </form>
  {:else if question.kind === 'choice'}
    <Choices {options} given={isPointedAt ? undefined : text} {verdict} {isLocked} onchoose={send} />
  {:else}
    <Ordering
      {order}
      labels={question.labels}
      wrong={verdict === 'wrong' ? question.wrongMatches : []}
      {isLocked}
      onchange={(changed) => draftOrders.set(draftKey, changed)}
    />
    <Button onclick={() => isLocked || send([...order])}>Check the {question.labels ? 'matches' : 'order'}</Button>
  {/if}
  {#if question.point && !isLocked}<PointAt kind={question.point} atOnce={pointsAtOnce} onpick={pick} />{/if}
  <div bind:this={status} role="status">
    {#if verdict}
      <p class="verdict {verdict}">
        {#if isPointedAt}You pointed at {text}.{/if}
        {VERDICTS[verdict]}
        {#if question.feedback}<Html inline html={question.feedback} />{/if}
      </p>
    {/if}
  </div>
</div>

<style>
  .question {
    margin-bottom: 12px;
  }
  .prompt {
    margin: 0 0 8px;
    font-weight: 500;
  }
  form {
    display: flex;
    gap: 8px;
  }
  input {
    flex: 1;
    width: 0;
    /* Room for the verdict. */
    scroll-margin-bottom: 48px;
    background: var(--paper);
    color: var(--ink);
    font-family: var(--mono);
    font-size: var(--size-2);
  }
  input::placeholder {
    font-family: var(--sans);
  }
  .verdict {
    margin: 8px 0 0;
    color: var(--muted);
  }
  .wrong {
    color: var(--warn);
  }
  .unclear {
    color: var(--ink);
  }
  .right {
    color: var(--good);
  }
</style>
