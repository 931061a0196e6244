<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronUp from '@lucide/svelte/icons/chevron-up';
  import { isInFocus } from '../../../app/shared/diagram/focus.ts';
  import { boxStyle } from '../../../app/shared/diagram/geometry.ts';
  import type { OwnerColors } from '../../../app/shared/diagram/workloads.ts';
  import { textMeasurer } from '../../diagram/measure-text.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import MapGlyph from '../map/MapGlyph.svelte';
  import type { DrawnNode } from './apps.ts';
  import { appText, failureOf, healthOfApp, statusWords } from './card-text.ts';
  import type { PlacedBlock } from './connectors.ts';
  import LabelChips from './LabelChips.svelte';
  import type { LitMatches } from './lit-matches.ts';

  interface Props {
    block: PlacedBlock;
    app: NonNullable<DrawnNode['app']>;
    colors: OwnerColors;
    lit: LitMatches | undefined;
    ontoggle: (app: string, isOpen: boolean) => void;
  }
  const { block, app, colors, lit, ontoggle }: Props = $props();
  const { stage } = $derived.by(useSession());

  /** Many Pods overlap, like a hand of cards, and the status counts them. */
  const SLOT = { size: 15, pitch: 16, most: 8, room: 48 };
  /** The card's border and padding, and the gap after the slots. */
  const CHROME = 22;
  const { ref, briefStatus } = $derived(app.workload);
  const status = $derived(statusWords(app.workload));
  const failure = $derived(failureOf(app));
  const pods = $derived(
    app.members
      .filter((member) => member.ref.kind === 'Pod' && member.health !== 'terminating')
      .sort((a, b) => Number(a.health !== 'ready') - Number(b.health !== 'ready'))
      .slice(-SLOT.most),
  );
  const pitch = $derived(Math.min(SLOT.pitch, (SLOT.room - SLOT.size) / Math.max(1, pods.length - 1)));
  const slotsWidth = $derived((pods.length - 1) * pitch + SLOT.size);
  const fits = $derived(textMeasurer()(status.text, 'caption') <= block.width - slotsWidth - CHROME);
  const label = $derived(
    [`App of ${ref.kind} ${ref.name}`, status.text, failure ?? appText(app).map(({ text }) => text)].flat().join(', '),
  );
  const Chevron = $derived(app.isOpen ? ChevronUp : ChevronDown);
</script>

<button
  class={[
    'view-item object-card',
    healthOfApp(app),
    {
      featured: app.isOpen,
      highlighted: !app.isOpen && app.members.some((member) => isInFocus(stage.focus, member.ref)),
      match: !app.isOpen && lit,
    },
  ]}
  style={boxStyle(block)}
  tabindex="-1"
  title={label}
  aria-label={label}
  aria-expanded={app.isOpen}
  onclick={() => ontoggle(app.id, !app.isOpen)}
>
  <span class="card-row">
    <span class="view-title">{ref.name}</span>
    <span class="view-caption grows">{ref.kind}</span>
    <Chevron size={13} color="var(--muted)" />
  </span>
  <span class="card-row status">
    {#if pods.length > 0}
      <span class="slots" style:width="{slotsWidth}px">
        {#each pods as pod, index (index)}
          <MapGlyph
            glyph={{ kind: 'slot', state: pod.health, x: index * pitch, y: 0, width: SLOT.size, height: SLOT.size }}
            hue={undefined}
            color={colors.get(pod.version ?? '')}
          />
        {/each}
      </span>
    {/if}
    <span class="view-caption" data-tone={status.tone}>{fits ? status.text : (briefStatus ?? status.text)}</span>
  </span>
  {#each block.lines as { text, tone }, index (index)}<span class="view-caption" data-tone={tone}>
      {`${text} `}
    </span>{/each}
  {#if block.chips.length > 0}<LabelChips chips={block.chips} litKeys={lit?.keys} />{/if}
</button>

<style>
  .status {
    height: 17px;
  }
  .slots {
    position: relative;
    flex: none;
    height: 15px;
  }
  .slots :global(.map-glyph[data-kind='slot'][data-look='ready'] path.body) {
    stroke: var(--raised);
    stroke-width: 6;
  }
</style>
