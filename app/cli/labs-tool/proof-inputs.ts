import { readdirSync } from 'node:fs';
import path from 'node:path';
import type { Chapter, Check, Step } from '../../contracts/lab/index.ts';
import { continuedChapters } from '../../course/gains.ts';
import type { LoadedChapter } from '../../course/index.ts';
import type { CachedProof } from './proof-cache.ts';

/** Of a chapter's folder. The text counts as it was parsed, and figures have their own proofs. */
const NOT_PLAYED = ['chapter.md', 'figures'];

/** The example of a chapter is the result of every step of those that it continues, so the proofs count all as done. */
export type ProvedChapter = LoadedChapter & { readonly continued?: readonly Chapter[] };

/** The {@link playedPart} of a chapter and of those that it continues. */
export function provedChapter(loaded: LoadedChapter, all: readonly LoadedChapter[]): ProvedChapter {
  const continued = continuedChapters(loaded.chapter, all).map((one) => playedPart(one).chapter);
  return { ...playedPart(loaded), continued };
}

/** A task's file, and whatever stands beside it that is not another task. */
export function taskInputs(file: string): string[] {
  const folder = path.dirname(file);
  const others = readdirSync(folder).filter((name) => !name.endsWith('.md'));
  return [file, ...others.sort().map((name) => path.join(folder, name))];
}

/** What a proof of a chapter's {@link playedPart} reads. */
export function chapterInputs({ folder, chapter, blocks, continued }: ProvedChapter): Omit<CachedProof, 'title'> {
  const names = readdirSync(folder).filter((name) => !NOT_PLAYED.includes(name));
  return { inputs: names.sort().map((name) => path.join(folder, name)), content: { chapter, blocks, continued } };
}

/**
 * A chapter without what is only shown to the learner. The proofs on a cluster get nothing else, so none can depend
 * on wording that the cache does not know. A field that is not named here stays, and counts as an input.
 */
export function playedPart(loaded: LoadedChapter): LoadedChapter {
  const { chapter } = loaded;
  return {
    ...loaded,
    blocks: [],
    chapter: {
      ...chapter,
      title: chapter.id,
      summary: undefined,
      objectives: [],
      minutes: 1,
      domains: [],
      needs: [],
      quiz: [],
      whySimulatorOnly: onlyPresence(chapter.whySimulatorOnly),
      steps: chapter.steps.map(playedStep),
      drills: chapter.drills.map((drill) => ({
        ...drill,
        guide: undefined,
        pool: drill.pool.map((incident) => ({
          ...withPlayedChecks(incident),
          report: '',
          cause: '',
          title: undefined,
          reread: undefined,
          repair: onlyPresence(incident.repair),
        })),
      })),
    },
  };
}

/** For a sentence whose presence is a setting. */
const onlyPresence = (sentence: string | undefined): string | undefined => sentence && 'The chapter says why.';

function playedStep(step: Step): Step {
  return {
    ...withPlayedChecks(step),
    title: undefined,
    hints: [],
    whyAnswerShows: onlyPresence(step.whyAnswerShows),
    whySimulatorOnly: onlyPresence(step.whySimulatorOnly),
  };
}

function withPlayedChecks<T extends Pick<Step, 'checks' | 'constraints'>>(goal: T): T {
  return { ...goal, checks: goal.checks.map(playedCheck), constraints: goal.constraints.map(playedCheck) };
}

/** A question stays, because its words decide how a typed answer is read. So do the wrong answers, without their feedback. */
function playedCheck({ answer, ...check }: Check): Check {
  const wrong = answer?.wrong && Object.fromEntries(Object.keys(answer.wrong).map((given) => [given, 'Wrong.']));
  return {
    ...check,
    name: undefined,
    failure_message: undefined,
    seen: undefined,
    hints_when: check.hints_when.map((hint, index) => ({ ...hint, say: `Hint ${index + 1}.` })),
    ...(answer && { answer: { ...answer, wrong, why: undefined, otherwise: undefined } }),
  };
}
