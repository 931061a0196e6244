export { Course } from './course.ts';
export { parseChapter, type LoadedChapter, type ReadChapters } from './loader/loader.ts';
export { shapeFor } from './place.ts';
export { emptyChapter, memorySlot, Progress } from './progress/progress.ts';
export { completeSplit } from './progress/split-workspace.ts';
export { splitsOf } from './progress/split-progress.ts';
export { ChapterRun } from './run/chapter-run.ts';
export type { RunLine } from './run/solution.ts';
export { HEAD_START_MS } from '../grading/settle.ts';
