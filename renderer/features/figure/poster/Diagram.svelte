<script lang="ts">
  import Shine from '../../map/Shine.svelte';
  import '../../map/items.css';
  import Actor from './Actor.svelte';
  import { ACTORS, ENDS } from './cast.ts';
  import type { Layout, Line } from './layouts.ts';
  import { isFlow, type Part, type Subject } from './poster.ts';
  import Wire from './Wire.svelte';

  interface Props {
    layout: Layout;
    parts: readonly Part[];
    subject: Subject;
    onchoose: ((part: Part) => void) | undefined;
  }
  const { layout, parts, subject, onchoose }: Props = $props();
  const shine = $props.id();
  const { isBrief } = $derived(layout);
  const stopped = $derived(isFlow(subject) ? undefined : subject.id);

  function numbersOn({ id, isRepeat }: Line): number[] {
    if (isRepeat || !isFlow(subject)) return [];
    return subject.steps.flatMap(({ lines }, index) => (lines.includes(id) ? index + 1 : []));
  }

  const wires = $derived(
    layout.lines
      .map((line) => ({ line, numbers: numbersOn(line), isCut: ENDS[line.id].some((end) => end === stopped) }))
      // The API server calls a kubelet only on request.
      .filter(({ line, numbers }) => line.id !== 'call' || numbers.length > 0)
      .sort((one, other) => one.numbers.length - other.numbers.length),
  );
</script>

<svg
  class={{ brief: isBrief }}
  viewBox="0 0 {layout.width} {layout.height}"
  role="group"
  aria-label="A control plane, two worker nodes and the add-ons"
>
  <Shine id={shine} />
  {#each layout.frames as { title, note, noteX, isGroup, ...box } (title)}
    {const y = $derived(box.y + (isBrief || isGroup ? 21 : 26))}
    {#if !isGroup}<rect class="plinth" {...box} y={box.y + 2.5} rx="14" />{/if}
    <rect class={isGroup ? 'group' : 'machine'} {...box} rx="14" />
    <text class="heading" x={box.x + (isBrief ? 10 : 16)} {y}>{title}</text>
    {#if note}<text x={noteX} {y}>{note}</text>{/if}
  {/each}
  {#each layout.places as place, index (index)}
    {const part = $derived(parts.find(({ id }) => id === place.id))}
    <Actor
      {place}
      does={part?.does ?? ACTORS[place.id].does ?? ''}
      {isBrief}
      isStopped={place.id === stopped}
      {shine}
      onchoose={part && onchoose && (() => onchoose(part))}
    />
  {/each}
  {#each wires as wire (wire.line)}<Wire {...wire} radius={isBrief ? 9.5 : 11.5} />{/each}
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    max-height: inherit;
    overflow: visible;
    text-rendering: geometricPrecision;
  }
  .plinth {
    fill: var(--map-plinth);
  }
  .machine {
    fill: var(--raised);
    stroke: var(--hairline);
  }
  .group {
    fill: none;
    stroke: var(--edge);
    stroke-dasharray: 4 4;
  }
  text {
    fill: var(--muted);
    font-size: 13px;
  }
  .heading {
    fill: var(--ink);
    font-size: 15px;
    font-weight: 680;
  }
  .brief .heading {
    font-size: 13px;
  }
</style>
