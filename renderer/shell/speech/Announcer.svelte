<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { AppState } from '../../state/app.svelte.ts';
  import { lessonOfRep, lessonOfSituation, lessonOfTask } from './exercise.ts';
  import { lessonOfChapter } from './lesson.ts';
  import { gistOf, nextSpeech, NOTHING_HEARD, type Lesson, type Moment } from './next-speech.ts';

  /** The one live region for the work. One instance follows one session: key it by the session. */
  interface Props {
    app: Pick<AppState, 'bridge' | 'session' | 'today' | 'workspaces'>;
    /** A mock exam's task, which the session does not hold. */
    examTask?: Lesson;
  }
  const { app, examTask }: Props = $props();
  const { session, bridge } = untrack(() => app);
  const { voice } = session.stage;

  /** xterm.js takes up to a second to announce a command's output, which comes first and interrupts other speech. */
  const QUIET_MS = 1_200;
  /** A cluster that never rests does not hold the news back for longer. */
  const LONGEST_WAIT_MS = 4_000;
  /** What the learner has asked for is answered at once. */
  const PROMPT_MS = 100;
  /** A screen reader that has fallen behind skips what is no longer there. */
  const KEPT = 6;

  let acts = $state(0);
  let heard = NOTHING_HEARD;
  let spoken = $state.raw<{ readonly text: string }[]>([]);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let waitingSince: number | undefined;

  const lesson = $derived.by((): Lesson | undefined => {
    const { chapter, task } = session;
    const { round } = app.today;
    if (!app.workspaces.isLive) return undefined;
    if (examTask) return examTask;
    if (chapter) return chapter.setup.state === 'pending' ? undefined : lessonOfChapter(chapter);
    if (task) return lessonOfTask(task);
    if (round?.rep) return lessonOfRep(round.rep, round);
    return round?.situation && lessonOfSituation(round.situation, round);
  });
  const moment: Moment = $derived({ lesson, line: voice.line, acts, checksAsked: voice.checksAsked });
  // As text, because every round of checks brings an equal lesson, and a countdown a new line.
  const gist = $derived(JSON.stringify({ ...moment, line: voice.line && { ...voice.line, text: gistOf(voice.line) } }));

  function speak(): void {
    waitingSince = undefined;
    const [next, ...sentences] = nextSpeech(heard, moment);
    heard = next;
    if (sentences.length === 0) return;
    // Orca drops a text that equals the line under the map, hence the space at the end.
    spoken = [...spoken, { text: `${sentences.join(' ')}\u00a0` }].slice(-KEPT);
  }

  function speakSoon(): void {
    const isAskedFor = moment.line?.kind === 'replayed' || moment.checksAsked > heard.checksAsked;
    waitingSince ??= Date.now();
    clearTimeout(timer);
    timer = setTimeout(speak, isAskedFor ? PROMPT_MS : Math.min(QUIET_MS, waitingSince + LONGEST_WAIT_MS - Date.now()));
  }

  $effect(() => bridge.on('command:effect', (effect) => void (effect !== 'read' && acts++)));
  $effect(() => void (gist && untrack(speakSoon)));
  onDestroy(() => clearTimeout(timer));
</script>

<div class="visually-hidden" aria-live="polite" data-announcer>
  {#each spoken as one (one)}<p>{one.text}</p>{/each}
</div>
