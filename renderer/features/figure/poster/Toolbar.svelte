<script lang="ts">
  import { WHAT_IF_PAGE } from '../../../../app/shared/book/anchors.ts';
  import { reasonOf } from '../../../../app/shared/defect.ts';
  import { printPicture } from '../../../diagram/export/print.ts';
  import { browserOutlet, waysToTake } from '../../../diagram/export/take-away.ts';
  import Link from '../../../ui/Link.svelte';
  import { useTextHost } from '../../../ui/text-host.ts';
  import type { Poster, Subject } from './poster.ts';
  import { sheetPicture } from './sheet-picture.ts';

  interface Props {
    poster: Poster;
    subject: Subject;
    isLarge: boolean;
    onflow: (index: number) => void;
    onresize: () => void;
  }
  const { poster, subject, isLarge, onflow, onresize }: Props = $props();
  const { pictures } = useTextHost();
  const outlet = pictures ?? browserOutlet;
  const ways = waysToTake(outlet, 'kubernetes-architecture', () => sheetPicture(poster, subject, 'screen'));
  const print = (): Promise<void> =>
    sheetPicture(poster, subject, 'paper').then((picture) => printPicture(picture, outlet));
  const ACTIONS = [
    { ...ways.copy, word: 'Copy' },
    { ...ways.png, word: 'PNG' },
    { ...ways.svg, word: 'SVG' },
    { label: 'Print on one sheet', word: 'Print', run: print },
  ];
  let copied = $state.raw<Subject>();
  let problem = $state('');

  async function take({ label, run }: (typeof ACTIONS)[number]): Promise<void> {
    problem = '';
    try {
      await run();
      // The app gives its own receipt.
      if (!pictures && run === ways.copy.run) copied = subject;
    } catch (error) {
      const otherWay = run === print ? ' You can also save the picture as PNG, and print that.' : '';
      problem = `${label} failed: ${reasonOf(error)}${otherWay}`;
    }
  }
</script>

<div class="toolbar">
  <div class="flows" role="group" aria-label="Follow">
    {#each poster.flows as flow, index (index)}
      <button type="button" aria-pressed={flow === subject} onclick={() => onflow(index)}>{flow.label}</button>
    {/each}
  </div>
  <div class="actions">
    <Link to={WHAT_IF_PAGE.link} title="Predict what a broken cluster does">What if?</Link>
    {#each ACTIONS as action (action.word)}
      <button type="button" title={action.label} aria-label={action.label} onclick={() => take(action)}>
        {action.run === ways.copy.run && copied === subject ? 'Copied' : action.word}
      </button>
    {/each}
    <button type="button" class={['resize', { opens: !isLarge }]} onclick={onresize}>
      {isLarge ? 'Close' : 'Open large'}
    </button>
  </div>
  {#if problem}<span role="alert">{problem}</span>{/if}
</div>

<style>
  .actions {
    flex-wrap: wrap;
  }
  .actions > :global(a) {
    align-self: center;
    padding: 4px 6px;
    color: var(--accent);
    font-weight: 560;
    white-space: nowrap;
  }
  .toolbar {
    display: flex;
    flex: auto;
    flex-wrap: wrap;
    gap: 6px 16px;
    font-size: 12px;
  }
  .flows,
  .actions {
    display: flex;
    flex: auto;
  }
  .flows {
    padding: 2px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
    background: var(--raised);
  }
  button {
    min-height: 26px;
    padding: 0 6px;
    border: 0;
    border-radius: var(--radius-s);
    background: none;
    font-weight: 560;
  }
  .flows button {
    flex: auto;
    padding-inline: 3px;
  }
  .actions button {
    color: var(--accent);
  }
  button:hover {
    background: var(--hover);
  }
  button[aria-pressed='true'] {
    background: var(--accent);
    color: var(--paper);
  }
  .resize {
    margin-left: auto;
    padding-inline: 10px;
    border: 1px solid var(--control-edge);
    background: var(--raised);
  }
  [role='alert'] {
    color: var(--bad);
  }
  @container sheet (width >= 960px) {
    .toolbar {
      flex: initial;
      font-size: 13px;
    }
    .flows button {
      padding-inline: 12px;
    }
    .resize {
      margin-left: 12px;
    }
  }
  @container sheet (width >= 1150px) {
    .opens {
      display: none;
    }
  }
  @media (forced-colors: active) {
    [aria-pressed='true'] {
      outline: 2px solid Highlight;
    }
  }
  @media print, (scripting: none) {
    .toolbar {
      display: none;
    }
  }
</style>
