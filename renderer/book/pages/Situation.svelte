<script lang="ts">
  import type { RecordedSituation } from '../../../app/contracts/practice/index.ts';
  import { anchorOf } from '../../../app/shared/book/anchors.ts';
  import Html from '../../features/lab/Html.svelte';
  import Outcomes from '../../features/what-if/Outcomes.svelte';
  import Questions from '../../features/what-if/Questions.svelte';
  import Transcript from '../../features/what-if/Transcript.svelte';
  import Fold from '../../ui/Fold.svelte';

  const { situation }: { situation: RecordedSituation } = $props();
  const { id, title, questions, observed, pair } = $derived(situation);
  let chosen = $state<(string | null | undefined)[]>([]);
</script>

<section aria-labelledby={id}>
  <h3 {id}>{title}</h3>
  <Html html={situation.statement} />
  <Questions {questions} bind:chosen />
  <Fold label="See what happened">
    <Outcomes {questions} prediction={chosen} {observed} />
    <Html html={situation.explanation} />
    <Transcript lines={situation.lines} {observed} />
    <p>
      {situation.comparison} To read more, see
      <a href="{pair.chapter}.html#{anchorOf(pair.section)}">{pair.section}</a>.
    </p>
  </Fold>
</section>
