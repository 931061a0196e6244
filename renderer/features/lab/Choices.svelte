<script lang="ts">
  import Circle from '@lucide/svelte/icons/circle';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import CircleX from '@lucide/svelte/icons/circle-x';
  import type { QuestionView } from '../../../app/contracts/lab/index.ts';
  import Prose from '../../ui/Prose.svelte';
  import Html from './Html.svelte';

  interface Props {
    options: readonly string[];
    given: string | undefined;
    verdict: QuestionView['verdict'];
    /** HTML, by option. */
    explanations?: Readonly<Record<string, string>>;
    isLocked: boolean;
    onchoose: (option: string) => void;
  }
  let { options, given, verdict, explanations = {}, isLocked, onchoose }: Props = $props();
  const ICONS = { right: CircleCheck, wrong: CircleX, pending: Circle };

  /** They look like radio buttons, so the arrow keys move between them. Only Enter or Space answers. */
  function move(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    const row = event.currentTarget.parentElement;
    const neighbor = event.key === 'ArrowDown' ? row?.nextElementSibling : row?.previousElementSibling;
    if (!neighbor) return;
    event.preventDefault();
    neighbor.querySelector('button')?.focus();
  }
</script>

<!-- The second click of a double click could land on the next question. -->
<ul>
  {#each options as option, index (index)}
    {const look = $derived((option === given && verdict !== 'unclear' && verdict) || 'pending')}
    {const Icon = $derived(ICONS[look])}
    <li class={look}>
      <button
        type="button"
        aria-pressed={option === given}
        aria-disabled={isLocked}
        onkeydown={move}
        onclick={({ detail }) => isLocked || detail > 1 || onchoose(option)}
      >
        <Icon size={15} /><span><Prose text={option} /></span>
      </button>
      {#if explanations[option]}<p><Html inline html={explanations[option]} /></p>{/if}
    </li>
  {/each}
</ul>
{#if given && !options.includes(given)}
  <p class="earlier">This question has changed since you answered “<Prose text={given} />”.</p>
{/if}

<style>
  ul {
    display: grid;
    gap: 4px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    --tone: var(--muted);
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
  }
  .right {
    --tone: var(--good);
    border-color: transparent;
    background: var(--good-tint);
  }
  .wrong {
    --tone: var(--warn);
    border-color: transparent;
    background: var(--warn-tint);
  }
  button {
    display: flex;
    gap: 8px;
    width: 100%;
    padding: 6px 10px;
    border: 0;
    border-radius: inherit;
    background: none;
    text-align: start;
    overflow-wrap: anywhere;
  }
  button[aria-disabled='true'] {
    cursor: default;
  }
  .pending button[aria-disabled='false']:hover {
    background: var(--panel);
  }
  button > :global(svg) {
    flex: none;
    margin-top: calc(0.5lh - 7px);
    color: var(--tone);
  }
  p {
    margin: -2px 10px 8px 33px;
    color: var(--muted);
  }
  .earlier {
    margin: 8px 0 0;
  }
</style>
