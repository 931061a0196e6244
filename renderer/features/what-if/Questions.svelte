<script lang="ts">
  import type { OutcomeQuestion } from '../../../app/contracts/practice/index.ts';
  import Prose from '../../ui/Prose.svelte';

  interface Props {
    questions: readonly OutcomeQuestion[];
    /** By question. `null`: "I don't know". Undefined: not chosen yet. */
    chosen: (string | null | undefined)[];
  }
  let { questions, chosen = $bindable() }: Props = $props();
  const id = $props.id();
</script>

{#each questions as { ask, options }, index (ask)}
  <fieldset>
    <legend><Prose text={ask} /></legend>
    {#each [...options, null] as option (option)}
      <label class={{ unsure: option === null }}>
        <input
          type="radio"
          name="{id}-{index}"
          checked={chosen[index] === option}
          onkeydown={({ key }) => key === 'Enter' && (chosen[index] = option)}
          onchange={() => (chosen[index] = option)}
        />{option ?? 'I don’t know'}
      </label>
    {/each}
  </fieldset>
{/each}

<style>
  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: 5px;
    min-width: 0;
    margin: 0 0 14px;
    padding: 0;
    border: 0;
  }
  legend {
    margin-bottom: 6px;
    padding: 0;
    font-weight: 560;
    line-height: 1.45;
  }
  label {
    position: relative;
    flex: 1 0 auto;
    padding: 5px 8px;
    border: 1px solid var(--control-edge);
    border-radius: var(--radius-s);
    background: var(--raised);
    font-size: var(--size-2);
    text-align: center;
  }
  .unsure {
    flex-grow: 0;
    border-style: dashed;
    background: none;
    color: var(--muted);
  }
  label:hover {
    background: var(--hover);
  }
  label:has(:checked) {
    border-color: var(--accent);
    background: var(--accent-tint);
    box-shadow: 0 0 0 1px var(--accent);
    color: var(--accent);
  }
  label:has(:focus-visible) {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    margin: 0;
    opacity: 0;
    cursor: pointer;
  }
  @media (forced-colors: active) {
    label:has(:checked) {
      border-width: 3px;
    }
  }
</style>
