<script lang="ts">
  import CircleAlert from '@lucide/svelte/icons/circle-alert';
  import { CALM_REFRESH_MS } from '../../../app/shared/map/sources.ts';
  import { isSystemNamespace } from '../../../app/shared/namespaces.ts';
  import { groupedByCause } from '../../../app/shared/problem-groups.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import Menu from '../../ui/Menu.svelte';
  import { live } from '../../state/live.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';

  /** `isCompact`: only the number is written, to leave room for what else is broken. */
  const { isCompact }: { isCompact: boolean } = $props();
  const { stage, cluster, toneChanges } = $derived.by(useSession());
  const isCalm = $derived(cluster.isCalm);

  const MAX_ITEMS = 20;
  const POLL_MS = 2_000;
  /** The first answer lists every kind, which would slow down the opening of a workspace. */
  const FIRST_POLL_MS = 700;

  let hasOpened = $state(false);
  $effect(() => {
    const timer = setTimeout(() => (hasOpened = true), FIRST_POLL_MS);
    return () => clearTimeout(timer);
  });
  const answer = live(
    () => {
      void [isCalm, toneChanges];
      return hasOpened ? bridge.request('why:problems') : undefined;
    },
    (last) => (isCalm && !last?.length ? CALM_REFRESH_MS : POLL_MS),
  );
  // The count includes what the API server does not know yet.
  const problems = $derived(stage.step.heldBack.includes('unreported') ? [] : (answer.value ?? []));
  // The views fold these away, so the count would seem to contradict them.
  const inSystem = $derived(problems.filter(({ object }) => isSystemNamespace(object.namespace ?? '')).length);
  const label = $derived(
    `${problems.length} unhealthy object${problems.length === 1 ? '' : 's'}${inSystem > 0 ? ` (${inSystem} system)` : ''}`,
  );
  // A summary may quote the program's log, which gives the cause away.
  const hidesCauses = $derived(stage.step.heldBack.includes('explanations'));
  const groups = $derived(hidesCauses ? [{ cause: undefined, problems }] : groupedByCause(problems));
  const items = $derived(
    groups
      .flatMap((group, position) =>
        group.problems.map(({ object, summary }, index) => ({
          label: hidesCauses ? `${object.kind} ${object.name}` : summary,
          heading: index === 0 && group.cause ? `Root cause: ${group.cause}` : undefined,
          separated: index === 0 && position > 0,
          run: () => stage.inspector.explain(object),
        })),
      )
      .slice(0, MAX_ITEMS),
  );
</script>

{#if problems.length > 0}
  <div class={{ compact: isCompact, waiting: problems.every(({ isWaiting }) => isWaiting) }} title={label}>
    <Menu {label} {items}>
      <CircleAlert size={13} /><span class="words">{label}</span><span class="count">{problems.length}</span>
    </Menu>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex: none;
  }
  div :global(.ui-trigger) {
    color: var(--bad);
    font-size: inherit;
  }
  .waiting :global(.ui-trigger) {
    color: var(--muted);
  }
  .count,
  .compact .words {
    display: none;
  }
  .compact .count {
    display: inline;
  }
  @container status (width < 220px) {
    .words {
      display: none;
    }
    .count {
      display: inline;
    }
  }
</style>
