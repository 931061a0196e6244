// The manifests that the learner has, and which of them are new or changed since a step began.
import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { CheckContext } from '../checks/check.ts';
import { readLearnerFiles } from '../learner-files.ts';
import { readPlainFiles, type Reading } from '../manifests/read-manifests.ts';
import { remembered } from '../manifests/remembered.ts';
import { repeatedField } from './repeated-field.ts';

export interface WrittenFile {
  readonly path: string;
  /** As the editor shows it, which may not be saved. */
  readonly text: string;
  readonly reading: Reading;
  readonly isUnsaved: boolean;
  /** Undefined if it was never saved. The files of a node all have the same time. */
  readonly savedAt: number | undefined;
  /** It was created or changed in this step. Comments, layout and encoding do not count. */
  readonly isEdited: boolean;
}

/** Enough to tell a folder's files apart. The digests are stored with every change of a step. */
const DIGEST_LENGTH = 10;

function digestOf(path: string, text: string, context: CheckContext): string {
  return remembered(context, `digest ${path}`, text, () => {
    const { definitions, incomplete = [] } = readPlainFiles([[path, text]], context);
    // The objects do not show the value that a repeated field has lost.
    const isWhole = definitions.length > 0 && incomplete.length === 0 && !repeatedField(text);
    const content = isWhole ? definitions.map(({ object }) => object) : text;
    return createHash('sha256')
      .update(JSON.stringify([path, content]))
      .digest('base64url')
      .slice(0, DIGEST_LENGTH);
  });
}

function savedManifests(context: CheckContext): Map<string, string> {
  return new Map(readLearnerFiles(context, '.', { onlyManifests: true }));
}

/** The editor's texts that differ from their files, of any type. */
function unsavedTexts(context: CheckContext): Map<string, string> {
  const drafts = context.host === undefined ? [...(context.drafts?.().texts ?? [])] : [];
  return new Map(drafts.filter(([path, text]) => readLearnerFiles(context, path)[0]?.[1] !== text));
}

function savedAtOf(path: string, { files = '', host }: CheckContext): number | undefined {
  return host === undefined ? statSync(join(files, path), { throwIfNoEntry: false })?.mtimeMs : 0;
}

/** What `writtenFiles` later compares with. */
export function digestsOfFiles(context: CheckContext): string[] {
  return [...savedManifests(context), ...unsavedTexts(context)].map(([path, text]) => digestOf(path, text, context));
}

/** The manifests and the unsaved files, in the order of their paths. */
export function writtenFiles(digestsAtStart: readonly string[], context: CheckContext): WrittenFile[] {
  const unsaved = unsavedTexts(context);
  const texts = new Map([...savedManifests(context), ...unsaved]);
  return [...texts.keys()].sort().map((path) => {
    const text = texts.get(path)!;
    return {
      path,
      text,
      reading: readPlainFiles([[path, text]], context),
      isUnsaved: unsaved.has(path),
      savedAt: savedAtOf(path, context),
      isEdited: !digestsAtStart.includes(digestOf(path, text, context)),
    };
  });
}
