// Which of the learner's files a step may name at all.
import { posix } from 'node:path';
import { isKustomizationName } from '../../base/real-programs/kustomization.ts';
import type { CheckContext } from '../checks/check.ts';
import { isManifestName } from '../host-files.ts';
import { readKustomization, type Reading } from '../manifests/read-manifests.ts';
import { isSentWith, isWithin, type FileUses, type Sending } from './file-uses.ts';
import type { WrittenFile } from './written-files.ts';

export interface Candidate extends WrittenFile {
  /** How the step's solution sends it, if it does. */
  readonly sending?: Sending | undefined;
  /**
   * What it takes for the file to be named, besides being unapplied.
   * - `nothing`: the step is about it, or the learner wrote it in this step.
   * - `read`: a failing check reads one of its objects.
   * - `missed`: a failing check misses one of its objects.
   */
  readonly needs: 'nothing' | 'read' | 'missed';
}

export interface Setting {
  readonly uses: FileUses;
  readonly otherSteps: readonly FileUses[];
  /** The path in the step's `applies`. */
  readonly declared: string | undefined;
  readonly hasFault: boolean;
}

const looksLikeManifest = ({ path, text }: WrittenFile): boolean =>
  isManifestName(path) && /^\W*(apiVersion|kind)\b/m.test(text);

/** The folders whose files are input for Kustomize or Helm, and are not applied as they are. */
function renderedFolders(files: readonly WrittenFile[]): string[] {
  const isRoot = (name: string): boolean => isKustomizationName(name) || name === 'Chart.yaml';
  return files.filter(({ path }) => isRoot(posix.basename(path))).map(({ path }) => posix.dirname(path));
}

/** For a file that the step's solution does not send. Undefined: it is never named. */
function needsOf(file: WrittenFile, { uses, otherSteps, declared, hasFault }: Setting): Candidate['needs'] | undefined {
  const isAmong = (paths: readonly string[]): boolean => paths.some((path) => isWithin(file.path, path));
  const isOfOtherStep = otherSteps.some(({ mentioned }) => isAmong(mentioned));
  // The step asks to write it. Only a check that misses its object shows that it is to be applied as well.
  if (isAmong(uses.checked)) return file.isEdited ? 'missed' : undefined;
  // It is for another command, such as a pipeline, a deletion or a copy to a node.
  if (isAmong(uses.mentioned)) return undefined;
  if (!file.isEdited) {
    // A subfolder that no step applies holds examples or backups.
    const isLoose = !isOfOtherStep && posix.dirname(file.path) === '.';
    return isLoose && !hasFault ? 'missed' : undefined;
  }
  if (declared !== undefined) return isSentWith(file.path, declared) ? 'nothing' : 'missed';
  return isOfOtherStep || uses.worksOnNode ? 'read' : 'nothing';
}

/** A kustomization stands for all the files that it reads. */
async function rendered(sending: Sending, files: readonly WrittenFile[], context: CheckContext): Promise<Candidate[]> {
  const file = files.find(
    ({ path }) => posix.dirname(path) === sending.path && isKustomizationName(posix.basename(path)),
  );
  if (!file) return [];
  const { uses, ...reading }: Reading & { uses: readonly string[] } = await readKustomization(file.path, context);
  const isEdited = files.some((one) => one.isEdited && !one.isUnsaved && uses.includes(one.path));
  return [{ ...file, reading, isEdited, isUnsaved: false, sending, needs: 'nothing' }];
}

/** The likeliest first: what the learner has edited, and of that what the step is about. */
export async function candidatesAmong(
  files: readonly WrittenFile[],
  setting: Setting,
  context: CheckContext,
): Promise<Candidate[]> {
  const { sendings } = setting.uses;
  const folders = renderedFolders(files);
  const plain = files.filter(looksLikeManifest).flatMap((file): Candidate[] => {
    const sending = sendings.find(({ as, path }) => as === 'manifest' && isSentWith(file.path, path));
    const isRendered = folders.some((folder) => isWithin(file.path, folder) || isSentWith(file.path, folder));
    if (isRendered && sending?.path !== file.path) return [];
    const needs = sending ? 'nothing' : needsOf(file, setting);
    return needs ? [{ ...file, sending, needs }] : [];
  });
  const overlays = sendings.filter(({ as }) => as === 'kustomization').map((one) => rendered(one, files, context));
  const rank = ({ isEdited, sending }: Candidate): number => (isEdited ? 0 : 2) + (sending ? 0 : 1);
  return [...plain, ...(await Promise.all(overlays)).flat()].sort((one, other) => rank(one) - rank(other));
}
