<script lang="ts">
  import type { QuestionView } from '../../../app/contracts/lab/index.ts';
  import type { Answer } from '../../../app/contracts/practice/index.ts';
  import { requestForOneValue } from '../../../app/shared/answer-form.ts';
  import Prose from '../../ui/Prose.svelte';
  import { placeholderOf } from '../lab/answer-placeholder.ts';
  import Html from '../lab/Html.svelte';
  import Ordering from '../lab/Ordering.svelte';

  const NO_POINTS = 'An answer that Orrery does not understand earns no points.';

  /** It keeps what is being typed: key it by the task. */
  interface Props {
    question: QuestionView;
    answer: Answer | undefined;
    onchange: (answer: Answer) => void;
    isLocked?: boolean;
    /** What becomes of an answer that is not one value. */
    consequence?: string;
  }
  let { question, answer, onchange, isLocked = false, consequence = NO_POINTS }: Props = $props();
  const id = $props.id();
  // The saved answer arrives later than the next key.
  let draft = $state.raw<Answer>();
  const shown = $derived(draft ?? answer);
  const options = $derived(question.options ?? []);
  // From the form alone. If it were left out for what the matcher accepts, it would tell right from wrong.
  const request = $derived(isLocked ? undefined : requestForOneValue(shown, question));

  let field = $state<HTMLInputElement>();

  /** Leads the learner back to an answer that is not one value. False: there is none. */
  export function askAgain(): boolean {
    if (!request) return false;
    field?.focus();
    field?.closest('fieldset')?.scrollIntoView({ block: 'nearest' });
    return true;
  }

  function change(value: Answer): void {
    draft = value;
    onchange(value);
  }
</script>

<fieldset disabled={isLocked}>
  <legend {id}><Html inline html={question.prompt} /></legend>
  {#if question.kind === 'order'}
    <Ordering order={typeof shown === 'object' ? shown : options} {isLocked} onchange={change} />
  {:else if question.kind === 'choice'}
    {#each options as option (option)}
      <label>
        <input type="radio" name={id} checked={shown === option} onchange={() => change(option)} />
        <span><Prose text={option} /></span>
      </label>
    {/each}
  {:else}
    <input
      bind:this={field}
      class="ui-input"
      aria-labelledby={id}
      aria-describedby="{id}-notice"
      placeholder={placeholderOf(question)}
      autocomplete="off"
      spellcheck="false"
      maxlength="2000"
      value={shown ?? ''}
      oninput={({ currentTarget }) => change(currentTarget.value)}
    />
    <div id="{id}-notice" role="status">
      {#if request}<p>{request} {consequence}</p>{/if}
    </div>
  {/if}
</fieldset>

<style>
  fieldset {
    min-width: 0;
    margin: 0 0 20px;
    padding: 0;
    border: 0;
  }
  legend {
    margin-bottom: 6px;
    padding: 0;
    font-weight: 550;
  }
  label {
    display: flex;
    align-items: baseline;
    gap: 8px;
    padding: 4px 0;
    accent-color: var(--accent);
  }
  p {
    margin: 6px 0 0;
    color: var(--warn);
    font-size: var(--size-2);
  }
  .ui-input {
    width: 100%;
  }
</style>
