import { existsSync } from 'node:fs';
import path from 'node:path';
import { replacePath } from '../base/files/replace.ts';
import { DEFAULT_SPEC, unusedPlaygroundId } from './playground/playgrounds.ts';
import type { WorkspaceStore } from './store.ts';

/** The chapter that a stored cluster was set up for, if that chapter still exists. */
type ChapterOfCluster = (folder: string) => Promise<{ readonly id: string; readonly title: string } | undefined>;

/**
 * Version 0.1 kept one cluster for the whole app. It moves, unchanged and in one rename, into the workspace of its
 * chapter. If it has no chapter, or that chapter has a cluster already, it becomes a playground.
 * @returns the cluster's new folder
 */
export async function migrateSingleCluster(
  store: WorkspaceStore,
  now: number,
  chapterOf: ChapterOfCluster,
): Promise<string | undefined> {
  const oldFolder = path.join(store.dataFolder, 'cluster');
  if (!existsSync(oldFolder)) return undefined;
  const chapter = await chapterOf(oldFolder);
  const hasPlace = chapter && !existsSync(store.folders(chapter.id).cluster);
  const id = hasPlace ? chapter.id : unusedPlaygroundId(store);
  if (hasPlace) store.update(id, { kind: 'chapter', title: chapter.title, openedAt: now });
  else
    store.update(id, { kind: 'playground', playground: { ...DEFAULT_SPEC, name: 'Earlier cluster' }, openedAt: now });
  replacePath(oldFolder, store.folders(id).cluster);
  return store.folders(id).cluster;
}
