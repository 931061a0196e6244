// The learner's files that kubectl could apply, and what each has to do with the step.
import { posix } from 'node:path';
import { isKustomizationName } from '../../base/real-programs/kustomization.ts';
import type { CheckContext } from '../checks/check.ts';
import { isManifestName } from '../host-files.ts';
import { readKustomization } from '../manifests/read-manifests.ts';
import { isSentWith, isWithin, type FileUses, type Sending } from './file-uses.ts';
import type { WrittenFile } from './written-files.ts';

export interface Candidate extends WrittenFile {
  /** How the step sends it, by its name or with its folder. */
  readonly sending?: Sending | undefined;
  /** It is the very file that the step asks to apply. */
  readonly isOwn: boolean;
  /** Kustomize or Helm reads it. It is never named, but it can be the original of a copy. */
  readonly isInput?: boolean;
}

const isKustomization = ({ path }: WrittenFile): boolean => isKustomizationName(posix.basename(path));

function manifestsAmong(files: readonly WrittenFile[], { sendings, mentioned }: FileUses): Candidate[] {
  const roots = files.filter((file) => isKustomization(file) || posix.basename(file.path) === 'Chart.yaml');
  const rendered = roots.map(({ path }) => posix.dirname(path));
  return files.flatMap((file) => {
    const { path, text } = file;
    const sending = sendings.find((one) => one.as === 'manifest' && isSentWith(path, one.path));
    const isInput = rendered.some((folder) => isWithin(path, folder) || isSentWith(path, folder));
    if (!isManifestName(path) || !/^\W*(apiVersion|kind)\b/m.test(text)) return [];
    if (isInput && sending?.path !== path) return { ...file, isOwn: false, isInput };
    return { ...file, sending, isOwn: sending !== undefined && (sending.path === path || mentioned.includes(path)) };
  });
}

/** A kustomization stands for all the files that it reads. A base is applied through its overlay. */
async function kustomizationsAmong(
  files: readonly WrittenFile[],
  uses: FileUses,
  context: CheckContext,
): Promise<Candidate[]> {
  const saved = files.filter(isKustomization).filter(({ savedAt }) => savedAt !== undefined);
  const readings = await Promise.all(saved.map(({ path }) => readKustomization(path, context)));
  return saved.flatMap((file, index) => {
    const reading = readings[index]!;
    const folder = posix.dirname(file.path);
    const sending = uses.sendings.find(({ path }) => path === folder);
    if (!sending && readings.some((other) => other !== reading && other.uses.includes(file.path))) return [];
    const inputs = files.filter(({ path }) => reading.uses.includes(path));
    return {
      ...file,
      reading,
      sending,
      isOwn: sending?.as === 'kustomization',
      isUnsaved: false,
      isEdited: inputs.some(({ isEdited, isUnsaved }) => isEdited && !isUnsaved),
      savedAt: Math.max(...inputs.map(({ savedAt = 0 }) => savedAt)),
    };
  });
}

export const rankOf = ({ isOwn, sending }: Candidate): number => Number(isOwn) + Number(sending !== undefined);

/** Negative if the first is likelier to be meant: the step's own, one that it sends, or else the one saved last. */
export function byLikelihood(one: Candidate, other: Candidate): number {
  const timeOf = ({ isUnsaved, savedAt = 0 }: Candidate): number => (isUnsaved ? Number.MAX_SAFE_INTEGER : savedAt);
  return rankOf(other) - rankOf(one) || timeOf(other) - timeOf(one) || Number(other.isEdited) - Number(one.isEdited);
}

export async function candidatesAmong(
  files: readonly WrittenFile[],
  uses: FileUses,
  context: CheckContext,
): Promise<Candidate[]> {
  return [...manifestsAmong(files, uses), ...(await kustomizationsAmong(files, uses, context))];
}
