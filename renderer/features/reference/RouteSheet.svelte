<script lang="ts">
  import type { Snippet } from 'svelte';
  import { ROUTE_PAGE } from '../../../app/contracts/lab/reference.ts';
  import type { Block } from '../../../app/contracts/lab/view.ts';
  import { reasonOf } from '../../../app/shared/defect.ts';
  import { printAlone } from '../../diagram/export/print.ts';
  import { browserOutlet } from '../../diagram/export/take-away.ts';
  import Button from '../../ui/Button.svelte';
  import { provideTextHost, useTextHost } from '../../ui/text-host.ts';
  import TextBlock from '../lab/TextBlock.svelte';
  import './route-sheet.css';

  interface Props {
    /** One for each side of the sheet. */
    blocks: readonly Block[];
    isTypable?: boolean;
    /** Further buttons. */
    children?: Snippet;
  }
  const { blocks, isTypable = false, children }: Props = $props();
  const { pictures = browserOutlet, follow, type } = useTextHost();
  // On the website, the browser follows the links.
  // svelte-ignore state_referenced_locally
  provideTextHost({ type: isTypable ? type : undefined, ...(follow && { follow: turnOrFollow }) });
  let sheet: HTMLElement;
  let problem = $state('');

  function turnOrFollow(link: string): void {
    if (link === ROUTE_PAGE.clusterLink) turnOver();
    else follow?.(link);
  }

  function turnOver(): void {
    const heading = sheet.querySelector<HTMLElement>(ROUTE_PAGE.clusterLink);
    heading?.scrollIntoView();
    heading?.focus();
  }

  async function print(): Promise<void> {
    problem = '';
    try {
      await printAlone(sheet.cloneNode(true) as HTMLElement, pictures);
    } catch (error) {
      problem = `Printing failed: ${reasonOf(error)}`;
    }
  }
</script>

<div class="route-actions needs-script">
  <Button onclick={turnOver}>Go to the cluster’s side</Button>
  <Button onclick={print}>Print both sides</Button>
  {@render children?.()}
  {#if problem}<span role="alert">{problem}</span>{/if}
</div>
<div class="route-sheet" bind:this={sheet}>
  <p class="printed-title">{ROUTE_PAGE.title}</p>
  {#each blocks as block, index (index)}<section><TextBlock {block} /></section>{/each}
</div>
