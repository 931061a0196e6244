<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { ComponentReading } from '../../../app/contracts/explain/architecture.ts';
  import type { ComponentName } from '../../../app/contracts/lab/view.ts';
  import { chapterLink } from '../../../app/shared/book/anchors.ts';
  import { placeInBrief } from '../../../app/shared/diagram/architecture.ts';
  import { HUE_TOKENS, partInfo } from '../../../app/shared/diagram/parts.ts';
  import Link from '../../ui/Link.svelte';
  import SuggestedCommand from './SuggestedCommand.svelte';

  const { component, ontype }: { component: ComponentReading; ontype: (command: string) => void } = $props();

  const CHAPTERS: Readonly<Record<ComponentName, string>> = {
    'kube-apiserver': 'the-only-door',
    etcd: 'the-only-memory',
    'kube-scheduler': 'scheduler',
    'kube-controller-manager': 'controllers',
    'cloud-controller-manager': 'the-cloud',
    kubelet: 'kubelet-and-runtime',
    'container-runtime': 'kubelet-and-runtime',
    'kube-proxy': 'packet-rules',
  };
  const VERDICTS = { working: 'Working', failing: 'Failing', unknown: 'Unknown' };

  const id = $props.id();
  let isOpen = $state(false);
  const { title } = $derived(partInfo(component.name));
  const verdict = $derived.by(() => {
    if (!component.isNormal) return VERDICTS[component.state];
    return component.place === 'absent' ? 'None (normal)' : 'No status (normal)';
  });
  const summary = $derived.by(() => {
    const { state, brief, onNodes = {} } = component;
    const instances = Object.values(onNodes);
    const alike = instances.filter((instance) => instance.state === state).length;
    const isOfSome = state !== 'working' && alike > 0 && alike < instances.length;
    const parts = [placeInBrief(component), isOfSome ? `${brief} on ${alike} of ${instances.length}` : brief];
    return [...new Set(parts)].join(' · ');
  });
</script>

<div class="entry">
  <h2>
    <button type="button" aria-expanded={isOpen} aria-controls={id} onclick={() => (isOpen = !isOpen)}>
      <span class={['chevron', { open: isOpen }]}><ChevronRight size={14} aria-hidden="true" /></span>
      <span class="title" style:color="var({HUE_TOKENS[component.name]})">{title}</span>
      <span class="verdict {component.state}">{verdict}</span>
      <span class="summary">{summary}</span>
    </button>
  </h2>
  <div {id} class="details" hidden={!isOpen}>
    <p>{component.where}</p>
    <p>{component.evidence}</p>
    <SuggestedCommand title="See it yourself" command={component.command} {ontype} />
    <Link to={chapterLink(CHAPTERS[component.name])}>Chapter on {title}</Link>
  </div>
</div>

<style>
  .entry {
    border-top: 1px solid var(--hairline);
  }
  h2 {
    margin: 0;
    font: inherit;
  }
  button {
    display: grid;
    grid-template-columns: 20px minmax(0, 1fr) auto;
    align-items: baseline;
    width: 100%;
    padding: 6px 8px 6px 2px;
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    color: var(--muted);
    font-size: var(--size-2);
    line-height: 1.4;
    text-align: left;
    outline-offset: -2px;
    cursor: pointer;
  }
  button:hover {
    background: var(--hover);
  }
  .chevron {
    display: flex;
    place-self: center;
  }
  .open {
    rotate: 90deg;
  }
  .title {
    font-size: var(--size-3);
    font-weight: 600;
  }
  /* One line each, so that a change of state moves nothing below it. */
  .title,
  .summary {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .summary {
    grid-column: 2 / -1;
  }
  .summary::first-letter {
    text-transform: uppercase;
  }
  .working {
    color: var(--good);
  }
  .failing {
    color: var(--bad);
    font-weight: 600;
  }
  .details {
    padding: 4px 0 12px 22px;
  }
  .details :global(a) {
    color: var(--accent);
    font-size: var(--size-2);
  }
  p {
    margin: 0 0 8px;
    text-wrap: pretty;
  }
</style>
