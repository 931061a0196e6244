<script lang="ts">
  import { useSession } from '../../workspace/session.svelte.ts';
  import { isInFocus } from '../../../app/shared/diagram/focus.ts';
  import { boxStyle } from '../../../app/shared/diagram/geometry.ts';
  import HealthIcon from '../../diagram/HealthIcon.svelte';
  import { statusLine } from './blocks.ts';
  import type { PlacedBlock } from './connectors.ts';
  import { iconOfKind } from '../../diagram/kind-icons.ts';
  import LabelChips from './LabelChips.svelte';
  import type { LitMatches } from './lit-matches.ts';

  let { block, color, lit }: { block: PlacedBlock; color: number | undefined; lit: LitMatches | undefined } = $props();
  const { stage } = $derived.by(useSession());

  const node = $derived(block.members[0]!);
  const { kind, namespace, name } = $derived(node.ref);
  const Icon = $derived(iconOfKind(kind));
  const isLit = $derived(lit?.ids.has(node.id));
  const selected = $derived(stage.inspector.selectedObject);
  const isSelected = $derived(selected?.kind === kind && selected.name === name && selected.namespace === namespace);
  const label = $derived(
    [
      `${node.isMissing ? 'Missing: ' : ''}${kind} ${name}`,
      node.detail,
      node.status,
      node.image,
      ...block.chips.map(({ text }) => text),
    ]
      .filter(Boolean)
      .join(', '),
  );
</script>

<button
  class="view-item card {node.health}"
  class:missing={node.isMissing}
  class:highlighted={isInFocus(stage.focus, node.ref)}
  class:match={isLit}
  class:superseded={node.isSuperseded}
  style={boxStyle(block)}
  data-owner={color}
  tabindex="-1"
  title={label}
  aria-label={label}
  aria-pressed={isSelected}
  onclick={() => stage.inspector.select(isSelected ? undefined : (node.referrer ?? node.ref))}
>
  <span class="heading"><Icon size={12} /><span class="view-caption">{block.heading}</span></span>
  <span class="view-title">{name}</span>
  {#if statusLine(node)}<span class="status">
      <HealthIcon health={node.health} /><span class="view-caption">{statusLine(node)}</span>
    </span>{/if}
  {#if block.chips.length > 0}<LabelChips chips={block.chips} litKeys={isLit ? lit?.keys : undefined} />{/if}
</button>

<style>
  .card {
    flex-direction: column;
    align-items: flex-start;
    justify-content: center;
    gap: 1px;
    padding: 0 9px;
    border: 1px solid var(--edge);
    border-radius: var(--radius-m);
    background: var(--raised);
  }
  [data-owner] {
    border-color: color-mix(in srgb, var(--owner) 60%, var(--raised));
  }
  .superseded {
    border-color: var(--edge);
  }
  .match {
    box-shadow: 0 0 0 2px var(--accent);
  }
  .heading {
    display: flex;
    align-items: center;
    gap: 4px;
    max-width: 100%;
    color: var(--owner);
  }
  .superseded .heading {
    color: var(--muted);
  }
  .heading :global(svg) {
    flex: none;
  }
  .status {
    display: flex;
    align-items: center;
    gap: 4px;
    margin-top: 1px;
  }
  .status span {
    overflow-wrap: anywhere;
    white-space: normal;
  }
  .waiting .status span {
    color: var(--warn);
  }
  .failed {
    border-color: var(--bad);
  }
  .failed .status span {
    color: var(--bad);
  }
  .missing {
    border-style: dashed;
    background: color-mix(in srgb, var(--bad-tint) 50%, var(--paper));
  }
  .idle,
  .terminating {
    border-color: var(--hairline);
    background: var(--paper);
    color: var(--muted);
  }
  .card:hover {
    border-color: var(--ink);
  }
</style>
