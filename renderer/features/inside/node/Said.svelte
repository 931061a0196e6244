<script lang="ts">
  import type { Words } from '../../../../app/shared/inside-node/words.ts';

  /** @param atEnd it keeps its width, at the end of a row */
  const { words, atEnd = false }: { words: Words; atEnd?: boolean } = $props();
</script>

<span class={['nd-line', `nd-${words.tone}`, { 'nd-end': atEnd }]} title={words.text}>{words.text}</span>
