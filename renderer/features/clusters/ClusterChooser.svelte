<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { ClusterEntry, ClusterProgress, ClustersView } from '../../../app/contracts/ipc/index.ts';
  import { reasonOf } from '../../../app/shared/defect.ts';
  import type { AppState } from '../../state/app.svelte.ts';
  import { commands } from '../../state/commands.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Prose from '../../ui/Prose.svelte';
  import { memoryNote } from './memory.ts';
  import { describe, shortNameOf, titleOf } from './words.ts';
  import { LimitNotice } from '../not-simulated/not-simulated.ts';

  interface Props {
    app: AppState;
    /** Why the terminal may reach another cluster than the one that is shown. */
    doubt?: string | undefined;
  }
  let { app, doubt }: Props = $props();
  const label = $derived(`Choose a cluster: ${titleOf(app.cluster, app.time.paused)}${doubt ? `. ${doubt}` : ''}`);
  let open = $state(false);
  let view = $state.raw<ClustersView>();
  let busy = $state<string>();
  let problem = $state<string>();
  let progress = $state.raw<Readonly<Record<string, ClusterProgress>>>({});
  let name = $state('orrery');
  let workers = $state(2);
  let controlPlanes = $state<1 | 3>(1);
  let retain = $state(false);
  /** A deletion is asked for twice. */
  let sure = $state<string>();
  let panel = $state<HTMLElement>();
  let button = $state<HTMLButtonElement>();
  /** Counts the requests for the list, whose answers may come in any order. */
  let lastAsked = 0;
  let lastShown = 0;

  const GROUPS = [
    { provider: 'sim', title: 'Built in' },
    { provider: 'kind', title: 'kind: real clusters in containers on this computer' },
    { provider: 'context', title: 'Contexts in your kubeconfig' },
  ] as const;
  const making = $derived(Object.values(progress).filter(({ done }) => !done));
  const memory = $derived(memoryNote(controlPlanes, workers, view?.engineMemory));
  const stops = $derived(view?.findings.filter(({ severity }) => severity === 'stop') ?? []);

  $effect(() => app.bridge.on('clusters:progress', (one) => void follow(one)));
  $effect(() => {
    if (open) panel?.focus();
  });

  $effect(() => new LimitNotice().listen(app.bridge, offer));
  $effect(() =>
    commands.register({
      id: 'choose-cluster',
      title: 'Choose a cluster…',
      group: 'Cluster',
      keywords: 'my own context kubeconfig kind',
      run: offer,
    }),
  );

  /** A new cluster's progress bar stays until the list has it, or it would be in neither for a moment. */
  async function follow(one: ClusterProgress): Promise<void> {
    const before = progress[one.name];
    if (one.problem) problem = one.problem;
    const isListed = view?.entries.some((entry) => entry.name === one.name && entry.state !== 'making');
    const reloaded = one.done && open ? load() : undefined;
    if (reloaded && !isListed) await reloaded;
    if (progress[one.name] === before) progress = { ...progress, [one.name]: one };
  }
  async function offer(): Promise<void> {
    await load();
    open = true;
  }
  async function load(): Promise<void> {
    const asked = ++lastAsked;
    try {
      const listed = await app.bridge.request('clusters:list');
      if (asked > lastShown) [view, lastShown] = [listed, asked];
    } catch (error) {
      problem = reasonOf(error);
    }
  }
  function toggle(): void {
    open = !open;
    problem = undefined;
    sure = undefined;
    if (open) void load();
  }
  function close(): void {
    open = false;
    button?.focus();
  }
  /** One thing at a time; what went wrong is told where it was asked. */
  async function act(id: string, action: () => Promise<void>): Promise<void> {
    busy = id;
    problem = undefined;
    sure = undefined;
    try {
      await action();
    } catch (error) {
      const { code, remedy } = error as { code?: string; remedy?: string };
      const message = reasonOf(error);
      if (code !== 'cancelled') problem = remedy ? `${message} ${remedy}` : message;
    }
    busy = undefined;
    await load();
  }
  const look = (entry: ClusterEntry): Promise<void> =>
    act(entry.id, async () => {
      await app.view(entry.id);
      open = false;
    });
  const power = (entry: ClusterEntry, on: boolean): Promise<void> =>
    act(entry.id, async () => {
      await app.bridge.request('clusters:power', { name: entry.name, on });
    });
  const remove = (entry: ClusterEntry): Promise<void> =>
    act(entry.id, async () => {
      await app.bridge.request('clusters:delete', { name: entry.name });
    });
  const make = (): Promise<void> =>
    act('make', () => app.bridge.request('clusters:make', { name, workers, controlPlanes, retain }));
  /** A double click is not a confirmation. */
  function askToRemove(entry: ClusterEntry, { detail: clickCount }: MouseEvent): void {
    if (sure === entry.id && clickCount < 2) void remove(entry);
    else sure = entry.id;
  }
  /** By the event's path, because the click may already have removed its target from the panel. */
  function closeIfOutside(event: MouseEvent): void {
    if (!event.composedPath().some((target) => target === panel || target === button)) open = false;
  }
  function onfocusout({ relatedTarget }: FocusEvent): void {
    if (relatedTarget && !panel?.contains(relatedTarget as Node) && relatedTarget !== button) open = false;
  }
