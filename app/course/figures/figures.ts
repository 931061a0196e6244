import { existsSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { nextTurn } from '../../base/clock/index.ts';
import type { FigureView } from '../../contracts/lab/figure.ts';
import type { Block, ChapterProblem } from '../../contracts/lab/index.ts';
import { readInside } from '../../grading/files.ts';
import { ChapterError, formatProblem } from '../loader/front-matter.ts';
import { figureIdsIn, FIGURES, readFigure } from './figure-file.ts';
import { figureView } from './figure-view.ts';
import { currentRecording } from './recording.ts';

/** By the figure's path, each with the text from which it was made. */
const views = new Map<string, { readonly source: string; readonly view: FigureView }>();

function sourceOf(folder: string, id: string): string {
  const texts = ['yaml', 'json'].map((extension) => {
    try {
      return readInside(folder, `${FIGURES}/${id}.${extension}`);
    } catch {
      // Making the view reports a file that it needs and cannot read.
      return null;
    }
  });
  return JSON.stringify(texts);
}

/** Parsing a figure and proving its claims costs far more than reading its files. */
function viewOf(folder: string, id: string): FigureView {
  const key = path.join(folder, id);
  const source = sourceOf(folder, id);
  const known = views.get(key);
  if (known?.source === source) return known.view;
  const file = readFigure(folder, id);
  const view = figureView(file, currentRecording(file));
  views.set(key, { source, view });
  return view;
}

/** Reads two files of the chapter, and runs none of their commands. */
export function loadFigure(folder: string, id: string): { figure?: FigureView; problems: readonly ChapterProblem[] } {
  try {
    return { figure: viewOf(folder, id), problems: [] };
  } catch (error) {
    if (error instanceof ChapterError) return { problems: error.problems };
    const line = (existsSync(path.join(folder, 'chapter.md')) ? readInside(folder, 'chapter.md') : '')
      .split('\n')
      .findIndex((text) => text.includes(`::figure{#${id}`));
    return { problems: [{ file: path.join(folder, 'chapter.md'), line: line + 1, message: (error as Error).message }] };
  }
}

/** As plain text. Only its own lines are parsed, because the first search needs the titles of all figures. */
export function figureTitle(folder: string, id: string): string {
  try {
    const [lines = ''] = /^title:.*(\r?\n .*)*/m.exec(readInside(folder, `${FIGURES}/${id}.yaml`)) ?? [];
    return (parse(lines) as { title: string }).title.replaceAll(/`|\*\*/g, '');
  } catch {
    // The figure says what is wrong with it when it is shown.
    return '';
  }
}

/** The chapter's own folder, unless it borrows the figure. */
export const folderOfFigure = (folder: string, { from }: { readonly from?: string }): string =>
  from ? path.join(folder, '..', from) : folder;

/** Gives each figure's block its drawings. A broken figure says why, and the rest of the chapter still works. */
export function withFigures(blocks: readonly Block[], folder: string): Block[] {
  return blocks.map((block) => {
    if (block.type !== 'figure') return block;
    const { figure, problems } = loadFigure(folderOfFigure(folder, block), block.id);
    return figure ? { ...block, figure } : { ...block, problem: problems.map(formatProblem).join('\n') };
  });
}

/** Makes the chapters' figures, one in each turn of the event loop, so that opening a chapter does not wait for them. */
export async function warmUpFigures(
  chapters: readonly { folder: string; blocks: readonly Block[] }[],
  giveWay: () => Promise<void>,
): Promise<void> {
  for (const { folder, blocks } of chapters) {
    for (const block of blocks) {
      if (block.type !== 'figure' || block.from || views.has(path.join(folder, block.id))) continue;
      await nextTurn();
      await giveWay();
      loadFigure(folder, block.id);
    }
  }
}

export const figureProblems = (blocks: readonly Block[], folder: string): ChapterProblem[] =>
  blocks.flatMap((block) =>
    block.type === 'figure' ? loadFigure(folderOfFigure(folder, block), block.id).problems : [],
  );

/** For the gallery, which the build scripts fill. @public */
export const figuresOf = (folder: string): ({ name: string } & ReturnType<typeof loadFigure>)[] =>
  figureIdsIn(folder).map((id) => ({ name: `${path.basename(folder)}/${id}`, ...loadFigure(folder, id) }));
