<script lang="ts">
  import './detail.css';
  import type { KubeletDetail, ProbeView } from '../../../../app/contracts/inspection/index.ts';
  import { learnersFirst } from './order.ts';
  import { remaining } from './words.ts';

  /** kubelet: one worker for each Pod of its node; what holds a container back, and when it is probed next. */
  let { detail }: { app: unknown; detail: Readonly<Record<string, unknown>> } = $props();
  const { at, pods } = $derived(detail as unknown as KubeletDetail);

  function answer({ last, inARow, failureThreshold }: ProbeView): string {
    if (last === undefined) return 'not run yet';
    return last ? 'passes' : `failed ${inARow} of ${failureThreshold}`;
  }
</script>

<section class="inspector-detail">
  <h3>Pod workers</h3>
  {#if pods.length === 0}<p class="none">This kubelet manages no Pods.</p>{/if}
  <ul>
    {#each learnersFirst(pods, ({ pod }) => pod) as { pod, phase, containers } (pod)}
      <li>
        <div class="row">
          <span class="mono">{pod}</span><span class={['soft', { good: phase === 'Running', bad: phase === 'Failed' }]}>
            {phase}
          </span>
        </div>
        {#each containers as container (container.name)}
          {#if container.waiting}
            <div class="soft warn">
              {container.name}: {container.waiting}{container.nextStartAt
                ? `, next start in ${remaining(container.nextStartAt, at)}`
                : ''}{container.nextPullAt ? `, next pull in ${remaining(container.nextPullAt, at)}` : ''}
            </div>
          {/if}
          {#each container.probes as probe (probe.kind)}
            <div class="row soft">
              <span>{container.name} · {probe.kind}</span><span
                class={{ good: probe.last === true, bad: probe.last === false }}
              >
                {answer(probe)}
              </span>{#if probe.nextAt !== undefined}<span>next in {remaining(probe.nextAt, at)}</span>{/if}
            </div>
          {/each}
        {/each}
      </li>
    {/each}
  </ul>
</section>
