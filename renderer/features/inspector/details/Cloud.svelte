<script lang="ts">
  import './detail.css';
  import type { CloudDetail } from '../../../../app/contracts/inspection/index.ts';
  import Loops from './Loops.svelte';

  const GIBIBYTE = 1024 ** 3;

  /** cloud-controller-manager: the account at the provider, as its console would show it. */
  let { detail }: { detail: Readonly<Record<string, unknown>> } = $props();
  const { instances, loadBalancers, routes, disks, snapshots, quota, hasOutage } = $derived(
    detail as unknown as CloudDetail,
  );
</script>

<section class="inspector-detail">
  {#if hasOutage}
    <h3 class="bad">Outage</h3>
    <p>Every call to the cloud provider fails until you run <span class="mono">lab cloud outage off</span>.</p>
  {/if}
  <h3>Load balancers <small>{loadBalancers.length} of {quota}</small></h3>
  {#if loadBalancers.length === 0}<p class="none">None.</p>{/if}
  <ul>
    {#each loadBalancers as balancer (balancer.name)}
      <li>
        <div class="row">
          <span class="mono">{balancer.address}</span><span class="soft">for {balancer.service}</span>
        </div>
        {#each balancer.listeners as { port, nodePort, protocol } (`${port}${protocol}`)}<div class="soft">
            {protocol}
            {port} → node port {nodePort}
          </div>{/each}
        <div class="soft">health check: /healthz on port {balancer.healthCheckPort}</div>
        {#each balancer.targets as { instance, trouble } (instance)}<div class="row">
            <span class="mono">{instance}</span><span class={{ good: !trouble, bad: trouble }}>
              {trouble ?? 'healthy'}
            </span>
          </div>{/each}
      </li>
    {/each}
  </ul>
  <h3>Disks</h3>
  {#if disks.length === 0}<p class="none">None.</p>{/if}
  <ul>
    {#each disks as { id, name, zone, bytes, instance } (id)}
      <li>
        <div class="row">
          <span class="mono">{id}</span><span class="soft">{bytes / GIBIBYTE} GiB · {zone}</span><span
            class={{ good: instance }}
          >
            {instance ? `attached to ${instance}` : 'not attached'}
          </span>
        </div>
        <div class="soft">{name}</div>
        {#each snapshots.filter(({ disk }) => disk === id) as snapshot (snapshot.id)}<div class="soft">
            snapshot {snapshot.id}
          </div>{/each}
      </li>
    {/each}
  </ul>
  <h3>Instances <small>stop and start them with <span class="mono">lab cloud</span></small></h3>
  <ul>
    {#each instances as { id, address, zone, state } (id)}
      {const route = $derived(routes.find(({ instance }) => instance === id))}
      <li>
        <div class="row">
          <span class="mono">{id}</span><span class={{ good: state === 'running', bad: state !== 'running' }}>
            {state}
          </span>
        </div>
        <div class="soft">{address} · {zone} · {route ? `route ${route.destination}` : 'no route'}</div>
      </li>
    {/each}
  </ul>
</section>
<Loops {detail} keepsOrder />
