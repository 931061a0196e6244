<script lang="ts">
  import SunMoon from '@lucide/svelte/icons/sun-moon';
  import type { SiteMap, SitePage } from '../../app/contracts/lab/site.ts';
  import { chapterLink, linkedAnchor, linkedChapter } from '../../app/shared/book/anchors.ts';
  import { goalAround, outlineOf } from '../../app/shared/book/outline.ts';
  import BookFrame from '../features/reader/BookFrame.svelte';
  import ChapterPage from '../features/reader/ChapterPage.svelte';
  import { contentsOf } from '../features/reader/contents-parts.ts';
  import Contents from '../features/reader/Contents.svelte';
  import PlanChoice from '../features/reader/PlanChoice.svelte';
  import UnfoldAll from '../features/reader/UnfoldAll.svelte';
  import Logo from '../ui/Logo.svelte';
  import { provideTextHost } from '../ui/text-host.ts';
  import OtherPage from './pages/OtherPage.svelte';
  import { preferences } from './preferences.svelte.ts';
  import SiteSearch from './SiteSearch.svelte';

  const { map, page }: { map: SiteMap; page: SitePage } = $props();
  provideTextHost({ isPrintable: true, addressOf });
  const reading = $derived(page.content.type === 'chapter' ? page.content.reading : undefined);
  const plan = $derived(goalAround(reading?.id, preferences.plan));
  const outline = $derived(outlineOf(map.chapters, plan));
  const parts = $derived([
    { title: 'The book', pages: [{ title: 'Introduction', link: 'index.html' }, ...map.featured] },
    ...contentsOf(outline),
    { title: 'Plans', pages: map.plans },
    { title: 'Reference', pages: map.reference },
  ]);

  function addressOf(link: string): string {
    const anchor = linkedAnchor(link);
    return linkedChapter(link)?.concat('.html', anchor ? `#${anchor}` : '') ?? link;
  }

  function switchTheme(): void {
    const { dataset } = document.documentElement;
    const theme = dataset['theme'] === 'dark' ? 'light' : 'dark';
    dataset['theme'] = theme;
    preferences.change({ theme });
  }

  /** In a control, and in a page that is zoomed in, the arrows have their own work. */
  function turnPage({ key, target, altKey, ctrlKey, metaKey, shiftKey }: KeyboardEvent): void {
    const rel = { ArrowLeft: 'prev', ArrowRight: 'next' }[key];
    if (!rel || altKey || ctrlKey || metaKey || shiftKey || (visualViewport?.scale ?? 1) > 1) return;
    if ((target as Element).matches('body, main, h2, h3'))
      document.querySelector<HTMLElement>(`a[rel=${rel}]`)?.click();
  }
</script>

<svelte:head>
  <title>{page.title} · The Orrery book</title>
  <meta name="description" content={page.description || page.title} />
</svelte:head>
<svelte:window onkeydown={turnPage} />

<a class="skip screen-only" href="#book-page">Skip to the text</a>
<BookFrame isDocument>
  {#snippet bar()}
    <a class="brand" href="index.html"><Logo size={20} />Orrery</a>
    {#if reading}
      <UnfoldAll bind:isOn={() => preferences.unfoldsAll, (unfoldsAll) => preferences.change({ unfoldsAll })} />
    {/if}
    <SiteSearch />
    <button
      type="button"
      class="ui-trigger needs-script"
      title="Switch the theme"
      aria-label="Switch the theme"
      onclick={switchTheme}
    >
      <SunMoon size={18} />
    </button>
  {/snippet}
  {#snippet contents()}
    <PlanChoice
      chosen={preferences.plan}
      applies={plan !== undefined}
      onchoose={(goal) => preferences.change({ plan: goal?.id })}
    />
    <Contents {parts} current={reading ? chapterLink(reading.id) : page.link} sections={page.sections} />
  {/snippet}
  {#if reading}
    <ChapterPage {reading} {outline} unfoldsAll={preferences.unfoldsAll} plan={preferences.plan}>
      {#snippet invitation()}
        <p class="invitation">
          <strong>Do this chapter</strong> in <a href="index.html#the-app">the Orrery app</a>, which has its files, a
          terminal for its commands, and a cluster to watch:
          <code>orrery --open {reading.id}</code>
        </p>
      {/snippet}
    </ChapterPage>
  {:else}<OtherPage {map} {page} />{/if}
</BookFrame>

<style>
  .skip {
    position: fixed;
    z-index: 10;
    top: 6px;
    left: 8px;
    padding: 6px 12px;
    background: var(--raised);
    color: var(--accent);
  }
  .skip:not(:focus) {
    translate: 0 -60px;
  }
  .brand {
    display: flex;
    align-items: center;
    gap: 8px;
    margin-right: auto;
    padding: 4px;
    color: inherit;
    font-size: 16px;
    font-weight: 650;
    text-decoration: none;
  }
  .invitation {
    margin: 1.2em 0 0;
    color: var(--muted);
    font-size: var(--size-2);
  }
  strong {
    color: var(--ink);
    font-weight: 600;
  }
  code {
    display: inline-block;
    color: var(--ink);
    user-select: all;
  }
</style>
