<script lang="ts">
  import { useSession } from '../../workspace/session.svelte.ts';
  import Menu from '../../ui/Menu.svelte';
  import HealthIcon from '../../diagram/HealthIcon.svelte';
  import { textMeasurer } from '../../diagram/measure-text.ts';
  import type { AppSummary, OwnerColors } from '../../../app/shared/diagram/workloads.ts';

  interface Props {
    apps: readonly AppSummary[];
    colors: OwnerColors;
    emptyText: string;
  }
  let { apps, colors, emptyText }: Props = $props();
  const { stage } = $derived.by(useSession());

  const CHIP_CHROME = 44;
  const MENU_WIDTH = 40;
  /** A Service often has the name of its workload. */
  const titleOf = ({ kind, name }: AppSummary['ref']): string => (kind === 'Service' ? `Service ${name}` : name);
  let width = $state(0);
  const fitting = $derived.by(() => {
    const measure = textMeasurer();
    let used = 0;
    for (const [index, { ref, status }] of apps.entries()) {
      used += measure(titleOf(ref), 'title') + measure(status, 'caption') + CHIP_CHROME;
      const isLast = index === apps.length - 1;
      if (used + (isLast ? 0 : MENU_WIDTH) > width) return Math.max(1, index);
    }
    return apps.length;
  });
  const describe = ({ ref, status }: AppSummary): string => `${ref.kind} ${ref.name}: ${status}`;
  const overflow = $derived(
    apps.slice(fitting).map((app) => ({ label: describe(app), run: () => stage.inspector.select(app.ref) })),
  );
</script>

<div class="apps" role="group" aria-label="Your apps" bind:clientWidth={width}>
  {#each apps.slice(0, fitting) as app (app.key)}
    <button
      class={app.health}
      data-owner={colors.get(app.key)}
      title="{describe(app)} (namespace {app.ref.namespace})"
      onclick={() => stage.inspector.select(app.ref)}
    >
      <HealthIcon health={app.health} />
      <span class="view-title">{titleOf(app.ref)}</span>
      <span class="view-caption">{app.status}</span>
    </button>
  {:else}
    <span class="view-name empty">{emptyText}</span>
  {/each}
  {#if overflow.length > 0}<Menu label="{overflow.length} more apps" items={overflow} align="start">
      +{overflow.length}
    </Menu>{/if}
</div>

<style>
  .apps {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 4px;
    min-width: 0;
    /* Its size decides its content. If the content decided its height, the resize observer would loop. */
    height: 26px;
  }
  .apps > :global(.ui-trigger) {
    flex: none;
  }
  button {
    display: flex;
    align-items: center;
    gap: 5px;
    min-width: 0;
    height: 24px;
    padding: 0 9px 0 6px;
    border: 1px solid transparent;
    border-radius: 12px;
    background: color-mix(in srgb, var(--owner) 15%, var(--raised));
  }
  button:hover {
    border-color: var(--owner);
  }
  .view-caption {
    flex-shrink: 100000;
    color: var(--ink);
  }
  .warning {
    background: var(--warn-tint);
  }
  .failed {
    background: var(--bad-tint);
  }
  .empty {
    padding-left: 4px;
    color: var(--muted);
    font-weight: 400;
  }
</style>
