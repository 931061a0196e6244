<script lang="ts">
  import './detail.css';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { ProxyDetail, RuleView } from '../../../../app/contracts/inspection/index.ts';
  import type { PacketStep } from '../../../../app/contracts/inspection/packet-step.ts';
  import type { AppState } from '../../../state/app.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import { learnersFirst } from './order.ts';
  import { packetWords } from './words.ts';

  /** kube-proxy: the rules of its node. Opened, a rule shows where one packet goes. */
  let { app, detail }: { app: AppState; detail: Readonly<Record<string, unknown>> } = $props();
  const { node, rules } = $derived(detail as unknown as ProxyDetail);
  /** The way of the last packet that was asked for. */
  let traced = $state.raw<{ readonly key: string; readonly steps: readonly PacketStep[] }>();

  async function trace(rule: RuleView): Promise<void> {
    const { address, port, protocol } = rule;
    traced = {
      key: keyOf(rule),
      steps: await app.bridge.request('cluster:packet', {
        from: node,
        address,
        port,
        protocol: protocol.toLowerCase() === 'udp' ? 'udp' : 'tcp',
      }),
    };
  }
  const keyOf = ({ service, protocol, address, port }: RuleView): string => `${service} ${protocol} ${address}:${port}`;

  function outcome({ endpoints, drop }: RuleView): string {
    if (drop) return 'dropped: no endpoint on this node';
    return endpoints.length === 0
      ? 'rejected: no ready endpoints'
      : `${endpoints.length} Pod${endpoints.length === 1 ? '' : 's'}`;
  }
  const share = (count: number): string => (count === 1 ? 'always' : `1 of ${count}`);
</script>

<section class="inspector-detail">
  <h3>Rules <small>{rules.length} on this node</small></h3>
  {#if rules.length === 0}<p class="none">None. Services cannot be reached from this node.</p>{/if}
  <ul>
    {#each learnersFirst(rules, ({ service }) => service) as rule (keyOf(rule))}
      <li>
        <details>
          <summary>
            <span class="mono">{rule.address === '' ? 'any address of this node' : rule.address}:{rule.port}</span>
            <span class="soft">
              {rule.service} · {rule.protocol} ·
              <span class={{ bad: rule.drop || rule.endpoints.length === 0 }}>{outcome(rule)}</span>
            </span>
            <ChevronRight size={14} />
          </summary>
          {#if rule.endpoints.length > 0}
            <p class="soft">
              A packet to {rule.address || 'this node'}:{rule.port} is forwarded to one of these endpoints:
            </p>
          {/if}
          {#each rule.endpoints as { address, port, node } (`${address}:${port}`)}
            <div class="row">
              <span class="mono">{address}:{port}</span><span class="soft">
                {node ? `on ${node} · ` : ''}{share(rule.endpoints.length)}
              </span>
            </div>
          {/each}
          {#if rule.address !== '' && app.cluster.provider === 'sim'}<Button
              title="Follow one packet to {rule.service}"
              onclick={() => void trace(rule)}
            >
              Follow one packet
            </Button>{/if}
          {#if traced?.key === keyOf(rule)}
            <ol>
              {#each traced.steps as step, index (index)}<li
                  class={{ bad: step.kind === 'lost' || step.kind === 'refused' }}
                >
                  {packetWords(step)}
                </li>{/each}
            </ol>
          {/if}
        </details>
      </li>
    {/each}
  </ul>
</section>

<style>
  summary {
    display: grid;
    cursor: pointer;
    grid-template-columns: 1fr auto;
    align-items: center;
  }
  summary > :global(svg) {
    grid-area: 1 / 2 / 3;
    color: var(--muted);
  }
  [open] > summary > :global(svg) {
    rotate: 90deg;
  }
  details > :global(button) {
    margin-top: 6px;
  }
  details p {
    margin-top: 6px;
  }
  ol {
    margin: 6px 0 0;
    padding-left: 20px;
  }
  .inspector-detail ol li {
    padding: 2px 0;
    border: 0;
  }
</style>
