<script lang="ts">
  import RotateCw from '@lucide/svelte/icons/rotate-cw';
  import { onMount } from 'svelte';
  import type { PodView } from '../../../app/contracts/ipc/index.ts';
  import type { PreviewTarget } from '../../../app/contracts/ipc/preview.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import InlineBanner from '../../ui/InlineBanner.svelte';
  import { poll } from '../../ui/poll.ts';
  import Select from '../../ui/Select.svelte';
  import PageView from './PageView.svelte';
  import type { PreviewState } from './preview.svelte.ts';

  let { preview, pods }: { preview: PreviewState; pods: readonly PodView[] } = $props();
  const { stage } = $derived.by(useSession());
  const TARGET_POLL_MS = 2_000;
  let listProblem = $state<string>();
  const targets = $derived(preview.targets ?? []);
  const options = $derived(targets.map((target) => ({ value: target.id, label: labelOf(target) })));

  const isSenderGone = $derived.by(() => {
    const sender = preview.page?.pod;
    return (
      sender && !pods.some((pod) => pod.name === sender.name && pod.namespace === sender.namespace && !pod.deleting)
    );
  });

  function labelOf({ object: { kind, name }, host, path }: PreviewTarget): string {
    const namesakes = targets.filter(({ object }) => object.kind === kind && object.name === name);
    if (namesakes.length === 1) return `${kind} ${name}`;
    return kind === 'Service' ? `Service ${host}` : `${kind} ${name} (${host}${path})`;
  }

  onMount(() => {
    // A query may place an order, which a return to this tab must not repeat.
    if (!preview.path.includes('?')) void preview.load();
    return poll(
      TARGET_POLL_MS,
      () => preview.refreshTargets(),
      (problem) => (listProblem = problem),
    );
  });
</script>

<div class="preview">
  {#if preview.target}
    {const { id, host, object } = $derived(preview.target)}
    <div class="bar">
      <Select
        label="Preview of"
        align="start"
        {options}
        value={id}
        onchange={(chosen) => preview.select(targets.find((target) => target.id === chosen))}
      />
      <label class="address">
        <span title={host}>http://{host}</span>
        <input
          aria-label="Path"
          maxlength="1000"
          bind:value={preview.path}
          onkeydown={({ key }) => key === 'Enter' && preview.load()}
        />
      </label>
      <Button title="Reload" onclick={() => preview.load()}>
        <RotateCw size={13} /><span class="word">Reload</span>
      </Button>
    </div>
    {#if preview.outsideLink}
      <InlineBanner>
        The preview does not follow links that leave this app: <code>{preview.outsideLink}</code>
      </InlineBanner>
    {:else if isSenderGone}
      <InlineBanner>The Pod that sent this page has been deleted. Reload to see what is served now.</InlineBanner>
    {/if}
    <div class={['result', { waiting: !preview.page && !preview.failure }]} aria-busy={preview.isLoading}>
      {#if preview.page}
        <PageView page={preview.page} onlink={(href) => preview.follow(href)} />
      {:else if preview.failure}
        <div class="message" role="status">
          <strong>No response from {host}</strong>
          <p>{preview.failure}</p>
          <Button onclick={() => stage.inspector.select(object)}>Inspect the {object.kind}</Button>
        </div>
      {:else}
        <div class="message">
          <p>Waiting for {host}…</p>
          <p class="late">This port may not serve HTTP. A database, for example, has no page to show.</p>
        </div>
      {/if}
    </div>
  {:else if listProblem}
    <div class="message">
      <strong>Services cannot be listed</strong>
      <p>The request to the API server failed. The preview keeps trying.</p>
      <p><code>{listProblem}</code></p>
    </div>
  {:else if preview.targets}
    <div class="message">
      <strong>Nothing to preview yet</strong>
      <p>Create a Service, Ingress or Gateway to see the page behind it. For example:</p>
      <p><code>kubectl run web --image=nginx --port=80 --expose</code></p>
    </div>
  {:else}
    <p class="message">Looking for Services…</p>
  {/if}
</div>

<style>
  .preview,
  .result {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    overflow: hidden auto;
  }
  .preview {
    container: preview / inline-size;
  }
  .result[aria-busy='true']:not(.waiting) {
    opacity: 0.5;
    transition: opacity 0s 200ms;
  }
  .bar {
    display: flex;
    align-items: center;
    gap: 4px;
    padding: 4px 8px;
    border-bottom: 1px solid var(--hairline);
  }
  .bar :global(.ui-trigger) {
    max-width: 40%;
  }
  .address {
    min-width: 0;
    display: flex;
    flex: 1;
    align-items: center;
    height: 28px;
    padding: 0 10px;
    border-radius: var(--radius-s);
    background: var(--panel);
    font: var(--size-2) var(--mono);
    font-variant-ligatures: none;
    white-space: nowrap;
  }
  .address:focus-within {
    outline: 2px solid var(--accent);
    outline-offset: -1px;
  }
  .address span {
    overflow: hidden;
    text-overflow: ellipsis;
    color: var(--muted);
  }
  input {
    flex: 1 0 48px;
    width: 48px;
    height: 100%;
    padding: 0;
    border: 0;
    background: none;
    outline: none;
  }
  p {
    margin: 4px 0 12px;
    color: var(--muted);
    font-size: var(--size-2);
  }
  .message {
    margin: auto;
    padding: 12px;
    text-align: center;
    overflow-wrap: anywhere;
  }
  .late {
    animation: appear 3s step-end;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
  @container preview (width < 400px) {
    .word,
    .address span {
      display: none;
    }
  }
</style>
