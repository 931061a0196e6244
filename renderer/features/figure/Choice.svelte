<script lang="ts">
  import Words from './Words.svelte';

  interface Props {
    label: string;
    options: readonly string[];
    chosen: number;
    onchoose: (option: number) => void;
  }
  const { label, options, chosen, onchoose }: Props = $props();
  const id = $props.id();
</script>

<div class="choice" role="radiogroup" aria-labelledby={id}>
  <span {id}><Words text={label} /></span>
  <div class="options">
    {#each options as option, index (index)}
      <label>
        <input
          type="radio"
          autocomplete="off"
          name={id}
          checked={index === chosen}
          onchange={() => onchoose(index)}
        />{option}
      </label>
    {/each}
  </div>
</div>

<style>
  .choice {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 2px 8px;
    margin-bottom: 6px;
  }
  .options {
    display: flex;
    flex-wrap: wrap;
    padding: 2px;
    border-radius: var(--radius-m);
    background: var(--panel);
  }
  label {
    position: relative;
    min-width: 28px;
    padding: 4px 8px;
    border-radius: var(--radius-s);
    color: var(--muted);
    font: 500 var(--size-1) / 1.35 var(--mono);
    letter-spacing: var(--code-spacing);
    font-variant-ligatures: none;
    text-align: center;
  }
  label:hover {
    background: var(--hover);
    color: var(--ink);
  }
  label:has(:checked) {
    background: var(--accent);
    color: var(--paper);
    font-weight: 650;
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
  /* Across a wide figure, the eye would lose the row. */
  @container (width >= 480px) {
    .choice {
      justify-content: start;
    }
    span {
      min-width: 30%;
    }
  }
  @media (pointer: coarse) {
    label {
      min-width: 40px;
      padding-block: 9px;
    }
  }
  @media (forced-colors: active) {
    label:has(:checked) {
      outline: 2px solid Highlight;
    }
  }
</style>
