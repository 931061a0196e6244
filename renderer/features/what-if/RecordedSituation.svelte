<script lang="ts">
  import type { RecordedSituation } from '../../../app/contracts/practice/index.ts';
  import { anchorOf, chapterLink } from '../../../app/shared/book/anchors.ts';
  import Fold from '../../ui/Fold.svelte';
  import Link from '../../ui/Link.svelte';
  import Html from '../lab/Html.svelte';
  import Outcomes from './Outcomes.svelte';
  import Questions from './Questions.svelte';
  import Transcript from './Transcript.svelte';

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
      <Link to="{chapterLink(pair.chapter)}#{anchorOf(pair.section)}">{pair.section}</Link>.
    </p>
  </Fold>
</section>
