<script lang="ts">
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import Database from '@lucide/svelte/icons/database';
  import SquareTerminal from '@lucide/svelte/icons/square-terminal';
  import { approachScene, passageScene } from '../replay/gates.ts';
  import { requestSentence, watchersOf } from './api-server-scene.ts';
  import type { DrawingProps } from './drawing-props.ts';
  import Drawing from './Drawing.svelte';
  import Recent from './Recent.svelte';
  import Wires from './Wires.svelte';

  const QUESTIONS = { authentication: 'Who is it?', authorization: 'May they?', admission: 'Is it acceptable?' };
  /** The sender, three gates and etcd. */
  const COLUMNS = 5;
  const ADMISSION_COLUMN = 3;

  const props: DrawingProps = $props();
  let chosen = $state('');
  const { requests } = $derived(props.inside);
  const request = $derived(requests.find(({ seq }) => String(seq) === chosen) ?? requests[0]);
  const scene = $derived(request ? passageScene(request) : approachScene({ sender: 'kubectl' }));
  const stop = $derived(scene.gates.findIndex(({ state }) => state === 'stopped'));
  const hasRead = $derived(request?.isRead === true && request.code < 400);
  /** How far the request came, in columns from the sender. */
  const reach = $derived(stop >= 0 ? stop + 0.82 : request?.write || hasRead ? 3.75 : 3.35);
  const permission = $derived(request?.permission);
  const links = $derived(
    [permission?.subject, permission?.source, permission?.role, permission?.rule && `Rule ${permission.rule}`].filter(
      (link) => link !== undefined,
    ),
  );
  const watchers = $derived(watchersOf(props, request));
</script>

