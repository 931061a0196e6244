<script lang="ts">
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import EyeOff from '@lucide/svelte/icons/eye-off';
  import Flag from '@lucide/svelte/icons/flag';
  import ListChecks from '@lucide/svelte/icons/list-checks';
  import Timer from '@lucide/svelte/icons/timer';
  import { EXAM_MINUTES, EXAM_TASKS } from '../../../app/contracts/ipc/exams.ts';
  import { KUBERNETES_MINOR } from '../../../app/contracts/kubernetes.ts';
  import { EXAMS, type ExamId } from '../../../app/contracts/practice/index.ts';
  import { count } from '../../ui/format.ts';
  import DomainBars from './DomainBars.svelte';
  import { aidsText, examTitle, leftOutText, UNOFFICIAL } from './words.ts';
  import ConditionsChoice from './ConditionsChoice.svelte';

  interface Props {
    exam: ExamId;
    isStarting: boolean;
    onstart: (exam: ExamId, examConditions: boolean) => void;
  }
  let { exam, isStarting, onstart }: Props = $props();
  let examConditions = $state(true);
  const leftOut = $derived(leftOutText(exam));

  const rules = $derived([
    {
      Icon: Timer,
      title: 'The time is real',
      text: 'There is no pause. If you quit Orrery or your computer sleeps, your work is saved and the countdown goes on.',
    },
    {
      Icon: Flag,
      title: 'Each task has its own cluster, files and terminal',
      text: 'Work in any order. Flag a task and return to it later. Leaving a task ends the programs in its terminal, so save your files first.',
    },
    {
      Icon: EyeOff,
      title: 'No hints, checks, map or diagnosis',
      text: `The cluster simulates Kubernetes ${KUBERNETES_MINOR}. ${aidsText(exam)} There is no reset or rewind.`,
    },
    {
      Icon: ListChecks,
      title: 'The result counts',
      text: "After the exam, checks on the requested result give the points, and the review says why one failed. You lose all of a task's points if you break a restriction that it states, delete or break something else that worked, or weaken the cluster's security. Any other change costs nothing, and the review lists it as left behind.",
    },
  ]);
</script>

<p class="eyebrow">{EXAMS[exam].title} · Unofficial</p>
<h1>{examTitle(exam)}</h1>
<p class="facts">
  <span><strong>{EXAM_TASKS}</strong> tasks</span>
  <span><strong>{count(EXAM_MINUTES / 60, 'hour')}</strong></span>
  <span><strong>{EXAMS[exam].passPercent}%</strong> to pass</span>
</p>
<div class="columns">
  <div>
    <ul aria-label="Rules">
      {#each rules as { Icon, title, text } (title)}
        <li>
          <span class="icon"><Icon size={16} /></span>
          <div><strong>{title}</strong><br />{text}</div>
        </li>
      {/each}
    </ul>
    <ConditionsChoice bind:examConditions />
    <button type="button" disabled={isStarting} onclick={() => onstart(exam, examConditions)}>
      Start the exam<ArrowRight size={16} />
    </button>
  </div>
  <div>
    <DomainBars
      title="Share of the score"
      domains={EXAMS[exam].domains.map(({ title, weight }) => ({ title, percent: weight }))}
    />
    {#if leftOut}<p class="note"><strong>Left out:</strong> {leftOut}</p>{/if}
    <p class="note">{UNOFFICIAL}</p>
  </div>
</div>

<style>
  p {
    margin: 0;
    color: var(--muted);
  }
  .eyebrow {
    color: var(--accent);
    font-size: var(--size-2);
    font-weight: 600;
  }
  h1 {
    margin: 4px 0 8px;
    font-size: 36px;
    font-weight: 650;
    letter-spacing: -0.03em;
    line-height: 1.15;
  }
  .facts {
    display: flex;
    gap: 16px;
    font-size: var(--size-4);
  }
  .facts span + span {
    padding-left: 16px;
    border-left: 1px solid var(--hairline);
  }
  strong {
    color: var(--ink);
    font-weight: 600;
  }
  .columns {
    display: grid;
    grid-template-columns: 3fr 2fr;
    gap: 24px 48px;
    margin-top: 24px;
  }
  ul {
    display: grid;
    gap: 14px;
    margin: 0 0 20px;
    padding: 0;
  }
  li {
    display: flex;
    gap: 14px;
    color: var(--muted);
  }
  .icon {
    display: grid;
    flex: none;
    place-items: center;
    width: 32px;
    height: 32px;
    border-radius: var(--radius-m);
    background: var(--accent-tint);
    color: var(--accent);
  }
  button {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    height: 40px;
    padding: 0 18px;
    border: 0;
    border-radius: var(--radius-m);
    background: var(--accent);
    color: var(--paper);
    font-weight: 600;
  }
  button:hover {
    background: color-mix(in srgb, var(--accent) 88%, var(--ink));
  }
  button:disabled {
    opacity: 0.6;
  }
  .note {
    margin: 16px 4px 0;
    font-size: var(--size-2);
  }
  @media (width < 760px) {
    .columns {
      grid-template-columns: 1fr;
    }
  }
</style>
