<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Feedback } from '../../../app/contracts/lab/index.ts';
  import Html from './Html.svelte';

  interface Props extends Feedback {
    /** Follows the finding on its line. */
    link?: Snippet | undefined;
    /** Stands between the finding and the tip. */
    children?: Snippet;
  }
  let { finding, tip, link, children }: Props = $props();
</script>

{#if finding}<p class="finding"><Html inline html={finding} /> {@render link?.()}</p>{/if}
{@render children?.()}
{#if tip}<p class="tip">
    <strong>Tip:</strong>
    <Html inline html={tip} />
    {#if !finding}{@render link?.()}{/if}
  </p>{/if}

<style>
  p {
    margin: 2px 0 0;
    overflow-wrap: anywhere;
  }
  .finding {
    margin-top: 4px;
    padding-left: 8px;
    border-left: 2px solid var(--finding, var(--accent));
    color: var(--finding, var(--ink));
  }
  .tip {
    margin-top: 4px;
    color: var(--muted);
    font-size: var(--size-2);
  }
  strong {
    font-weight: 600;
  }
</style>
