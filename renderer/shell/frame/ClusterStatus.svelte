<script lang="ts">
  import type { ClusterSnapshot, HostState } from '../../../app/contracts/ipc/index.ts';
  import { awaitsSwitch, switchedOnText } from '../../../app/shared/map/switched-off.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import Problems from '../../features/inspector/Problems.svelte';
  import { clusterWarnings, hostWarnings } from '../../state/status.ts';

  /** Says what is broken, and takes no room while nothing is. */
  interface Props {
    bridge: Bridge;
    cluster: ClusterSnapshot;
    hosts: readonly HostState[];
    paused: boolean;
    isLive: boolean;
    /** Said instead, where the state of the cluster is for the learner to find out. */
    discreetText: string | undefined;
    /** The chapter's learner switches the components on and off. */
    switches?: boolean | undefined;
  }
  const { bridge, cluster, hosts, paused, isLive, discreetText, switches }: Props = $props();

  const hung = $derived(hosts.find(({ state }) => state === 'unresponsive'));
  const isKnown = $derived(isLive && cluster.state !== 'starting' && hung?.name !== 'cluster');
  const progress = $derived(isKnown && awaitsSwitch({ switches, cluster }) ? switchedOnText(cluster.parts) : undefined);
  const calmText = $derived(discreetText ?? progress);
  const isTold = $derived(isKnown && calmText === undefined);
  const warnings = $derived([
    ...hostWarnings(hosts),
    ...(isTold ? clusterWarnings(cluster) : []),
    ...(paused ? ['Time is paused'] : []),
  ]);
</script>

<div role="status" aria-label="State of the cluster">
  {#if warnings.length > 0}<span class="warning" role="none" title={warnings.join('\n')}>{warnings.join(' · ')}</span>
  {:else if calmText}<span title={calmText}>{calmText}</span>
  {:else}<span class="visually-hidden">{isKnown ? 'Cluster is up' : 'Starting the cluster…'}</span>{/if}
  {#if hung}
    <button type="button" class="ui-trigger" onclick={() => bridge.request('hosts:restart', { name: hung.name })}>
      Restart it
    </button>
  {/if}
  {#if isTold}<Problems isCompact={warnings.length > 0} />{/if}
</div>

<style>
  div {
    container: status / inline-size;
    display: flex;
    flex: 1;
    align-items: center;
    justify-content: end;
    gap: 4px;
    min-width: 88px;
    margin: 0 4px 0 8px;
    color: var(--muted);
  }
  span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .warning {
    padding: 2px 8px;
    border-radius: var(--radius-s);
    background: var(--warn-tint);
    color: var(--warn);
    font-weight: 600;
  }
  button {
    flex: none;
    color: var(--accent);
  }
  @media (width < 800px) {
    div {
      min-width: 48px;
      margin: 0;
    }
    div:has(> span:not(.visually-hidden)) {
      flex-basis: 100%;
      justify-content: center;
      order: 1;
      white-space: normal;
    }
  }
</style>
