<script lang="ts">
  import type { PreviewPage } from '../../../app/contracts/ipc/preview.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import InlineBanner from '../../ui/InlineBanner.svelte';
  import { renderPage } from './render-page.ts';

  let { page, onlink }: { page: PreviewPage; onlink: (href: string) => void } = $props();
  const { stage } = $derived.by(useSession());
  let showsSource = $state(false);
  const isHtml = $derived(page.contentType?.includes('html') ?? /^\s*</.test(page.body));
</script>

{#if page.location}
  {const location = $derived(page.location)}
  <InlineBanner>
    The response redirects to <code>{location}</code>.
    {#snippet actions()}<Button onclick={() => onlink(location)}>Follow</Button>{/snippet}
  </InlineBanner>
{/if}
{#if page.isTruncated}<InlineBanner>The response is long. Only its beginning is shown.</InlineBanner>{/if}
{#if isHtml && !showsSource}
  <iframe title="Page preview" sandbox="allow-same-origin" {@attach (frame) => renderPage(frame, page.body, onlink)}
  ></iframe>
{:else}
  <textarea readonly aria-label="Response body" placeholder="The response has no body." value={page.body}></textarea>
{/if}
<div class="status">
  <p role="status">
    <strong class={{ failed: page.code >= 400 }}>HTTP {page.code}</strong>
    {#if page.pod}
      from Pod <button type="button" onclick={() => stage.inspector.select(page.pod)}>{page.pod.name}</button>
    {:else}
      · Orrery cannot tell whether one of your Pods answered
    {/if}
  </p>
  {#if isHtml}
    <span>Scripts and linked files are off</span>
    <Button kind="quiet" pressed={showsSource} onclick={() => (showsSource = !showsSource)}>Source</Button>
  {/if}
</div>

<style>
  iframe,
  textarea {
    flex: 1;
    width: 100%;
    min-height: 0;
    border: 0;
    outline-offset: -2px;
  }
  iframe {
    background: white;
    color-scheme: light;
  }
  textarea {
    padding: 12px;
    background: none;
    color: inherit;
    font: var(--size-2) / 1.6 var(--mono);
    resize: none;
  }
  .status {
    display: flex;
    flex: none;
    align-items: center;
    gap: 8px;
    min-height: 30px;
    padding: 0 8px 0 12px;
    border-top: 1px solid var(--hairline);
    color: var(--muted);
    font-size: var(--size-2);
  }
  p {
    flex: 1;
    margin: 0;
  }
  strong {
    color: var(--good);
    font-weight: 600;
  }
  .failed {
    color: var(--bad);
  }
  button {
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    text-decoration: underline;
  }
  @container preview (width < 500px) {
    span {
      display: none;
    }
  }
</style>
