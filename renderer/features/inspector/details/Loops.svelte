<script lang="ts">
  import './detail.css';
  import type { LoopsDetail, LoopView } from '../../../../app/contracts/inspection/index.ts';
  import PowerButton from '../../actions/PowerButton.svelte';

  /** A manager: each loop, what it does, and a button to stop it. The busy ones first, then by their last work. */
  let { detail, keepsOrder = false }: { detail: Readonly<Record<string, unknown>>; keepsOrder?: boolean } = $props();
  const { manager, at, loops } = $derived(detail as unknown as LoopsDetail);
  const byActivity = (a: LoopView, b: LoopView): number =>
    b.depth + b.retrying - a.depth - a.retrying || (b.lastReconcileAt ?? 0) - (a.lastReconcileAt ?? 0);
  /** The order while the pointer or the focus is in the list, so that no button moves away before it is pressed. */
  let heldOrder = $state.raw<readonly string[]>();
  const sorted = $derived.by(() => {
    if (keepsOrder) return loops;
    const held = heldOrder;
    return loops.toSorted(held ? (a, b) => held.indexOf(a.name) - held.indexOf(b.name) : byActivity);
  });

  function holdOrder(): void {
    heldOrder = sorted.map(({ name }) => name);
  }
  function releaseOrder({ currentTarget }: { currentTarget: HTMLElement }): void {
    // The focus has not arrived at the next button yet.
    setTimeout(() => {
      if (!currentTarget.matches(':hover, :focus-within')) heldOrder = undefined;
    });
  }

  function doing({ running, depth, retrying }: LoopView): string {
    if (!running) return 'stopped';
    if (depth > 0) return `${depth} queued`;
    return retrying > 0 ? `${retrying} retrying` : 'idle';
  }
  function last({ lastReconcileAt, lastKey }: LoopView): string {
    if (lastReconcileAt === undefined || !lastKey) return '';
    const seconds = Math.round((at - lastReconcileAt) / 1000);
    return `${lastKey}, ${seconds < 2 ? 'now' : seconds < 100 ? `${seconds} s ago` : `${Math.round(seconds / 60)} min ago`}`;
  }
</script>

<section class="inspector-detail">
  <h3>Controllers <small>{loops.filter(({ running }) => running).length} of {loops.length} running</small></h3>
  <ul onpointerenter={holdOrder} onfocusin={holdOrder} onpointerleave={releaseOrder} onfocusout={releaseOrder}>
    {#each sorted as loop (loop.name)}
      <li>
        <div class="row">
          <span class="mono">{loop.name}</span>
          <span class={['soft', { warn: loop.running && loop.retrying > 0, bad: !loop.running && !loop.leftOut }]}>
            {doing(loop)}
          </span>
          {#if !loop.leftOut}<PowerButton id="{manager}/{loop.name}" name={loop.name} isRunning={loop.running} />{/if}
        </div>
        {#if loop.leftOut}<div class="soft">{loop.leftOut}</div>{/if}
        {#if last(loop)}<div class="soft">{last(loop)}</div>{/if}
        {#if loop.lastError}<div class="soft warn">{loop.lastError}</div>{/if}
      </li>
    {/each}
  </ul>
</section>
