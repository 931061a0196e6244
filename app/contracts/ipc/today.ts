import * as z from 'zod';
import { EXAM_IDS } from '../practice/exams.ts';
import type {
  Answer,
  ListedSituation,
  Prediction,
  RecordedRound,
  RoundRequest,
  RoundView,
  TodayOverview,
} from '../practice/index.ts';
import { WORKSPACE_ID } from './workspace-validators.ts';

/** A request names its rep, because it may arrive after the next has begun. */
interface RepKey {
  readonly key: string;
}

export interface TodayRequests {
  'today:overview': [void, TodayOverview];
  /** All of What if, in the order of the course. */
  'today:situations': [void, readonly ListedSituation[]];
  /** The same as the book has them, with their outcomes. */
  'today:recordings': [void, readonly RecordedRound[]];
  /** Chooses the round that the workspace plays. An unfinished one of that mode goes on. */
  'today:start': [RoundRequest, void];
  'today:round': [void, RoundView | undefined];
  /** The learner has had the rep in front of them for one more second. */
  'today:second': [RepKey, void];
  'today:help': [RepKey, void];
  'today:answer': [RepKey & { readonly answer: Answer }, void];
  'today:give-up': [RepKey, RoundView | undefined];
  /** Plays the solution of a rep that has ended, on its cluster as that is. */
  'today:replay': [RepKey, void];
  /** Sets a situation or an ended rep up again. Its result stays. */
  'today:retry': [RepKey, void];
  /** Commits to a situation's outcomes, and plays it. */
  'today:predict': [RepKey & { readonly prediction: Prediction }, void];
  'today:repair': [RepKey, void];
  'today:next': [RepKey, RoundView | undefined];
}

export interface TodayPushes {
  'today:round-changed': RoundView;
}

const rep = z.strictObject({ key: z.string().max(200) });
const text = z.string().max(10_000);

export const todayValidators: Readonly<Record<keyof TodayRequests, z.ZodType>> = {
  'today:overview': z.undefined(),
  'today:situations': z.undefined(),
  'today:recordings': z.undefined(),
  'today:start': z.union([
    z.strictObject({ mode: z.literal('daily') }),
    z.strictObject({ mode: z.literal('placement'), exam: z.enum(EXAM_IDS).optional() }),
    z.strictObject({ mode: z.literal('what-if'), planned: z.string().regex(WORKSPACE_ID).optional() }),
    z.strictObject({ mode: z.literal('what-if'), situation: z.string().regex(WORKSPACE_ID) }),
    z.strictObject({ mode: z.literal('skill'), skill: z.string().regex(WORKSPACE_ID) }),
  ]),
  'today:round': z.undefined(),
  'today:second': rep,
  'today:help': rep,
  'today:answer': rep.extend({ answer: z.union([text, z.array(text).max(50)]) }),
  'today:give-up': rep,
  'today:replay': rep,
  'today:retry': rep,
  'today:predict': rep.extend({ prediction: z.array(text.nullable()).max(50) }),
  'today:repair': rep,
  'today:next': rep,
};
