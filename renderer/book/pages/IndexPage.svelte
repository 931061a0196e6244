<script lang="ts">
  import { KUBERNETES_MINOR } from '../../../app/contracts/kubernetes.ts';
  import type { SiteMap, SitePlan } from '../../../app/contracts/lab/site.ts';
  import type { Block } from '../../../app/contracts/lab/view.ts';
  import { outlineOf } from '../../../app/shared/book/outline.ts';
  import { FIRST_CHAPTER } from '../../../app/shared/goals/goals.ts';
  import Command from '../../features/lab/Command.svelte';
  import TextBlock from '../../features/lab/TextBlock.svelte';
  import { planSize } from './plan-size.ts';
  import Rows from './Rows.svelte';

  const { map, plans, sample }: { map: SiteMap; plans: readonly SitePlan[]; sample: Block | undefined } = $props();
</script>

<p class="actions screen-only">
  <a class="start" href="{FIRST_CHAPTER}.html">Start reading</a>
  {#each map.featured as { title, link } (link)}<a href={link}>{title}</a>{/each}
</p>
<p>
  Many of its figures let you change something and see what follows. Their outcomes were recorded on a simulator of
  Kubernetes {KUBERNETES_MINOR}, so you need no cluster to try them. This one asks a cluster for an app while all of its
  components are off:
</p>
{#if sample}<TextBlock block={sample} />{/if}

<h2>Choose a plan</h2>
<p>You do not need all {map.chapters.length} chapters. A plan picks those for your goal, and puts them in order.</p>
<Rows rows={plans.map((plan) => ({ ...plan, summary: planSize(plan) }))} />

<h2 id="the-app">Do the exercises in the app</h2>
<p>
  Orrery is a free desktop app that shows each chapter beside a terminal and a live map of a simulated cluster. You type
  real <code>kubectl</code> commands, watch every component respond, and have your work checked.
</p>
<img
  src="assets/window.png"
  width="1366"
  height="768"
  loading="lazy"
  alt="The app: a chapter on the left, and on the right the map of a cluster above a terminal"
/>
<p>
  {#if map.homepage}<a href={map.homepage}>Get Orrery</a>{:else}Install Orrery{/if}, and choose a chapter on its Home
  screen. In a clone of its repository, this opens the first one:
</p>
<Command command="npm start -- --open {FIRST_CHAPTER}" machine={undefined} />
<p>
  The book's commands are meant for Orrery's terminal. Some break a cluster or a node on purpose, so keep them away from
  any that matters. The <code>lab</code> command exists only in the app.
</p>

<h2>All chapters</h2>
{#each outlineOf(map.chapters) as { title, chapters } (title)}
  <h3>{title}</h3>
  <Rows rows={chapters.map((chapter) => ({ ...chapter, link: `${chapter.id}.html` }))} />
{/each}

<h2>Look something up</h2>
<p>
  The <a href="reference.html">reference</a> explains statuses, errors and everyday commands, and the
  <a href="glossary.html">glossary</a> has the terms.
</p>
<p class="eyebrow">Apache-2.0. See the <a href="assets/licenses.txt">licences and credits</a>.</p>

<style>
  p {
    margin: 0 0 1em;
  }
  h3 {
    margin: 1.5em 0 0.4em;
    font-size: 1.07em;
    font-weight: 650;
  }
  img {
    width: 100%;
    height: auto;
    margin-bottom: 1em;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-m);
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px 20px;
    margin-bottom: 1.8em;
  }
  .start {
    padding: 0.5em 1.1em;
    border-radius: var(--radius-m);
    background: var(--accent);
    color: var(--paper);
    font-weight: 600;
    text-decoration: none;
  }
</style>
