<script lang="ts">
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import BookOpen from '@lucide/svelte/icons/book-open';
  import Check from '@lucide/svelte/icons/check';
  import Code from '@lucide/svelte/icons/code';
  import Compass from '@lucide/svelte/icons/compass';
  import FlaskConical from '@lucide/svelte/icons/flask-conical';
  import SquareTerminal from '@lucide/svelte/icons/square-terminal';
  import Timer from '@lucide/svelte/icons/timer';
  import { isLeft, minutesLeftIn, type PlanItem, type PlanStage } from '../../../app/shared/goals/plan.ts';
  import { usePlan } from '../../state/plan.svelte.ts';
  import { formatMinutes } from '../../ui/format.ts';
  import { taskStatus } from '../exam/words.ts';
  import { KIND_WORDS, roughTime } from '../plan/words.ts';

  /** Without a number it stands alone, with its items in a row. */
  let { stage, number }: { stage: PlanStage; number?: number } = $props();
  const plan = usePlan();
  const ICONS = {
    chapter: BookOpen,
    task: SquareTerminal,
    challenge: Code,
    placement: Compass,
    exam: Timer,
    'what-if': FlaskConical,
  };
  /** Its outcome is not claimed for a learner who left an item halfway, or finished the plan without it. */
  const isMissing = ({ kind, state, progress, isNew }: PlanItem): boolean =>
    state === 'optional' &&
    kind !== 'what-if' &&
    (progress > 0 || isNew === true || plan.current.goal.exam !== undefined);
  const isDone = $derived(!stage.items.some((item) => isLeft(item) || isMissing(item)));

  const isBegun = $derived(stage.items.some(({ progress }) => progress > 0));

  function standingOf(item: PlanItem): string {
    const { kind, state, progress } = item;
    if (state === 'open') return `${formatMinutes(minutesLeftIn([item]))}${progress > 0 ? ' left' : ''}`;
    if (state === 'later') return kind === 'task' ? 'Try again' : 'Steps skipped';
    if (item.isNew) return 'New, optional';
    return { done: 'Done', known: 'You knew this', skipped: 'Skipped', optional: 'Optional' }[state];
  }
</script>

<section aria-label={stage.title} class={{ alone: number === undefined }}>
  <h2>
    {#if number}<span>{number}</span>{/if}
    {stage.title}
    {#if !number}<span>· about {roughTime(minutesLeftIn(stage.items))}{isBegun ? ' left' : ' in all'}</span>{/if}
  </h2>
  <p>{isDone ? 'You can now' : 'You will be able to'} {stage.outcome}.</p>
  <ol>
    {#each stage.items as item (item.id)}
      {const isNext = $derived(item.id === plan.next?.id)}
      {const isBehind = $derived(item.state === 'done' || item.state === 'known')}
      {const Icon = $derived(isNext ? ArrowRight : isBehind ? Check : ICONS[item.kind])}
      {const isWorkspace = $derived(['chapter', 'task', 'challenge'].includes(item.kind))}
      <li>
        <button
          type="button"
          aria-current={isNext ? 'step' : undefined}
          data-planned={isWorkspace ? item.id : undefined}
          onclick={() => plan.open(item)}
        >
          <span class={['mark', { behind: isBehind }]}>
            <Icon size={12} strokeWidth={isNext || isBehind ? 2.75 : 2} />
          </span>
          <span class="title">
            {item.title}
            {#if item.inExam && isLeft(item)}<small class="lost">{taskStatus(item.inExam).label.toLowerCase()}</small>
            {:else if item.returnedBy}<small class="lost">back after a missed {item.returnedBy.kind}</small>
            {:else if item.kind === 'task' || item.kind === 'challenge'}<small>{KIND_WORDS[item.kind]}</small>{/if}
          </span>
          <small>{standingOf(item)}</small>
        </button>
      </li>
    {/each}
  </ol>
  {#if stage.lostElsewhere}
    <p class="more">
      {stage.lostElsewhere === 1
        ? 'One more comes in a later stage,'
        : `${stage.lostElsewhere} more come in later stages, each`} after its chapter.
    </p>
  {/if}
</section>

<style>
  section {
    padding: 14px 8px 8px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius-l);
    background: var(--raised);
  }
  h2 {
    margin: 0 8px;
    font-size: var(--size-3);
    font-weight: 620;
  }
  h2 span {
    margin-right: 2px;
    color: var(--muted);
    font-weight: 400;
  }
  p {
    margin: 2px 8px 8px;
  }
  p,
  small {
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 400;
  }
  small {
    white-space: nowrap;
  }
  .title small {
    margin-left: 2px;
  }
  .more {
    margin-top: 8px;
  }
  .lost {
    color: var(--warn);
  }
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  button {
    display: flex;
    align-items: center;
    gap: 10px;
    width: 100%;
    padding: 5px 8px;
    border: 0;
    border-radius: var(--radius-m);
    outline-offset: -2px;
    background: none;
    line-height: 1.3;
    text-align: start;
  }
  @media (width >= 760px) {
    .alone ol {
      display: grid;
      grid-auto-columns: minmax(0, 1fr);
      grid-auto-flow: column;
      gap: 16px;
    }
    .alone .title {
      flex: 0 1 auto;
    }
  }
  button:hover {
    background: var(--panel);
  }
  .title {
    flex: 1;
    overflow-wrap: anywhere;
  }
  .mark {
    display: grid;
    flex: none;
    place-items: center;
    width: 22px;
    height: 22px;
    border: 1px solid var(--hairline);
    border-radius: 50%;
    color: var(--muted);
  }
  .behind {
    border-color: transparent;
    background: var(--good-tint);
    color: var(--good);
  }
  [aria-current] {
    font-weight: 620;
  }
  [aria-current] .mark {
    border-color: transparent;
    background: var(--accent);
    color: var(--paper);
  }
</style>
