<script lang="ts">
  import SquareTerminal from '@lucide/svelte/icons/square-terminal';
  import { kubectl } from '../../../../app/shared/kubectl.ts';
  import type { ObjectSummary } from '../../../../app/contracts/explain/object-details.ts';
  import type { ObjectRef } from '../../../../app/contracts/explain/object-ref.ts';
  import Button from '../../../ui/Button.svelte';
  import { useSession } from '../../../workspace/session.svelte.ts';
  import { useTerminals } from '../../terminal/terminals.svelte.ts';
  import Facts from '../Facts.svelte';
  import StandInSettings from '../StandInSettings.svelte';
  import TabBody from '../TabBody.svelte';
  import Why from '../Why.svelte';

  let { object, summary }: { object: ObjectRef; summary: ObjectSummary } = $props();
  const terminals = useTerminals();
  const { standIns } = $derived.by(useSession());
</script>

<TabBody command={kubectl('describe', object)}>
  <Why {object} />
  {#if object.kind === 'Node' && summary.canOpenShell}
    <div class="shell">
      <Button onclick={() => terminals.openPlace(`node/${object.name}`)}>
        <SquareTerminal size={14} /> Terminal on {object.name}
      </Button>
    </div>
  {/if}
  <Facts facts={summary.facts} />
  {#if object.kind === 'Pod'}
    {const pod = $derived(`${object.namespace}/${object.name}`)}
    <h3>Containers</h3>
    <ul class="rows">
      {#each summary.containers as { name, image, state, restarts, isRunning } (name)}
        <li class="spread">
          <div>
            {name} <span class="note">{state}{restarts > 0 ? `, restarts: ${restarts}` : ''}</span>
            <p class="text note">{image}</p>
          </div>
          {#if isRunning && summary.canOpenShell}
            <Button
              title="Terminal in {name}"
              onclick={() => terminals.openPlace(`pod/${object.namespace}/${object.name}/${name}`)}
            >
              <SquareTerminal size={14} /> Terminal
            </Button>
          {/if}
        </li>
      {/each}
    </ul>
    {#if standIns.includes(pod)}<StandInSettings {pod} />{/if}
  {/if}
  {#if summary.labels.length > 0}
    <h3>Labels</h3>
    <ul class="labels">
      {#each summary.labels as label (label)}<li class="text">{label}</li>{/each}
    </ul>
  {/if}
  {#if summary.conditions.length > 0}
    <h3>Conditions</h3>
    <ul class="rows">
      {#each summary.conditions as { type, status, message }, index (index)}
        <li>
          <div class="spread"><span>{type}</span><span class="text">{status}</span></div>
          {#if message}<p class="note">{message}</p>{/if}
        </li>
      {/each}
    </ul>
  {/if}
</TabBody>

<style>
  .shell {
    margin-bottom: 12px;
  }
  .labels {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
  }
  .labels li {
    padding: 1px 6px;
    border-radius: var(--radius-s);
    background: var(--panel);
  }
</style>
