<script lang="ts">
  import { useSession } from '../../workspace/session.svelte.ts';
  import { isInFocus } from '../../../app/shared/diagram/focus.ts';
  import { boxStyle } from '../../../app/shared/diagram/geometry.ts';
  import HealthIcon from '../../diagram/HealthIcon.svelte';
  import type { PlacedBlock } from './connectors.ts';
  import { iconOfKind } from '../../diagram/kind-icons.ts';
  import LabelChips from './LabelChips.svelte';
  import type { LitMatches } from './lit-matches.ts';

  interface Props {
    block: PlacedBlock;
    color: number | undefined;
    lit: LitMatches | undefined;
    isNew: boolean;
  }
  const { block, color, lit, isNew }: Props = $props();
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
      ...(node.rules ?? []),
      ...block.chips.map(({ text }) => text),
      node.warning,
    ]
      .filter(Boolean)
      .join(', '),
  );
</script>

<button
  class={[
    'view-item object-card',
    node.health,
    {
      missing: node.isMissing,
      highlighted: isInFocus(stage.focus, node.ref),
      match: isLit,
      featured: isNew || isInFocus(stage.step.subject, node.ref),
    },
  ]}
  style={boxStyle(block)}
  data-owner={color}
  tabindex="-1"
  title={label}
  aria-label={label}
  aria-pressed={isSelected}
  onclick={() => stage.inspector.select(isSelected ? undefined : (node.referrer ?? node.ref))}
>
  <span class="card-row">
    <Icon size={12} color={color === undefined ? 'var(--muted)' : 'var(--owner)'} />
    <span class="view-caption grows">{block.heading}</span>
    <HealthIcon health={node.health} />
  </span>
  <span class="view-title">{name}</span>
  {#each block.lines as { text, tone }, index (index)}<span class="view-caption" data-tone={tone}>
      {`${text} `}
    </span>{/each}
  {#if block.chips.length > 0}<LabelChips chips={block.chips} litKeys={isLit ? lit?.keys : undefined} />{/if}
  {#if isNew}<span class="view-caption new">new</span>{/if}
</button>

<style>
  .new {
    position: absolute;
    right: -5px;
    bottom: -7px;
    padding: 0 5px;
    border-radius: 7px;
    background: var(--accent);
    color: var(--paper);
  }
</style>
