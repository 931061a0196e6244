<script lang="ts">
  import type { Drawing } from '../../../app/contracts/lab/figure.ts';
  import Bars from './drawings/Bars.svelte';
  import Boxes from './drawings/Boxes.svelte';
  import Grid from './drawings/Grid.svelte';
  import Match from './drawings/Match.svelte';
  import NodePart from './drawings/NodePart.svelte';
  import Outage from './drawings/Outage.svelte';
  import Path from './drawings/Path.svelte';
  import Text from './drawings/Text.svelte';
  import Timeline from './drawings/Timeline.svelte';
  import type { LinkStops } from './link-stops.ts';

  interface Props {
    drawing: Drawing;
    stops: LinkStops;
    pointed: number | undefined;
  }
  let { drawing, stops, pointed = $bindable() }: Props = $props();
</script>

{#if drawing.type === 'text'}<Text {drawing} {stops} bind:pointed />
{:else if drawing.type === 'match'}<Match {drawing} />
{:else if drawing.type === 'grid'}<Grid {drawing} />
{:else if drawing.type === 'timeline'}<Timeline {drawing} />
{:else if drawing.type === 'bars'}<Bars {drawing} />
{:else if drawing.type === 'path'}<Path {drawing} />
{:else if drawing.type === 'node'}<NodePart {drawing} />
{:else if drawing.type === 'outage'}<Outage works={drawing.works} />
{:else if drawing.type === 'boxes'}<Boxes {drawing} />{/if}
