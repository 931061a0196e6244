<script lang="ts">
  import type { SettingsScene } from './settings-scene.ts';
  import './node/node.css';

  interface Props {
    scene: SettingsScene;
    container: string;
    /** Empty while the container runs and can be read. */
    status: string;
    isUnfolded: boolean;
  }
  let { scene, container, status, isUnfolded = $bindable() }: Props = $props();
</script>

{#snippet value(text: string | undefined, note: string, tone: string)}
  {#if text !== undefined}<b class="in-line value" title={text}>{text || '""'}</b>{/if}
  {#if note}<span class="note nd-{tone === 'plain' ? 'quiet' : tone}">{note}</span>{/if}
{/snippet}

<div class="node-drawing">
  <div class="settings">
    <div class={['nd-card container', { absent: status }]}>
      <div class="nd-row">
        <b class="in-line in-hue">Container {container}</b><span class="nd-quiet nd-end">{status}</span>
      </div>
    </div>
    {#each scene.sources as { title, kind, rows } (title)}
      <div class="source" role="group" aria-label={title} data-kind={kind}>
        <div class={['nd-card card', { absent: rows.every(({ missing }) => missing === 'object') }]}>
          <b class="in-line" {title}>{title}</b>
        </div>
        <ul>
          {#each rows as row, index (index)}
            <li data-tone={row.tone}>
              <span class="nd-row">
                <span class="in-line key" title={row.key}>{row.key || 'all keys'}</span>
                {@render value(row.asked, row.askedNote, row.missing ? row.tone : 'plain')}
              </span>
              <span class="nd-arrow nd-{row.tone}" role="img" aria-label="becomes"></span>
              <span class={['nd-row', { wraps: row.type === 'dns' }]}>
                <span class="nd-quiet label">{row.label}</span>
                {#if row.name}<span class="in-line name" title={row.name}><bdi>{row.name}</bdi></span>{/if}
                {@render value(row.actual, row.actualNote, row.tone)}
              </span>
            </li>
          {/each}
        </ul>
      </div>
    {/each}
  </div>
  {#if scene.foldedCount > 0 || isUnfolded}
    <button class="nd-link" aria-expanded={isUnfolded} onclick={() => (isUnfolded = !isUnfolded)}>
      {isUnfolded ? 'Show fewer' : `Show ${scene.foldedCount} more`}
    </button>
  {/if}
</div>

<style>
  .settings {
    --left: max(36%, 200px);
    --arrow: 5%;
    position: relative;
    display: grid;
    gap: calc(var(--pad) + 2px);
  }
  .container,
  .card {
    position: absolute;
    inset-block: 0;
    padding: 3px 9px;
    border-color: var(--hue);
  }
  .container {
    right: 0;
    left: calc(var(--left) + var(--arrow));
  }
  .card {
    width: var(--left);
    color: var(--hue);
  }
  .absent {
    border-style: dashed;
    background: none;
  }
  .source {
    --hue: var(--part-controller-manager);
    position: relative;
    min-width: 0;
  }
  [data-kind='Pod'] {
    --hue: var(--accent);
  }
  [data-kind='Image'] {
    --hue: var(--part-runtime);
  }
  ul {
    position: relative;
    margin: 21px 0 4px;
    padding: 0;
  }
  li {
    display: grid;
    grid-template-columns: var(--left) var(--arrow) minmax(0, 1fr);
  }
  li > .nd-row {
    margin: 0 4px;
    padding: calc(var(--pad) / 3) 6px;
    border-radius: var(--radius-s);
  }
  [data-tone='differs'] > .nd-row {
    background: var(--warn-tint);
  }
  [data-tone='failed'] > .nd-row {
    background: var(--bad-tint);
  }
  .key,
  .note {
    flex: none;
    max-width: 72%;
  }
  .label {
    flex: 0 0 70px;
  }
  /* The end of a path tells most. */
  .name {
    direction: rtl;
  }
  .name + .value {
    flex: none;
    max-width: 30%;
  }
  button {
    margin: 4px 10px 0;
  }
  .wraps .value {
    white-space: normal;
  }
</style>
