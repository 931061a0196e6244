<script lang="ts">
  import { QUIZ_TITLE } from '../../../app/shared/book/anchors.ts';
  import Prose from '../../ui/Prose.svelte';
  import Choices from './Choices.svelte';
  import { useLab } from './lab.svelte.ts';

  const lab = useLab();
</script>

<section aria-label="Quiz">
  <h2>{QUIZ_TITLE}</h2>
  {#each lab.chapter.quiz as { question, options, given, verdict, explanations, hints }, index (index)}
    <fieldset data-unanswered={given === undefined ? '' : undefined}>
      <legend><Prose text={question} /></legend>
      <Choices
        {options}
        {given}
        {verdict}
        {explanations}
        isLocked={verdict === 'right'}
        onchoose={(answer) => lab.send('lab:quiz', { index, answer })}
      />
      <!-- The announcer says this, with the explanation. -->
      <p class={verdict}>
        {#if verdict === 'right'}Correct.{:else if verdict === 'wrong'}Not quite. <Prose text={hints.join(' ')} />{/if}
      </p>
    </fieldset>
  {/each}
</section>

<style>
  h2 {
    margin: 28px 0 8px;
    font-size: var(--size-4);
    font-weight: 650;
  }
  fieldset {
    min-width: 0;
    margin: 0 0 12px;
    padding: 0;
    border: 0;
  }
  legend {
    margin-bottom: 8px;
    padding: 0;
    font-weight: 500;
  }
  p {
    margin: 8px 0 0;
    color: var(--good);
  }
  .wrong {
    color: var(--warn);
  }
</style>
