import type { Call, Chapter, Drill, DrillView, Step } from '../contracts/lab/index.ts';
import type { Drawn } from './incident-draw.ts';
import { htmlOfText, inlineHtml } from './loader/text.ts';
import { earnedPoint, wasHelped } from './progress/incident-help.ts';
import type { ChapterProgress, StepProgress } from './progress/progress.ts';

interface Played {
  readonly call: Call;
  readonly step: string;
  readonly progress: StepProgress | undefined;
}

const stepId = (drill: Drill, index: number): string => `${drill.id}-${index + 1}`;

export const incidentStepIds = (drill: Drill): string[] =>
  Array.from({ length: drill.take }, (_, index) => stepId(drill, index));

const hasQuestion = ({ checks }: Call): boolean => checks.some(({ answer }) => answer);

/** Otherwise its question is the whole task. */
const leavesRepair = ({ checks, repair }: Pick<Call, 'checks' | 'repair'>): boolean =>
  !repair && checks.some(({ answer }) => !answer);

/** The ids of all steps, those of drills included: known before anything is drawn. */
export function stepIds({ steps, drills }: Chapter): string[] {
  return [...steps.map(({ id }) => id), ...drills.flatMap(incidentStepIds)];
}

/** The visitors of the step before go on during the set-up, and the band would show their counts. */
const HELD_UNTIL_NAMED = ['clues', 'band'] as const;
const HELD_UNTIL_REPAIRED = ['map', 'unreported', 'explanations'] as const;

/** The chapter as this learner has it: each drawn call is a step and a fault like any other, and begins when the one before is closed. */
export function withCalls(chapter: Chapter, drawn: Drawn): Chapter {
  const calls = chapter.drills.flatMap((drill) =>
    callsOf(drill, drawn).map((call, index) => ({
      call,
      step: stepId(drill, index),
      needs: index === 0 ? drill.needs : [stepId(drill, index - 1)],
    })),
  );
  return {
    ...chapter,
    steps: [
      ...chapter.steps,
      ...calls.map(({ call, step, needs }) => ({
        id: step,
        needs,
        faults: [step],
        // The map or the title bar would name the cause that the learner is to find.
        holdsBack: [...(hasQuestion(call) ? HELD_UNTIL_NAMED : HELD_UNTIL_REPAIRED)],
        ...(call.subject ? { subject: call.subject } : {}),
        visitors: call.visitors ?? false,
        ...(call.visitors ? { overlays: ['traffic' as const] } : {}),
        checks: call.checks,
        constraints: call.constraints,
        capture: call.capture,
        alternatives: call.alternatives,
        wrong: call.wrong,
        repair: call.repair,
        hints: call.hints,
        solve: call.solve,
      })),
    ],
    faults: [
      ...chapter.faults,
      ...calls.map(({ call, step }) => ({
        id: step,
        inject: call.inject,
        symptom: call.symptom,
        revert: call.revert,
        repairedByLearner: true,
      })),
    ],
  };
}

/** An incident's step as it was before a diagnosis was asked for. One that is only a diagnosis stays as it is. */
export function withoutDiagnosis(step: Step): Step {
  if (!leavesRepair(step)) return step;
  return { ...step, checks: step.checks.filter(({ answer }) => !answer), holdsBack: [...HELD_UNTIL_REPAIRED] };
}

export function playedIncidents(drill: Drill, { steps, drawn }: ChapterProgress): Played[] {
  return callsOf(drill, drawn).map((call, index) => ({
    call,
    step: stepId(drill, index),
    progress: steps[stepId(drill, index)],
  }));
}

export const scores = ({ progress }: Played): boolean => earnedPoint(progress);

const isClosed = (progress: StepProgress | undefined): boolean => (progress?.state ?? 'open') !== 'open';

/** One that was added behind the learner is closed, but they have yet to meet it. */
const wasMet = ({ progress }: Played): boolean =>
  progress?.state === 'done' || (isClosed(progress) && !progress?.isNew);

export function drillViews({ drills }: Chapter, progress: ChapterProgress): DrillView[] {
  return drills.map((drill) => {
    const calls = playedIncidents(drill, progress);
    const closed = calls.filter((one) => isClosed(one.progress));
    const came = drill.needs.every((id) => isClosed(progress.steps[id])) ? calls.slice(0, closed.length + 1) : [];
    const met = calls.filter(wasMet);
    const hasResult = closed.length === calls.length && met.length > 0;
    return {
      id: drill.id,
      ...(!drill.pool.some(leavesRepair) ? { asksForName: true } : {}),
      calls: came.map((one, index) => ({
        step: one.step,
        report: htmlOfText(one.call.report) + (index === 0 && drill.guide ? htmlOfText(drill.guide) : ''),
        ...(wasHelped(one.progress) ? { wasHelped: true } : {}),
        ...(wasMet(one) || one.progress?.isRight ? { cause: htmlOfText(one.call.cause) } : {}),
      })),
      ...(hasResult ? { score: scoreOf(met), results: met.map((one) => resultOf(one, calls.indexOf(one))) } : {}),
    };
  });
}

function scoreOf(played: readonly Played[]): NonNullable<DrillView['score']> {
  return [...new Set(played.map(({ call }) => call.domain))].sort().map((domain) => {
    const own = played.filter(({ call }) => call.domain === domain);
    return { domain, mended: own.filter(scores).length, total: own.length };
  });
}

function resultOf(played: Played, index: number): NonNullable<DrillView['results']>[number] {
  const { call, progress } = played;
  const title = inlineHtml(call.title ?? `Incident ${index + 1}: ${call.domain}`);
  if (scores(played)) return { title, outcome: 'scored' };
  const outcome = progress?.state === 'done' ? 'helped' : 'skipped';
  return { title, outcome, ...(call.reread ? { reread: inlineHtml(call.reread) } : {}) };
}

function callsOf({ id, pool }: Drill, drawn: Drawn): Call[] {
  return (drawn[id] ?? []).flatMap((name) => pool.find((call) => call.id === name) ?? []);
}
