import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { NotSimulated } from '../contracts/explain/not-simulated.ts';
import type { LoadedChapter } from './loader/loader.ts';

/** Whether the chapter's text or one of its manifests names this image. */
function usesImage(folder: string, image: string): boolean {
  if (!existsSync(folder)) return false;
  return readdirSync(folder, { withFileTypes: true }).some((entry) => {
    const file = path.join(folder, entry.name);
    if (entry.isDirectory()) return usesImage(file, image);
    return (
      /\.(md|ya?ml)$/.test(file) &&
      readFileSync(file, 'utf8')
        .split(/[^\w./:@-]+/)
        .includes(image)
    );
  });
}

/** An image that fails to pull is a chapter's exercise, and a built-in chapter introduces its own stand-ins. */
export function needsBanner(
  { unknownImage, standIn }: NotSimulated,
  { folder, isUntrusted }: Pick<LoadedChapter, 'folder' | 'isUntrusted'>,
): boolean {
  if (unknownImage) return false;
  return !standIn || !!isUntrusted || !usesImage(folder, standIn);
}
