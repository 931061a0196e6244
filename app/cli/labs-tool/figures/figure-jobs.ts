// Recording figures, and proving them.
import { writeFileSync } from 'node:fs';
import { diffLines } from 'diff';
import { figureIdsIn, readFigure, type FigureFile } from '../../../course/figures/figure-file.ts';
import { folderOfFigure, loadFigure } from '../../../course/figures/figures.ts';
import { fitProblems } from '../../../course/figures/fit.ts';
import { currentRecording, formatRecording, needsRecording, recordingPath } from '../../../course/figures/recording.ts';
import type { LoadedChapter } from '../../../course/index.ts';
import { formatProblem } from '../../../course/loader/front-matter.ts';
import type { ShellTools } from '../../../course/solution-shell/script-shell.ts';
import type { Job } from '../jobs.ts';
import { isNamed } from './figure-names.ts';
import { recordFigure } from './record.ts';

const SHOWN_CHANGES = 12;

function drawingProblems(folder: string, id: string): string[] {
  const { figure, problems } = loadFigure(folder, id);
  return figure ? fitProblems(figure).map((problem) => `figure ${id}: ${problem}`) : problems.map(formatProblem);
}

/** What needs no cluster: marks, claims, room for the text, and a recording of this very set-up. */
export function* figuresAreRight({ blocks, folder }: LoadedChapter): Iterable<string> {
  const figures = blocks.filter((block) => block.type === 'figure');
  const shown = figures.flatMap(({ id, from }) => (from ? [] : id));
  for (const block of figures) if (block.from) yield* drawingProblems(folderOfFigure(folder, block), block.id);
  for (const id of new Set(shown)) yield* drawingProblems(folder, id);
  for (const id of figureIdsIn(folder))
    if (!shown.includes(id)) yield `figures/${id}.yaml is not shown; add ::figure{#${id}} to the text`;
}

/** How the simulator now differs from the figure's recording. */
export async function staleness(figure: FigureFile, tools: ShellTools): Promise<string[]> {
  const stored = formatRecording(currentRecording(figure));
  const changes = diffLines(stored, formatRecording(await recordFigure(figure, tools)))
    .filter(({ added, removed }) => added || removed)
    .flatMap(({ added, value }) =>
      value
        .trimEnd()
        .split('\n')
        .map((line) => `${added ? '+' : '-'}${line}`),
    );
  if (changes.length === 0) return [];
  const cure = `If that is right, run: npm run labs -- record ${figure.id}`;
  return [`The recording is stale. ${cure}`, ...changes.slice(0, SHOWN_CHANGES)];
}

/** The recording holds a digest of the set-up, so it is the proof's only input. A broken figure fails without a cluster. */
export function recordingProofs({ chapter, folder }: LoadedChapter, tools: ShellTools): Job[] {
  return figureIdsIn(folder)
    .filter((id) => loadFigure(folder, id).figure)
    .map((id) => readFigure(folder, id))
    .filter(needsRecording)
    .map((figure) => ({
      title: `${chapter.id}: figure ${figure.id} is recorded as the simulator runs it`,
      inputs: [recordingPath(figure)],
      read: () => staleness(figure, tools),
    }));
}

/** @param names of chapters and figures; none means all */
export function recordingJobs(chapters: readonly LoadedChapter[], names: readonly string[], tools: ShellTools): Job[] {
  const all = chapters.flatMap(({ chapter, folder }) =>
    figureIdsIn(folder).map((id) => ({ id, folder, chapter: chapter.id })),
  );
  const unknown = names.find((name) => !all.some((one) => isNamed(name, one)));
  if (unknown) throw new Error(`there is no figure ${unknown}, and no readable chapter of that name has figures`);
  return all
    .filter((one) => names.length === 0 || names.some((name) => isNamed(name, one)))
    .map(({ id, folder, chapter }) => ({
      title: `${chapter}: figure ${id}`,
      async read() {
        const figure = readFigure(folder, id);
        if (needsRecording(figure))
          writeFileSync(recordingPath(figure), formatRecording(await recordFigure(figure, tools)));
        return drawingProblems(folder, id);
      },
    }));
}