<Drawing sentence={requestSentence(props, request)}>
  {#snippet choice()}
    <Recent
      noun="request"
      options={requests.map((one) => ({ value: String(one.seq), label: `${one.request} (${one.code})` }))}
      bind:chosen
    />
  {/snippet}
  {#if request}
    <div class="in-row request">
      <b class="in-line" title={request.request}>{request.request}</b>
      <ArrowRight size={12} aria-hidden="true" /><span class={{ 'in-bad': scene.isFailure }}>{scene.answer}</span>
    </div>
  {/if}
  <div class="way">
    {#key request?.seq}
      {#if request}<i class={['travelled', { refused: stop >= 0 }]} style:width="{((reach - 0.2) / COLUMNS) * 100}%"
        ></i>{/if}
    {/key}
    <div class="in-columns stations">
      <div><SquareTerminal strokeWidth={1.5} aria-hidden="true" /><b class="in-line">{scene.sender}</b></div>
      {#each scene.gates as { name, state, caption } (name)}
        <div role="group" aria-label="{name}: {state}">
          <svg class="gate {state}" viewBox="0 0 24 24" aria-hidden="true">
            <path d="M3 23V10a9 9 0 0 1 18 0v13" />
            {#if state === 'stopped'}<path d="M8 9l8 9m0-9l-8 9M3 23h18" />{/if}
          </svg>
          <b class="name">{name}</b>
          <div class={state === 'stopped' ? 'in-bad' : 'in-quiet'}>
            {#if state === 'stopped'}rejected{:else if state === 'passed' && name === 'authorization'}{request?.isQuestion
                ? 'may ask'
                : 'allowed'}{:else}{caption || QUESTIONS[name]}{/if}
          </div>
        </div>
      {/each}
      <div data-part="etcd" class={request?.write ? 'in-hue' : 'in-quiet'}>
        <Database strokeWidth={1.5} aria-hidden="true" /><b>etcd</b>
        {#if request}<div>{request.write ? 'stored' : hasRead ? 'read, or its cache' : 'no write'}</div>{/if}
      </div>
    </div>
  </div>
  {#if request?.refusal}
    {const { plugin, reason } = $derived(request.refusal)}
    <Wires
      above={COLUMNS}
      below={COLUMNS}
      wires={[{ from: stop + 1, to: stop + 1, isLive: true }]}
      color="var(--bad)"
    />
    <div class="in-card in-failed verdict"><b>{plugin ?? 'Rejected'}:</b> {reason}</div>
  {:else if request?.warning}
    <Wires
      above={COLUMNS}
      below={COLUMNS}
      wires={[{ from: ADMISSION_COLUMN, to: ADMISSION_COLUMN, isLive: true }]}
      color="var(--warn)"
    />
    <div class="in-card verdict warned"><b>Warning:</b> {request.warning}</div>
  {:else if permission}
    <Wires above={1} below={1} wires={[{ from: 0, to: 0, isLive: true }]} color="var(--good)" />
    <div class="in-card in-row verdict allowed" role="group" aria-label="What allowed it">
      {#if permission.role}
        {#each links as link, index (index)}
          {const [kind, ...name] = $derived(link.split(' '))}
          {#if index > 0}<ArrowRight size={12} aria-hidden="true" />{/if}
          <div class="link">
            <div class="in-quiet">{kind}</div>
            {name.join(' ')}
          </div>
        {/each}
      {:else}
        Allowed by {permission.source}, without an RBAC rule
      {/if}
    </div>
  {/if}
  <div class="in-columns watchers" role="group" aria-label="Who is watching">
    {#each watchers as { part, title, state } (part)}
      <div
        class={['in-card watcher', { 'in-active': state === 'received it', 'in-absent': state === 'not watching' }]}
        data-part={part}
      >
        <b class="in-line in-hue">{title}</b><span class={['in-line', { 'in-quiet': state !== 'received it' }]}>
          {state}
        </span>
      </div>
    {/each}
  </div>
</Drawing>

<style>
  .request {
    justify-content: center;
    margin-bottom: calc(var(--space) - 7px);
    font-family: var(--mono);
    white-space: nowrap;
  }
  .way {
    position: relative;
    text-align: center;
  }
  .stations > div {
    width: 100%;
    overflow-wrap: anywhere;
  }
  .stations :global(svg) {
    display: block;
    width: var(--shape);
    height: var(--shape);
    margin: 0 auto;
  }
  .name {
    text-transform: capitalize;
  }
  .way::before,
  .travelled {
    content: '';
    position: absolute;
    top: calc(var(--shape) * 0.55);
    left: 14%;
    width: 72%;
    border-top: 2px dotted var(--edge);
  }
  .travelled {
    border-top: 2px solid;
    color: var(--ink);
  }
  .travelled::after {
    content: '';
    position: absolute;
    top: -6px;
    right: 0;
    border: 5px solid;
    border-radius: 50%;
  }
  .refused::after {
    color: var(--bad);
  }
  .gate {
    position: relative;
    fill: none;
    stroke: var(--muted);
    stroke-width: 1.8;
    stroke-dasharray: 2 2;
  }
  .passed {
    stroke: var(--good);
    stroke-dasharray: none;
  }
  .stopped {
    fill: var(--bad-tint);
    stroke: var(--bad);
    stroke-dasharray: none;
  }
  .verdict {
    justify-content: space-around;
    margin: 0 3px;
    text-align: center;
  }
  .allowed {
    border-color: var(--good);
  }
  .link {
    overflow-wrap: break-word;
  }
  .link .in-quiet {
    white-space: nowrap;
  }
  .watchers {
    --drop: calc(var(--space) / 2);
    margin-top: calc(var(--space) - 5px);
    padding-top: var(--drop);
    border-top: 2px solid var(--hue);
  }
  .watcher {
    position: relative;
    padding-inline: 2px;
    text-align: center;
  }
  .watcher:not(.in-absent)::before {
    content: '';
    position: absolute;
    bottom: 100%;
    left: 50%;
    height: calc(var(--drop) + 1px);
    border-left: 2px solid;
    border-color: inherit;
  }
  @media (prefers-reduced-motion: no-preference) {
    .travelled {
      animation: travel 600ms ease-out;
    }
  }
  @keyframes travel {
    from {
      width: 0;
    }
  }
  .verdict.warned {
    border-color: var(--warn);
    background: var(--warn-tint);
  }
</style>
