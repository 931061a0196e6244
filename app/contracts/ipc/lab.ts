import * as z from 'zod';
import type { ChapterFolderView, ChapterView, GlossaryEntry } from '../lab/index.ts';
import type { Reading } from '../lab/reading.ts';
import type { ReferenceEntry, ReferenceHit, ReferenceSummary } from '../lab/reference.ts';
import type { FinishedPlans } from '../lab/goals.ts';

/** A file as it came with the open chapter. */
export interface OriginalFile {
  readonly path: string;
  readonly text: string;
  /** The learner's folder no longer has it. */
  readonly isMissing: boolean;
}

export interface LabRequests {
  /** `replay`: run the solutions of the ticked steps. Otherwise the cluster is taken as it is. */
  'lab:catch-up': [{ readonly chapter: string; readonly replay: boolean }, ChapterView];
  /** Takes or declines the changes that the learner made in the chapter that this one continues. */
  'lab:earlier-files': [{ readonly chapter: string; readonly take: boolean }, void];
  /** Also stores those that are finished by now. */
  'lab:finished-plans': [void, FinishedPlans];
  'lab:position': [{ readonly chapter: string; readonly position: number }, void];
  /** The reader has arrived at a step whose set-up waits for that. */
  'lab:reach': [{ readonly chapter: string; readonly step: string }, ChapterView];
  /** The learner has opened the map during this incident. */
  'lab:count-help': [{ readonly chapter: string; readonly step: string }, ChapterView];
  /** Opens no workspace, and changes no progress. */
  'lab:read': [{ readonly chapter: string }, Reading];
  'lab:glossary': [void, readonly GlossaryEntry[]];
  /** Empty outside a chapter. */
  'lab:original-files': [void, readonly OriginalFile[]];
  'reference:contents': [void, readonly ReferenceSummary[]];
  'reference:search': [{ readonly query: string }, readonly ReferenceHit[]];
  'reference:entry': [{ readonly id: string }, ReferenceEntry | undefined];
  'lab:folder': [void, ChapterFolderView];
  /** Without a folder: closes the open one. */
  'lab:open-folder': [{ readonly folder?: string }, void];
}

const chapter = z.string().regex(/^[a-z0-9][a-z0-9-]{0,62}$/);

export const labValidators: Readonly<Record<keyof LabRequests, z.ZodType>> = {
  'lab:catch-up': z.strictObject({ chapter, replay: z.boolean() }),
  'lab:earlier-files': z.strictObject({ chapter, take: z.boolean() }),
  'lab:finished-plans': z.undefined(),
  'lab:position': z.strictObject({ chapter, position: z.number().min(0) }),
  'lab:count-help': z.strictObject({ chapter, step: z.string().max(100) }),
  'lab:reach': z.strictObject({ chapter, step: z.string().max(100) }),
  'lab:read': z.strictObject({ chapter }),
  'lab:glossary': z.undefined(),
  'lab:original-files': z.undefined(),
  'reference:contents': z.undefined(),
  'reference:search': z.strictObject({ query: z.string().max(500) }),
  'reference:entry': z.strictObject({ id: z.string().max(300) }),
  'lab:folder': z.undefined(),
  'lab:open-folder': z.strictObject({ folder: z.string().min(1).max(4_096).optional() }),
};
