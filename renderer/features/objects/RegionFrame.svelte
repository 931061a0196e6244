<script lang="ts">
  import Globe from '@lucide/svelte/icons/globe';
  import { boxStyle } from '../../../app/shared/diagram/geometry.ts';
  import { iconOfKind } from '../../diagram/kind-icons.ts';
  import type { Region } from './regions.ts';

  const { region }: { region: Region } = $props();
  const Icon = $derived(region.namespace ? iconOfKind('Namespace') : Globe);
</script>

<div class={['region', { namespace: region.namespace }]} style={boxStyle(region)}>
  <Icon size={14} /><span class="view-title">{region.title}</span>
</div>

<style>
  .region {
    position: absolute;
    display: flex;
    align-items: flex-start;
    gap: 4px;
    padding: 4px 9px 0;
    border: 1px solid transparent;
    color: var(--muted);
  }
  .namespace {
    border-color: var(--hairline);
    border-radius: 12px;
    background: var(--map-store);
  }
</style>
