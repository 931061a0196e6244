<script lang="ts">
  import Crown from '@lucide/svelte/icons/crown';
  import Database from '@lucide/svelte/icons/database';
  import Server from '@lucide/svelte/icons/server';
  import HealthIcon from '../../diagram/HealthIcon.svelte';
  import type { DrawingProps } from './drawing-props.ts';
  import Drawing from './Drawing.svelte';
  import { etcdScene } from './etcd-scene.ts';
  import Wires from './Wires.svelte';

  const props: DrawingProps = $props();
  const { members, up, majority, canWrite, sentence } = $derived(etcdScene(props));
  const { write } = $derived(props.inside);
  const leaderIndex = $derived(members.findIndex(({ leader, running }) => leader && running));
  const middleOf = (index: number): number => ((index + 0.5) / members.length) * 100;
</script>

<Drawing {sentence}>
  {#if members.length > 0}
    <div class={['in-card in-active in-row centred', { 'in-absent': !canWrite }]} data-part="kube-apiserver">
      {#if write && canWrite}
        <b class="in-hue">Your last write</b><span class="in-line" title={write.label}>{write.label}</span>
        {#if write.revision}<span class="in-quiet">revision {write.revision}</span>{/if}
      {:else}
        <b class="in-hue">The next write</b>
      {/if}
    </div>
    <Wires
      above={1}
      below={members.length}
      wires={leaderIndex < 0 ? [] : [{ from: 0, to: leaderIndex, isLive: canWrite }]}
      color="var(--part-apiserver)"
    />
    <svg class="copies" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
      {#each leaderIndex < 0 ? [] : members as { name, running }, index (name)}
        {const side = $derived(Math.sign(index - leaderIndex) * 3)}
        {#if index === leaderIndex}
          <path class="write" d="M{middleOf(index)} 0v10" />
        {:else}
          <path
            class={{ lost: !running }}
            d="M{middleOf(leaderIndex) + side} 10C{middleOf(leaderIndex) + side} 0 {middleOf(index)} 0 {middleOf(
              index,
            )} 10"
          />
        {/if}
      {/each}
    </svg>
    <div class="in-columns">
      {#each members as { name, running, leader, revision } (name)}
        <div
          class={['in-card machine', { 'in-active': leader, 'in-absent': !running }]}
          role="group"
          aria-label="Member on {name}"
        >
          <div class="in-row in-quiet" title={name}>
            <Server size={12} aria-hidden="true" /><span class="in-line">{name}</span>
          </div>
          <div class={['disk', { down: !running }]}><Database size="100%" strokeWidth={1.2} aria-hidden="true" /></div>
          <b class={['in-row', { 'in-bad': !running }]}>
            {#if !running}
              <HealthIcon health="failed" />down
            {:else if leader}
              <Crown size={13} aria-hidden="true" />leader
            {:else}
              {leaderIndex >= 0 ? 'follower' : canWrite ? 'up' : 'no leader'}
            {/if}
          </b>
          {#if revision !== undefined}<span class="in-quiet">revision {revision}</span>{/if}
        </div>
      {/each}
    </div>
    <Wires
      above={members.length}
      below={1}
      wires={members.map(({ running }, from) => ({ from, to: 0, isLive: running }))}
    />
    <div class={['in-card in-active in-row centred', { 'in-failed': up < majority }]}>
      {#each members as { name }, index (name)}
        <i class={{ given: index < up }}></i>
        {#if index + 1 === majority}<span class="threshold"></span>{/if}
      {/each}
      <b>{up < majority ? 'No majority' : 'Majority'}:</b>
      {up} up, {majority} needed
    </div>
  {/if}
</Drawing>

<style>
  .centred {
    justify-self: center;
    max-width: 100%;
    padding-inline: 12px;
    border-radius: 20px;
    white-space: nowrap;
  }
  .copies {
    width: 100%;
    height: calc(var(--space) + 6px);
    fill: none;
  }
  path {
    stroke: var(--hue);
    stroke-width: 1.5;
    vector-effect: non-scaling-stroke;
  }
  .write {
    stroke: var(--part-apiserver);
  }
  .lost {
    stroke: var(--edge);
    stroke-dasharray: 3 3;
  }
  .machine {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    max-width: 170px;
    padding-inline: 4px;
    text-align: center;
  }
  .machine .in-row {
    justify-content: center;
  }
  .disk {
    height: calc(var(--shape) * 1.8);
    margin: 3px 0;
    color: var(--hue);
  }
  .down {
    color: var(--muted);
    stroke-dasharray: 1 2.5;
  }
  i {
    width: 12px;
    height: 12px;
    border: 1px dashed var(--muted);
    border-radius: 50%;
  }
  .given {
    border: 0;
    background: var(--hue);
  }
  .threshold {
    height: 16px;
    border-left: 2px solid var(--ink);
  }
</style>
