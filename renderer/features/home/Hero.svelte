<script lang="ts">
  import type { ChallengeSummary } from '../../../app/contracts/ipc/challenges.ts';
  import type { AttemptView } from '../../../app/contracts/ipc/exams.ts';
  import { DEFAULT_PLAYGROUND, type WorkspaceSummary } from '../../../app/contracts/ipc/workspaces.ts';
  import type { ChapterSummary } from '../../../app/contracts/lab/index.ts';
  import { BUILD_ROUTE, chaptersOn } from '../../../app/shared/routes.ts';
  import { count } from '../../ui/format.ts';
  import MainAction from '../../ui/MainAction.svelte';
  import Prose from '../../ui/Prose.svelte';
  import type { ExamsState } from '../exam/exams.svelte.ts';
  import { examTitle, formatDate } from '../exam/words.ts';
  import { placedChapter } from '../today/placed-chapter.ts';
  import type { TodayState } from '../today/today.svelte.ts';
  import Week from '../today/Week.svelte';
  import { chapterToContinueOn, isComplete, isStarted, progressText } from './course.ts';
  import Orbits from './Orbits.svelte';
  import { route } from '../../state/route.svelte.ts';

  interface Props {
    chapters: readonly ChapterSummary[];
    challenges?: readonly ChallengeSummary[];
    /** The workspace that was opened last. */
    last: WorkspaceSummary | undefined;
    exams: ExamsState;
    today: TodayState;
    onopen: (id: string) => void;
    onpractice: () => void;
  }
  let { chapters, challenges = [], last, exams, today, onopen, onpractice }: Props = $props();

  interface Invitation {
    readonly open: () => unknown;
    readonly eyebrow?: string;
    readonly title: string;
    readonly text: string;
    readonly action: string;
    readonly note?: string;
  }

  function examInvitation({ id, exam, state, score, startedAt, current, tasks }: AttemptView): Invitation {
    const eyebrow = `${examTitle(exam)} · ${formatDate(startedAt)}`;
    if (state === 'running') {
      const text = `You are at task ${current} of ${tasks.length}.`;
      return { open: () => exams.resume(), eyebrow, title: 'Your exam is in progress', text, action: 'Continue' };
    }
    const outcome = score?.hasPassed ? 'You passed with' : 'You scored';
    return {
      open: () => exams.show({ attempt: id }),
      eyebrow,
      title: score ? `${outcome} ${score.percent}%` : 'Your exam is being graded',
      text: 'Compare your work with the solutions, and try any task again.',
      action: 'Review the result',
    };
  }

  /** The exam that is running, or that ended after the last workspace was opened. */
  const attempt = $derived(exams.running ?? exams.attempts.find(({ endedAt = 0 }) => endedAt > (last?.openedAt ?? 0)));
  const { overview } = $derived(today);
  const known = $derived(overview?.knownChapters ?? []);
  const hasRounds = $derived(chapters.some(isComplete) || known.length > 0);
  const isFirstStart = $derived(!last && !attempt && !hasRounds && !chapters.some(isStarted));
  const offersPlacement = $derived(
    overview?.placement === 'begun' || (!hasRounds && overview?.placement !== 'finished'),
  );
  /** Placement's advice comes first until the learner opens something. */
  const placed = $derived(
    (overview?.placedTodayAt ?? 0) > Math.max(last?.openedAt ?? 0, attempt?.endedAt ?? 0)
      ? placedChapter(chapters, known, route.chosen)
      : undefined,
  );
  const roundInvitation = $derived.by((): Invitation | undefined => {
    if (!overview || !hasRounds || overview.hasFinishedRound || overview.daily.left === 0) return undefined;
    const { done, left, minutes } = overview.daily;
    // Placement was that day's practice.
    if (overview.placedTodayAt !== undefined && done === 0) return undefined;
    return {
      open: () => today.start({ mode: 'daily' }),
      eyebrow: `Today · about ${count(minutes, 'minute')}`,
      title: done > 0 ? `${count(left, 'rep')} to go` : `Recall ${count(left, 'skill')}`,
      text: 'Short reps from the chapters you know, each on a fresh cluster with new values.',
      action: done > 0 ? 'Continue the round' : 'Start today’s round',
    };
  });
  const workInvitation = $derived.by((): Invitation => {
    if (attempt && (!placed || exams.running)) return examInvitation(attempt);
    if (!placed && last && last.kind !== 'chapter') {
      const text = 'Pick up where you left off.';
      return { open: () => onopen(last.id), eyebrow: `Your ${last.kind}`, title: last.title, text, action: 'Continue' };
    }
    const challenge = challenges.find(({ stagesDone, stagesTotal }) => stagesDone < stagesTotal);
    if (!placed && challenge && route.chosen === BUILD_ROUTE) {
      const { id, title, summary: text } = challenge;
      return { open: () => onopen(id), eyebrow: `Up next · ${BUILD_ROUTE.title}`, title, text, action: 'Continue' };
    }
    const worthwhile = chapters.filter((chapter) => isStarted(chapter) || !known.includes(chapter.id));
    const chapter = placed ?? chapterToContinueOn(chaptersOn(route.chosen, worthwhile), worthwhile, last?.id);
    if (!chapter) {
      const text = 'Try your own manifests in a playground, or repeat a chapter on a kind cluster.';
      return {
        open: () => onopen(DEFAULT_PLAYGROUND),
        title: 'You completed the course',
        text,
        action: 'Open the playground',
      };
    }
    if (isFirstStart) {
      return {
        open: () => onopen(chapter.id),
        title: 'See how Kubernetes really works',
        text: 'Type real kubectl commands into a simulated cluster on your own computer, and watch every component respond.',
        action: 'Start learning',
        note: `Chapter ${chapter.number} · ${chapter.minutes} min`,
      };
    }
    return {
      open: () => onopen(chapter.id),
      eyebrow: `${chapter.id === last?.id ? 'Where you left off' : 'Up next'} · Chapter ${chapter.number}`,
      title: chapter.title,
      text: chapter.summary,
      action: 'Continue',
      note: isStarted(chapter) ? progressText(chapter) : `${chapter.minutes} min`,
    };
  });
  const roundCanWait = $derived(overview?.isRoundTooSoon === true && overview.daily.done === 0);
  const invitation = $derived((!exams.running && !roundCanWait && roundInvitation) || workInvitation);
