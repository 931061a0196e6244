<script lang="ts">
  import BookOpen from '@lucide/svelte/icons/book-open';
  import ZoomIn from '@lucide/svelte/icons/zoom-in';
  import type { SituationResult, SituationView } from '../../../app/contracts/practice/index.ts';
  import Button from '../../ui/Button.svelte';
  import Fold from '../../ui/Fold.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import Html from '../lab/Html.svelte';
  import Transcript from '../what-if/Transcript.svelte';
  import { readPassage } from './read-passage.ts';
  import { insideLabel } from './situation-words.ts';

  const { situation, result }: { situation: SituationView; result: SituationResult } = $props();
  const { stage } = $derived.by(useSession());
  const { inside } = $derived(result.shows);
  const hasDiverged = $derived(situation.uncounted === 'diverged');

  function toggleInside(): void {
    stage.show('architecture');
    stage.opened = stage.opened === inside ? undefined : inside;
  }
</script>

{#if !hasDiverged}
  <Html html={result.explanation} />
  <div class="actions">
    {#if inside}
      <Button pressed={stage.opened === inside} onclick={toggleInside}>
        <ZoomIn size={14} />{insideLabel(inside)}
      </Button>
    {/if}
    <Button onclick={() => readPassage(result.pair)}><BookOpen size={14} />Read the passage</Button>
  </div>
{/if}
<!-- Without visitors on the map, this is the only evidence. -->
<Fold label="What was run and observed" open={!situation.hasVisitors}>
  <Transcript lines={situation.lines} observed={result.observed} />
</Fold>
{#if !hasDiverged}<p>{result.comparison}</p>{/if}

<style>
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    margin-bottom: 6px;
  }
  p {
    margin: 0 0 8px;
    color: var(--muted);
    font-size: var(--size-2);
  }
</style>
