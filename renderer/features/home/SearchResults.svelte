<script lang="ts">
  import BookOpen from '@lucide/svelte/icons/book-open';
  import Boxes from '@lucide/svelte/icons/boxes';
  import Code from '@lucide/svelte/icons/code';
  import FileText from '@lucide/svelte/icons/file-text';
  import Library from '@lucide/svelte/icons/library';
  import SquareTerminal from '@lucide/svelte/icons/square-terminal';
  import { onMount } from 'svelte';
  import type { ChallengeSummary } from '../../../app/contracts/ipc/challenges.ts';
  import type { WorkspaceSummary } from '../../../app/contracts/ipc/index.ts';
  import type { ChapterSummary } from '../../../app/contracts/lab/index.ts';
  import { bridge } from '../../bridge/bridge.ts';
  import { count } from '../../ui/format.ts';
  import HomeRow from '../../ui/HomeRow.svelte';
  import HomeSection from '../../ui/HomeSection.svelte';
  import Loading from '../../ui/Loading.svelte';
  import { matchesQuery } from '../../ui/search.ts';
  import { practice } from '../practice/practice.svelte.ts';
  import { competenciesText, matchesTask } from '../practice/words.ts';
  import { referenceCommands } from '../reference/reference-commands.ts';
  import { ownFiles, type OwnFile } from './own-files.ts';
  import { merged } from './ranking.ts';
  import ReadLink from './ReadLink.svelte';

  interface Props {
    query: string;
    chapters: readonly ChapterSummary[];
    challenges: readonly ChallengeSummary[];
    saved: readonly WorkspaceSummary[];
    onopen: (id: string, file?: string) => void;
  }
  let { query, chapters, challenges, saved, onopen }: Props = $props();
  const ICONS = {
    Chapter: BookOpen,
    Passage: BookOpen,
    Reference: Library,
    'Your file': FileText,
    Challenge: Code,
    Playground: Boxes,
    Task: SquareTerminal,
  };
  const MAX_FILES = 5;

  interface Hit {
    readonly id: string;
    readonly kind: keyof typeof ICONS;
    readonly title: string;
    readonly note: string;
    /** The one that it opens. */
    readonly workspace?: string;
    readonly run: () => unknown;
  }

  /** The reference answers later. Its last hits stay meanwhile, so that the list does not jump. */
  let answered = $state.raw<{ query: string; hits: Hit[] }>();
  $effect(() => {
    const asked = query;
    void referenceCommands(asked).then((found) => {
      if (asked === query)
        answered = { query, hits: found.map((hit) => ({ ...hit, kind: hit.isPassage ? 'Passage' : 'Reference' })) };
    });
  });

  let files = $state.raw<readonly OwnFile[]>([]);
  onMount(() => void ownFiles(bridge, saved).then((all) => (files = all)));
  const fileHits = $derived(
    files
      .filter(({ path }) => matchesQuery(query, path))
      .slice(0, MAX_FILES)
      .map(({ workspace, path }): Hit => ({
        id: `${workspace.id}/${path}`,
        kind: 'Your file',
        title: path,
        note: `In “${workspace.title}”`,
        run: () => onopen(workspace.id, path),
      })),
  );

  function hitsOf(kind: Hit['kind'], found: readonly { id: string; title: string; summary?: string }[]): Hit[] {
    return found.map(({ id, title, summary = '' }) => ({
      id,
      kind,
      title,
      note: summary,
      workspace: id,
      run: () => onopen(id),
    }));
  }
  const matches = ({ id, title, summary }: ChapterSummary | ChallengeSummary): boolean =>
    matchesQuery(query, id, title, summary);
  const hits = $derived.by(() => {
    const playgrounds = saved.filter(({ kind, title }) => kind === 'playground' && matchesQuery(query, title, kind));
    const tasks = practice.tasks.filter((task) => matchesTask(query, task));
    return merged(query, [
      { hits: hitsOf('Chapter', chapters.filter(matches)) },
      { hits: answered?.hits ?? [], isRanked: true },
      { hits: fileHits },
      { hits: hitsOf('Challenge', challenges.filter(matches)) },
      { hits: hitsOf('Playground', playgrounds) },
      {
        hits: hitsOf(
          'Task',
          tasks.map((task) => ({ ...task, summary: competenciesText(task) })),
        ),
      },
    ]);
  });
</script>

{#if hits.length > 0}
  <HomeSection title="Results" detail={count(hits.length, 'result')}>
    {#each hits as { id, kind, title, note, workspace, run } (id)}
      {const Icon = $derived(ICONS[kind])}
      <HomeRow {title} description={note} onclick={run} {...workspace ? { workspace } : {}}>
        {#snippet icon()}<Icon size={18} />{/snippet}
        {#snippet detail()}{kind}{/snippet}
        {#snippet menu()}{#if kind === 'Chapter'}<ReadLink {id} {title} />{/if}{/snippet}
      </HomeRow>
    {/each}
  </HomeSection>
{:else if answered?.query === query}
  <p role="status">Nothing was found for “{query.trim()}”. Try other words.</p>
{:else}
  <Loading />
{/if}

<style>
  p {
    margin: 0;
    color: var(--muted);
    text-align: center;
    overflow-wrap: anywhere;
  }
</style>