</script>

<div class="hero" class:first={isFirstStart}>
  <div>
    {#if invitation.eyebrow}<p class="eyebrow">{invitation.eyebrow}</p>{/if}
    <h1>{invitation.title}</h1>
    <p class="text"><Prose text={invitation.text} /></p>
    <div class="action">
      <MainAction onclick={invitation.open}>{invitation.action}</MainAction>
      {#if invitation === roundInvitation && workInvitation.eyebrow}
        <button type="button" class="link" onclick={workInvitation.open}>
          {attempt ? 'Or review your mock exam' : `Or go on with “${workInvitation.title}”`}
        </button>
      {:else}<span>{invitation.note}</span>{/if}
    </div>
    <div class="links">
      {#if roundInvitation && roundCanWait && !exams.running}
        <button type="button" class="link" onclick={roundInvitation.open}>{roundInvitation.action}</button>
      {/if}
      {#if hasRounds}<button type="button" class="link" onclick={() => today.openMap()}>Your skills</button>{/if}
      {#if offersPlacement}
        <button type="button" class="link" onclick={() => today.start({ mode: 'placement' })}>
          {overview?.placement === 'begun' ? 'Continue the placement' : 'I know some Kubernetes'}
        </button>
      {/if}
      {#if isFirstStart || (attempt ? attempt.score : last?.kind === 'task')}
        <button type="button" class="link" onclick={onpractice}>Prepare for the CKA, CKAD or CKS</button>
      {/if}
    </div>
    {#if overview && hasRounds}<div class="week"><Week week={overview.week} /></div>{/if}
  </div>
  <Orbits />
</div>

<style>
  .hero {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 40%;
    align-items: center;
    gap: 48px;
    padding: 40px 0;
  }
  .first {
    grid-template-columns: minmax(0, 1fr) 50%;
    min-height: min(64vh, 520px);
  }
  .eyebrow {
    margin: 0 0 8px;
    color: var(--accent);
    font-size: var(--size-2);
    font-weight: 600;
  }
  h1 {
    margin: 0;
    font-size: clamp(24px, 2.6vw, 34px);
    font-weight: 650;
    letter-spacing: -0.03em;
    line-height: 1.12;
    overflow-wrap: anywhere;
    text-wrap: balance;
  }
  .first h1 {
    font-size: clamp(30px, 3.6vw, 48px);
  }
  .text {
    max-width: 48ch;
    margin: 14px 0 26px;
    color: var(--muted);
    font-size: var(--size-4);
    text-wrap: pretty;
  }
  .action {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 16px;
    color: var(--muted);
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: 0 24px;
  }
  .links:has(button),
  .week {
    margin-top: 18px;
  }
  .link {
    padding: 4px 0;
    border: 0;
    background: none;
    color: var(--accent);
    text-align: left;
  }
  .link:hover {
    text-decoration: underline;
  }
  @media (height < 600px) {
    .hero {
      padding: 20px 0;
    }
    .text {
      margin: 10px 0 18px;
    }
  }
</style>
