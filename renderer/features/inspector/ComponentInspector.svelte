<script lang="ts">
  import type { TraceEvent } from '../../../app/contracts/trace/index.ts';
  import type { AppState } from '../../state/app.svelte.ts';

  import { kindOf, partInfo, spokenName } from '../../../app/shared/diagram/parts.ts';
  import CommandLine from './CommandLine.svelte';
  import { detailViews } from './details/index.ts';
  import Facts from './Facts.svelte';
  import InspectorPanel from './InspectorPanel.svelte';
  import { live } from '../../state/live.svelte.ts';
  import { readingOf, titleOfReading } from '../../../app/shared/diagram/architecture.ts';

  const MAX_MESSAGES = 14;

  let { app, id }: { app: AppState; id: string } = $props();
  const info = $derived(partInfo(id));
  const node = $derived(id.split('/')[1]);
  const component = $derived(app.cluster.parts.find((candidate) => candidate.id === id));
  const reading = $derived(readingOf(id, app.cluster.architecture));
  const answer = live(() => app.bridge.request('cluster:inspect', { id }));
  const inspection = $derived(answer.value);
  // A standby's controllers are not stopped, and cannot be started.
  const details = $derived(component?.role === 'standby' ? undefined : detailViews[kindOf(id)]);
  const messages = $derived((void app.trace.version, app.trace.of(id, MAX_MESSAGES)));

  const time = (at: number): string => new Date(at).toISOString().slice(11, 23);
  function otherEnd({ from, to }: TraceEvent): string {
    if (from === to) return '';
    return kindOf(from) === kindOf(id) ? `→ ${spokenName(to)}` : `← ${spokenName(from)}`;
  }
</script>

<InspectorPanel
  label={spokenName(id)}
  title={reading ? titleOfReading(reading) : info.title}
  subtitle={node && `on ${node}`}
  hue={kindOf(id)}
>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be reachable by keyboard) -->
  <section aria-label="Details" tabindex="0">
    <p>{info.what}</p>
    {#if reading}
      <h3>{info.title} in this cluster</h3>
      <p>{reading.where}</p>
      <p class="now"><span>{reading.state === 'failing' ? 'Failing' : 'Evidence'}</span>{reading.evidence}</p>
      <CommandLine command={reading.command} />
    {/if}
    {#if component}<p class="now"><span>Now</span>{inspection?.now ?? component.now}</p>{/if}
    {#if inspection?.facts.length && !(details?.instead && inspection.detail)}<Facts facts={inspection.facts} />{/if}
    {#if details && inspection?.detail}<details.view {app} detail={inspection.detail} />{/if}
    {#if inspection?.log}
      {const { command, node: machine, note } = $derived(inspection.log)}
      <h3>Read its log</h3>
      {#if note}<p class="other">{note}</p>{/if}
      <CommandLine {command} {machine} />
    {/if}
    <h3>Recent messages</h3>
    <ol>
      {#each messages as event (event.seq)}
        <li>
          <time>{time(event.at)}</time>
          <code>{event.label}{event.revision ? ` rev ${event.revision}` : ''}</code>
          <span class="other">{otherEnd(event)}{event.loop ? ` · ${event.loop}` : ''}</span>
        </li>
      {:else}
        <li class="other">None yet.</li>
      {/each}
    </ol>
  </section>
</InspectorPanel>

<style>
  section {
    padding: 10px 16px 20px;
    border-top: 1px solid var(--hairline);
    overflow: auto;
    outline-offset: -2px;
  }
  h3 {
    margin: 20px 0 6px;
    font-size: var(--size-2);
    font-weight: 600;
  }
  p {
    margin: 0 0 12px;
  }
  .now {
    padding: 8px 10px;
    border-radius: var(--radius-m);
    background: var(--panel);
  }
  .now span {
    margin-right: 8px;
    color: var(--muted);
  }
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    padding: 5px 0;
    border-top: 1px solid var(--hairline);
    line-height: 1.4;
    overflow-wrap: anywhere;
  }
  time {
    float: right;
    margin-left: 10px;
    color: var(--muted);
    font: var(--size-1) / 17px var(--mono);
  }
  .other {
    display: block;
    color: var(--muted);
    font-size: var(--size-1);
  }
</style>
