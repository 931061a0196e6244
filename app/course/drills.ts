import type { Random } from '../base/clock/index.ts';
import type { Call, Chapter, Drill, DrillView } from '../contracts/lab/index.ts';
import { htmlOfText } from './loader/text.ts';
import type { ChapterProgress, StepProgress } from './progress/progress.ts';

/** Which calls of each pool came, by the drill's id, in order. */
export type Drawn = Readonly<Record<string, readonly string[]>>;

const stepId = (drill: Drill, index: number): string => `${drill.id}-${index + 1}`;

const hasQuestion = ({ checks }: Call): boolean => checks.some(({ answer }) => answer);

/** The ids of all steps, those of drills included: known before anything is drawn. */
export function stepIds({ steps, drills }: Chapter): string[] {
  return [
    ...steps.map(({ id }) => id),
    ...drills.flatMap((drill) => Array.from({ length: drill.take }, (_, index) => stepId(drill, index))),
  ];
}

/** What was drawn already stays, as long as the pool still has it; a new draw goes round the domains, so that each is met. */
export function drawCalls(chapter: Chapter, before: Drawn, random: Random): Record<string, string[]> {
  return Object.fromEntries(
    chapter.drills.map((drill) => {
      const kept = before[drill.id] ?? [];
      const isWhole = kept.length === drill.take && kept.every((id) => drill.pool.some((call) => call.id === id));
      return [drill.id, isWhole ? [...kept] : draw(drill, random)];
    }),
  );
}

function draw({ pool, take }: Drill, random: Random): string[] {
  const left = [...pool];
  const drawn: Call[] = [];
  const met = (domain: string): number => drawn.filter((call) => call.domain === domain).length;
  while (drawn.length < take) {
    const least = Math.min(...left.map(({ domain }) => met(domain)));
    const candidates = left.filter(({ domain }) => met(domain) === least);
    const next = candidates[random.int(candidates.length)]!;
    drawn.push(next);
    left.splice(left.indexOf(next), 1);
  }
  return drawn.map(({ id }) => id);
}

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
        holdsBack: hasQuestion(call) ? ['clues' as const] : (['map', 'unreported', 'explanations'] as const).slice(),
        ...(call.subject ? { subject: call.subject } : {}),
        visitors: call.visitors ?? false,
        ...(call.visitors ? { layer: 'traffic' as const } : {}),
        checks: call.checks,
        constraints: call.constraints,
        capture: call.capture,
        alternatives: call.alternatives,
        wrong: call.wrong,
        hints: [],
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

export function drillViews({ drills }: Chapter, { steps, drawn }: ChapterProgress): DrillView[] {
  return drills.map((drill) => {
    const calls = callsOf(drill, drawn).map((call, index) => ({
      call,
      step: stepId(drill, index),
      progress: steps[stepId(drill, index)],
    }));
    const isClosed = ({ progress }: (typeof calls)[number]): boolean => (progress?.state ?? 'open') !== 'open';
    const closed = calls.filter(isClosed);
    const came = drill.needs.every((id) => (steps[id]?.state ?? 'open') !== 'open')
      ? calls.slice(0, closed.length + 1)
      : [];
    const domains = [...new Set(calls.map(({ call }) => call.domain))].sort();
    const isMended = ({ progress }: (typeof calls)[number]): boolean =>
      progress?.state === 'done' && !wasHelped(progress);
    return {
      id: drill.id,
      ...(drill.pool.every(hasQuestion) ? { asksForName: true } : {}),
      calls: came.map((one, index) => ({
        step: one.step,
        report: htmlOfText(one.call.report) + (index === 0 && drill.guide ? htmlOfText(drill.guide) : ''),
        ...(wasHelped(one.progress) ? { wasHelped: true } : {}),
        ...(isClosed(one) || one.progress?.isRight ? { cause: htmlOfText(one.call.cause) } : {}),
      })),
      ...(closed.length === calls.length
        ? {
            score: domains.map((domain) => ({
              domain,
              mended: calls.filter((one) => one.call.domain === domain && isMended(one)).length,
              total: calls.filter((one) => one.call.domain === domain).length,
            })),
          }
        : {}),
    };
  });
}

function callsOf({ id, pool }: Drill, drawn: Drawn): Call[] {
  return (drawn[id] ?? []).flatMap((name) => pool.find((call) => call.id === name) ?? []);
}

function wasHelped(progress: StepProgress | undefined): boolean {
  return progress !== undefined && ((progress.solutionShown && !progress.wasUnaided) || progress.hints > 0);
}
