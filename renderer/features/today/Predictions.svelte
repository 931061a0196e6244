<script lang="ts">
  import type { PredictionResult } from '../../../app/contracts/practice/index.ts';
  import { reader } from '../../state/reader.svelte.ts';
  import HomeRow from '../../ui/HomeRow.svelte';
  import { readPassage } from './read-passage.ts';
  import { scoreWords } from './situation-words.ts';
  import SituationIcon from './SituationIcon.svelte';

  interface Props {
    predictions: readonly PredictionResult[];
    titleOf: (chapter: string) => string;
  }
  const { predictions, titleOf }: Props = $props();

  /** A passage helps only after a miss, and only someone who has come as far as its chapter. */
  function descriptionOf({ pair, result, unread }: PredictionResult): string {
    if (result !== 'miss') return pair.name;
    if (unread.length > 0) return `It needs “${titleOf(unread.at(-1)!)}”, which you have not read yet.`;
    return `Reread “${pair.section}” in “${titleOf(pair.chapter)}”.`;
  }
</script>

{#each predictions as prediction (prediction.id)}
  {const { title, pair, result, score, unread } = $derived(prediction)}
  {const chapter = $derived(result === 'miss' ? unread.at(-1) : undefined)}
  <HomeRow
    {title}
    description={descriptionOf(prediction)}
    isInvitation={result === 'miss'}
    onclick={() => (chapter ? reader.open(chapter) : readPassage(pair))}
  >
    {#snippet icon()}<SituationIcon {result} />{/snippet}
    {#snippet detail()}{result === 'met' ? 'not counted' : score && scoreWords(score)}{/snippet}
  </HomeRow>
{/each}
