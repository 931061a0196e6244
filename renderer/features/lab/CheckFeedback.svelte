<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Feedback } from '../../../app/contracts/lab/index.ts';
  import Fold from '../../ui/Fold.svelte';
  import Html from './Html.svelte';

  interface Props extends Feedback {
    /** Follows the finding on its last line. */
    link?: Snippet | undefined;
    /** Stands between the finding and the tip. */
    children?: Snippet;
  }
  let { finding, details, tip, link, children }: Props = $props();
</script>

{#if finding}
  <div class="finding">
    <Html inline html={finding} />
    {@render link?.()}
    {#if details}<Fold label="Details"><div class="details"><Html inline html={details} /></div></Fold>{/if}
  </div>
{/if}
{@render children?.()}
{#if tip}<p class="tip">
    <strong>Tip:</strong>
    <Html inline html={tip} />
    {#if !finding}{@render link?.()}{/if}
  </p>{/if}

<style>
  .finding,
  .tip {
    margin: 4px 0 0;
    overflow-wrap: anywhere;
  }
  .finding {
    --paragraph-gap: 6px;
    padding-left: 8px;
    border-left: 2px solid var(--finding, var(--accent));
    color: var(--finding, var(--ink));
  }
  /* The link stays on the last line. */
  .finding :global(p:last-child) {
    display: inline;
  }
  /* Names look the same in one paragraph and in several. */
  .finding :global(p > code:not([data-command])) {
    padding: 0;
    background: none;
  }
  .details {
    font-size: var(--size-2);
  }
  .tip {
    color: var(--muted);
    font-size: var(--size-2);
  }
  strong {
    font-weight: 600;
  }
</style>
