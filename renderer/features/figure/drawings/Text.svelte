<script lang="ts">
  import type { HTMLAttributes } from 'svelte/elements';
  import type { TextDrawing, TextPiece } from '../../../../app/contracts/lab/figure.ts';
  import type { LinkStops } from '../link-stops.ts';
  import Words from '../Words.svelte';

  const LINK_TONES = ['accent', 'scheduler', 'controller', 'proxy'];
  const LINK_LINES = ['solid', 'double', 'dashed', 'dotted'];
  /** A line must not break after its dashes. */
  const FLAG = /((?<=^| )--?\w[\w-]{0,24})/;
  const LONGEST_ROW = 48;

  interface Props {
    drawing: TextDrawing;
    stops: LinkStops;
    pointed: number | undefined;
  }
  let { drawing, stops, pointed = $bindable() }: Props = $props();

  function focusable(piece: TextPiece): HTMLAttributes<HTMLElement> {
    if (!stops.has(piece)) return {};
    return {
      role: 'group',
      tabindex: 0,
      'aria-label': stops.get(piece),
      onfocus: () => (pointed = piece.link),
      onblur: () => (pointed = undefined),
    };
  }

  /** In running text a number follows its mark. To keep columns straight, one follows its row, and several go below. */
  function placeOfNumbers(pieces: readonly TextPiece[]): 'inline' | 'after' | 'below' {
    const row = pieces.map(({ text }) => text).join('');
    if (row.length > LONGEST_ROW) return 'inline';
    if (pieces.filter(({ note }) => note !== undefined).length <= 1) return 'after';
    return /\S {2}/.test(row) ? 'below' : 'inline';
  }
</script>

{#snippet number(value: number)}<span class="number"><span class="visually-hidden">note </span>{value}</span>{/snippet}

<!-- prettier-ignore -->
{#snippet words(text: string)}{#each text.split(FLAG) as part, index (index)}{#if index % 2 === 1}<span class="flag">{part}</span>{:else}{part}{/if}{/each}{/snippet}

<!-- prettier-ignore -->
{#snippet piece(shown: TextPiece, isNumbered: boolean)}{const { text, note, link } = $derived(shown)}{#if link !== undefined}<wbr /><mark
      {...focusable(shown)}
      class={['link', { pointed: pointed === link }]}
      data-tone={LINK_TONES[link]}
      style:text-decoration-style={LINK_LINES[link]}
      onpointerenter={() => (pointed = link)}
      onpointerleave={() => (pointed = undefined)}>{@render words(text)}<span class="visually-hidden">(match {link + 1})</span></mark
    >{:else if note !== undefined}<mark>{@render words(text)}</mark>{:else}{@render words(text)}{/if}{#if isNumbered && note !== undefined}{@render number(note)}{/if}{/snippet}

{#if drawing.label}<div class="label"><Words text={drawing.label} /></div>{/if}
<div class="listing">
  {#each drawing.lines as { pieces, hang }, index (index)}
    {#if pieces.length === 0}
      <div class="gap" role="img" aria-label="Lines left out"></div>
    {:else}
      {const numbers = $derived(placeOfNumbers(pieces))}
      <div class={['row', { command: index === 0 && drawing.command, below: numbers === 'below' }]}>
        <!-- prettier-ignore -->
        <div class="line" style:--hang="calc({hang} * (1ch + var(--code-spacing)))">{#each pieces as one, place (place)}{@render piece(one, numbers !== 'after')}{/each}</div>
        {#each numbers === 'after' ? pieces : [] as { note }, place (place)}
          {#if note !== undefined}{@render number(note)}{/if}
        {/each}
      </div>
    {/if}
  {/each}
</div>
{#if drawing.notes.length > 0}
  <ol>
    {#each drawing.notes as note (note.number)}
      <li>{@render number(note.number)}<span><Words text={note.say} /></span></li>
    {/each}
  </ol>
{/if}

<style>
  .label {
    margin-bottom: 3px;
    color: var(--muted);
    font-weight: 600;
  }
  .listing {
    margin-inline: -6px;
    padding: 6px;
    border-radius: var(--radius-m);
    background: var(--paper);
    font: var(--size-1) / 1.6 var(--mono);
    letter-spacing: var(--code-spacing);
    font-variant-ligatures: none;
  }
  .row {
    display: flex;
    align-items: start;
    gap: 3px;
  }
  .line {
    min-width: 0;
    padding-left: var(--hang);
    text-indent: calc(-1 * var(--hang));
    white-space: pre-wrap;
  }
  .flag {
    white-space: nowrap;
  }
  .line .number {
    display: inline-block;
    margin: 0 2px;
    text-indent: 0;
    vertical-align: 1px;
  }
  .below .line {
    padding-bottom: 20px;
  }
  /* It takes no room, and stands under the end of its mark. */
  .below .line .number {
    margin: 0 0 0 -18px;
    translate: 0 20px;
  }
  .command {
    font-weight: 650;
  }
  .gap {
    width: 0;
    height: 8px;
    margin: 2px 0 2px 4px;
    border-left: 2px dotted var(--edge);
  }
  mark {
    border-radius: 3px;
    background: var(--warn-tint);
    box-shadow: 0 0 0 1.5px var(--warn-tint);
    color: inherit;
    font-weight: 650;
  }
  .link {
    background: var(--tint);
    box-shadow: 0 0 0 1.5px var(--tint);
    color: var(--tone);
    text-decoration-line: underline;
    text-underline-offset: 3px;
  }
  .pointed {
    background: var(--tone);
    box-shadow: 0 0 0 1.5px var(--tone);
    color: var(--paper);
  }
  .number {
    flex: none;
    width: 18px;
    height: 18px;
    margin-top: 1px;
    border-radius: 50%;
    background: var(--ink);
    color: var(--paper);
    font: 650 12px / 18px var(--sans);
    letter-spacing: 0;
    text-align: center;
  }
  li {
    display: flex;
    gap: 8px;
    margin-top: 8px;
    font-size: var(--sentence);
    line-height: 1.45;
  }
</style>