</script>

<svelte:window onkeydown={(event) => event.key === 'Escape' && open && close()} onclick={closeIfOutside} />

<div class="chooser">
  <button
    bind:this={button}
    class={['shown', app.cluster.state, { doubted: doubt }]}
    aria-haspopup="dialog"
    aria-expanded={open}
    title={label}
    aria-label={label}
    onclick={toggle}
  >
    {#if doubt}<TriangleAlert size={13} />{:else}<i></i>{/if}<span>
      {doubt ? 'cluster uncertain' : shortNameOf(app.cluster)}
    </span><ChevronDown size={14} />
  </button>
  {#if open}
    <div class="panel" bind:this={panel} role="dialog" aria-label="Clusters" tabindex="-1" {onfocusout}>
      {#if problem}<p class="problem" role="alert" {@attach (alert) => alert.scrollIntoView({ block: 'nearest' })}>
          <Prose text={problem} />
        </p>{/if}
      {#if !view}<p class="quiet">Loading…</p>{/if}
      {#each view ? GROUPS : [] as { provider, title } (provider)}
        {const entries = $derived(view!.entries.filter((entry) => entry.provider === provider))}
        <h2>{title}</h2>
        {#if provider === 'kind'}<p class="quiet">
            Optional: the simulated cluster needs neither kind nor Docker. Your files come along to kind; apply your
            manifests and build your images again there.
          </p>{/if}
        {#each entries as entry (entry.id)}
          <div class={['entry', { viewed: view!.viewed === entry.id }]}>
            <i class={entry.state}></i>
            <div class="text">
              <span class="name">{entry.name}</span><span class="quiet">{describe(entry)}</span>{#if entry.warning}<span
                  class="quiet"
                >
                  {entry.warning}
                </span>{/if}
            </div>
            {#if view!.viewed === entry.id}<span class="quiet">in use</span>
            {:else if entry.can.includes('view')}<Button
                disabled={busy !== undefined}
                title="Use {entry.name}"
                onclick={() => look(entry)}
              >
                {busy === entry.id ? 'Connecting…' : 'Use'}
              </Button>{/if}
            {#if entry.can.includes('start')}<Button
                disabled={busy !== undefined}
                title="Start {entry.name}"
                onclick={() => power(entry, true)}
              >
                Start
              </Button>{/if}
            {#if entry.can.includes('stop')}<Button
                kind="quiet"
                disabled={busy !== undefined}
                title="Stop {entry.name}"
                onclick={() => power(entry, false)}
              >
                Stop
              </Button>{/if}
            {#if entry.can.includes('delete')}
              {const isSure = $derived(sure === entry.id)}
              {const label = $derived(isSure ? 'Confirm delete' : 'Delete')}
              <Button
                kind={isSure ? 'danger' : 'quiet'}
                disabled={busy !== undefined}
                title="{label} {entry.name}"
                onclick={(event) => askToRemove(entry, event)}
              >
                {label}
              </Button>
            {/if}
          </div>
        {/each}
        {#if provider === 'context' && entries.length === 0}<p class="quiet">
            {view!.problem ?? 'No contexts found.'}
          </p>{/if}
        {#if provider === 'kind'}
          {#each view!.findings as { severity, problem: what, remedy } (what)}<p class="finding {severity}">
              <b><Prose text={what} /></b>
              <Prose text={remedy} />
            </p>{/each}
          {#each making as { name: made, step, fraction } (made)}
            <div class="making">
              <div class="text">
                <span class="name">{made}</span><span class="quiet">{step}</span><progress
                  max="1"
                  value={fraction}
                  aria-label="Progress of {made}"
                ></progress>
              </div>
              <Button
                kind="quiet"
                title="Cancel {made}"
                onclick={() => void app.bridge.request('clusters:cancel', { name: made })}
              >
                Cancel
              </Button>
            </div>
          {/each}
          {#if stops.length === 0 && making.length === 0}
            <form class="make" onsubmit={(event) => (event.preventDefault(), void make())}>
              <label class="whole-row">
                Name <input
                  bind:value={name}
                  pattern="[a-z0-9][a-z0-9.\-]*"
                  maxlength="49"
                  required
                  spellcheck="false"
                />
              </label>
              <label>
                Control plane nodes <select bind:value={controlPlanes}>
                  <option value={1}>1</option>
                  {#if !view!.hasOneControlPlaneOnly}<option value={3}>3</option>{/if}
                </select>
              </label>
              <label>Workers <input type="number" min="0" max="5" bind:value={workers} /></label>
              <Button disabled={busy !== undefined} title="Create a kind cluster" onclick={() => void make()}>
                Create
              </Button>
              <p class="whole-row {memory.isShort ? 'finding' : 'quiet'}" aria-live="polite">{memory.text}</p>
              <label class="retain whole-row">
                <input type="checkbox" bind:checked={retain} /> If it fails, keep its nodes for debugging
              </label>
            </form>
          {/if}
        {/if}
      {/each}
    </div>
  {/if}
</div>

<style>
  .chooser {
    position: relative;
  }
  .shown {
    display: flex;
    align-items: center;
    gap: 8px;
    height: 28px;
    max-width: min(260px, 14vw);
    padding: 0 8px;
    border: 1px solid transparent;
    border-radius: var(--radius-s);
    background: transparent;
    color: var(--muted);
    font-size: var(--size-2);
    white-space: nowrap;
  }
  .shown span {
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .shown:hover,
  .shown[aria-expanded='true'] {
    background: var(--hover);
  }
  .shown.doubted {
    gap: 5px;
    background: var(--warn-tint);
    color: var(--warn);
    font-weight: 600;
  }
  i {
    flex: none;
    width: 8px;
    height: 8px;
    border: 2px solid var(--muted);
    border-radius: 4px;
  }
  i.running,
  .running > i {
    border-color: var(--good);
    background: var(--good);
  }
  i.partly,
  .degraded > i {
    border-color: var(--warn);
  }
  .failed > i {
    border-color: var(--bad);
    background: var(--bad);
  }
  i.unknown {
    border-style: dashed;
    border-width: 1px;
  }
  .panel {
    white-space: normal;
    position: absolute;
    z-index: 20;
    right: 0;
    top: 34px;
    width: min(520px, 100vw - 160px);
    box-shadow: var(--shadow);
    max-height: min(640px, calc(100vh - 56px - var(--notices-height, 0px)));
    padding: 4px 16px 16px;
    overflow-y: auto;
    border: 1px solid var(--edge);
    border-radius: var(--radius-l);
    background: var(--raised);
    color: var(--ink);
  }
  .panel:focus {
    outline: none;
  }
  h2 {
    margin: 16px 0 4px;
    color: var(--muted);
    font-size: var(--size-1);
    font-weight: 600;
  }
  .entry,
  .making {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 44px;
    padding: 4px 8px;
    margin: 0 -8px;
    border-radius: var(--radius-m);
  }
  .entry + .entry {
    margin-top: 2px;
  }
  .viewed {
    background: var(--accent-tint);
  }
  .text {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
  }
  .name {
    font-size: var(--size-3);
    font-weight: 500;
    overflow-wrap: anywhere;
  }
  .quiet {
    color: var(--muted);
    font-size: var(--size-2);
    overflow-wrap: anywhere;
  }
  p {
    margin: 4px 0;
    font-size: var(--size-2);
    line-height: 1.5;
  }
  .problem,
  .finding {
    padding: 8px 10px;
    border-radius: var(--radius-m);
    background: var(--warn-tint);
  }
  .problem {
    margin-top: 12px;
    background: var(--bad-tint);
  }
  .finding b,
  .problem {
    font-weight: 600;
  }
  .finding :global(code) {
    display: inline-block;
    padding-block: 0;
  }
  progress {
    width: 100%;
    height: 4px;
    margin-top: 6px;
    accent-color: var(--accent);
  }
  .make {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: 8px 10px;
    margin-top: 6px;
  }
  .make label {
    display: flex;
    align-items: center;
    gap: 6px;
    color: var(--muted);
    font-size: var(--size-2);
  }
  .whole-row {
    margin: 0;
    flex-basis: 100%;
  }
  .retain input {
    width: auto;
    height: auto;
    margin: 0;
  }
  input,
  select {
    width: 150px;
    height: 28px;
    padding: 0 8px;
    border: 1px solid var(--edge);
    border-radius: var(--radius-s);
    background-color: var(--paper);
    color: var(--ink);
    font-size: var(--size-2);
  }
  input[type='number'],
  select {
    width: 56px;
  }
</style>
