import { passageId } from '../../../app/contracts/lab/reference.ts';
import type { Skill } from '../../../app/contracts/practice/index.ts';
import { reference } from '../../state/reference.svelte.ts';

/** Beside the rep, so that the round goes on. */
export function readPassage({ chapter, section }: Pick<Skill, 'chapter' | 'section'>): void {
  reference.open(section ? passageId(chapter, section) : `chapter/${chapter}/0`);
}
