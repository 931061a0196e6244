// Nothing is needed that was not taught: the flags and manifest fields of each solution, in each goal's order.
import type { Block, SolutionLine } from '../../contracts/lab/index.ts';
import { folderOfFigure, loadFigure } from '../../course/figures/figures.ts';
import type { LoadedChapter } from '../../course/index.ts';
import { chapterIdsOf, type Goal } from '../../shared/goals/goal.ts';

const FLAG = /(?<=^|[\s'"`(])--?[a-zA-Z][\w-]*/g;
const FIELD = /(?<=^|[\s{,"])[a-z][a-zA-Z0-9]*(?="?:(\s|["{[\d]|true|false|null|$))/g;
/** A solution is a script, and has these where a reader waits, answers a prompt or opens an editor. */
const SCRIPT_FLAGS = new Set(['--for', '--timeout', '--wait', '--yes', '--ignore-not-found', '--patch-file']);
/** A task may leave it to the reader, if it says where to look. */
const LOOK_UP = /kubectl explain|--help|href="reference:(?!chapter)|href="https:\/\/kubernetes\.io/;

/** The code that a reader sees in a block. Hints and solutions do not teach, because they open only on request. */
function codeOf(block: Block, folder: string): string[] {
  if (block.type === 'command') return [block.command];
  if ('html' in block) return block.html.match(/(?<=<code[^>]*>)[^<]+/g) ?? [];
  if (block.type !== 'figure') return [];
  const { slots = [], choices = [] } = loadFigure(folderOfFigure(folder, block), block.id).figure ?? {};
  const drawn = slots.flat().flatMap((drawing) => {
    if (drawing.type !== 'text') return JSON.stringify(drawing).match(/(?<=`)[^`]+(?=`)|(?<="detail":\[)[^\]]+/g) ?? [];
    return drawing.lines.map(({ pieces }) => pieces.map(({ text }) => text).join(''));
  });
  return [...drawn, ...choices.map(({ label }) => label)];
}

const wordsIn = (code: string): string[] => [...(code.match(FLAG) ?? []), ...(code.match(/[a-z][a-zA-Z0-9]*/g) ?? [])];
const fieldsIn = (text: string): string[] => text.match(new RegExp(FIELD, 'gm')) ?? [];

function neededBy(line: SolutionLine): string[] {
  if (typeof line !== 'string' && 'wait' in line) return [];
  if (typeof line !== 'string' && 'write' in line) return /\.ya?ml$/.test(line.write) ? fieldsIn(line.content) : [];
  if (typeof line !== 'string' && 'edit' in line)
    return fieldsIn(line.with).filter((field) => !fieldsIn(line.replace).includes(field));
  // A reader looks a name up and types it, and edits a file in an editor, where a script needs $(…) and sed.
  const typed = (typeof line === 'string' ? line : line.run).replaceAll(/\$\([^)]*\)/g, 'NAME');
  const commands = typed
    .split(/ *(?:;|&&|\|+|\n) */)
    .filter((one) => !/^(! )?(sed|printf|echo|test|sleep)\b/.test(one));
  return commands.flatMap((command) => {
    const [own = ''] = command.split(' -- ');
    const patch = /\bpatch .*?(?: -p|--patch)[ =]'(.*)'/.exec(own)?.[1];
    // `kubectl edit` does what a patch does, so only its fields count.
    if (patch !== undefined) return fieldsIn(patch).filter((field) => !['op', 'path', 'value'].includes(field));
    return own.replaceAll(/'[^']*'|"[^"]*"/g, '').match(FLAG) ?? [];
  });
}

/** @returns by `chapter/step`, what its solution needs and the goal has not shown by then */
function untaughtIn(chapters: readonly LoadedChapter[], codeIn: typeof codeOf): Map<string, string[]> {
  const shown = new Set<string>();
  const untaught = new Map<string, string[]>();
  for (const { chapter, blocks, folder } of chapters) {
    const afterStep = new Map<string, string[]>();
    for (const block of blocks) {
      const words = codeIn(block, folder).flatMap(wordsIn);
      const spoils = 'spoils' in block ? block.spoils : undefined;
      const isAhead =
        spoils !== undefined &&
        blocks.some((one, index) => one.type === 'task' && one.step === spoils && index > blocks.indexOf(block));
      if (isAhead) afterStep.set(spoils, [...(afterStep.get(spoils) ?? []), ...words]);
      else for (const word of words) shown.add(word);
      if (block.type !== 'task') continue;
      const needed = new Set(chapter.steps.find(({ id }) => id === block.step)?.solve.flatMap(neededBy));
      const missing = [...needed].filter((word) => !shown.has(word) && !SCRIPT_FLAGS.has(word));
      if (missing.length > 0 && !LOOK_UP.test(block.html)) untaught.set(`${chapter.id}/${block.step}`, missing);
      // Whoever has solved the step has met them.
      for (const word of [...needed, ...(afterStep.get(block.step) ?? [])]) shown.add(word);
    }
  }
  return untaught;
}

export function* untaughtProblems(goals: readonly Goal[], chapters: readonly LoadedChapter[]): Iterable<string> {
  const codes = new Map<Block, string[]>();
  const codeIn: typeof codeOf = (block, folder) =>
    codes.get(block) ?? codes.set(block, codeOf(block, folder)).get(block)!;
  const byStep = new Map<string, { words: Set<string>; goals: string[] }>();
  for (const goal of goals) {
    const ordered = chapterIdsOf(goal).flatMap((id) => chapters.filter(({ chapter }) => chapter.id === id));
    for (const [step, words] of untaughtIn(ordered, codeIn)) {
      const known = byStep.get(step) ?? { words: new Set(), goals: [] };
      byStep.set(step, { words: new Set([...known.words, ...words]), goals: [...known.goals, goal.id] });
    }
  }
  for (const [step, { words, goals: ids }] of byStep)
    yield `${step} needs ${[...words].join(', ')} (in ${ids.join(', ')}). Show it first, or say in the task where to look it up.`;
}
