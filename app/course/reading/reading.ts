// Makes a chapter's page for the reader. It needs no cluster and knows no progress.
import type { Call } from '../../contracts/lab/chapter.ts';
import type { Block, Chapter, GlossaryEntry, SolutionPart, Step } from '../../contracts/lab/index.ts';
import type { Exercise, Heading, Reading, ReadingBlock } from '../../contracts/lab/reading.ts';
import type { DocsLink } from '../../contracts/lab/reference.ts';
import { fill } from '../../grading/fill.ts';
import { anchorOf, QUIZ_TITLE, SUMMARY_TITLE } from '../../shared/book/anchors.ts';
import { explanationAt } from '../../shared/book/explanation.ts';
import { BASICS } from '../../shared/goals/goals.ts';
import { termFinder } from '../../shared/term-finder.ts';
import { withFigures } from '../figures/figures.ts';
import { splitAtStandIns, withoutLabOnly } from '../loader/lab-only.ts';
import type { LoadedChapter } from '../loader/loader.ts';
import { htmlOfText, inlineHtml } from '../loader/text.ts';
import { SIMULATED_CONTEXT, SIMULATED_NODES } from '../place.ts';
import { plainText } from '../reference/documents.ts';
import { solutionOf } from '../run/solution.ts';
import { askedQuestion, fillBlocks, quizView } from '../run/views.ts';
import { withNamedFiles } from './named-files.ts';

export function readingOf(
  loaded: LoadedChapter,
  glossary: readonly GlossaryEntry[],
  links: readonly DocsLink[],
  folderOf: (chapter: string) => string,
): Reading {
  const picked = Object.entries(loaded.chapter.vars).map(([name, { pick }]) => [name, pick[0]!] as const);
  const variables = { ...SIMULATED_NODES, CONTEXT: SIMULATED_CONTEXT, ...Object.fromEntries(picked) };
  const chapter = fill(loaded.chapter, variables);
  const { id, title, summary = '', minutes, difficulty, objectives } = chapter;
  const { blocks, sections } = withAnchors(fillBlocks(loaded.blocks, variables).flatMap(withOwnHeading));
  const shown = withFigures(blocks, loaded.folder).flatMap((block) => withoutWindow(block, folderOf));
  return {
    id,
    title,
    summary,
    minutes,
    difficulty,
    links,
    sections,
    objectives: objectives.map(inlineHtml),
    blocks: withNamedFiles(readingBlocks(shown, chapter), loaded.folder),
    terms: termsIn(blocks, id, glossary),
  };
}

function withoutWindow(block: Block, folderOf: (chapter: string) => string): Block[] {
  if (!('html' in block)) return [block];
  if (block.type !== 'html') return [{ ...block, html: withoutLabOnly(block.html) }];
  return splitAtStandIns(block.html).flatMap(({ html, standIn }) => [
    { ...block, html: withoutLabOnly(html) },
    ...(standIn ? withFigures([{ type: 'figure', id: standIn.figure }], folderOf(standIn.chapter)) : []),
  ]);
}

function withOwnHeading(block: Block): Block[] {
  if (block.type === 'quiz') return [{ type: 'html', html: `<h2>${QUIZ_TITLE}</h2>` }, block];
  return [block.type === 'debrief' ? { type: 'html', html: `<h2>${SUMMARY_TITLE}</h2>${block.html}` } : block];
}

function withAnchors(written: readonly Block[]): { blocks: Block[]; sections: Heading[] } {
  const sections: Heading[] = [];
  const taken = new Set<string>();
  function anchored(_heading: string, tag: string, html: string): string {
    const title = plainText([{ type: 'html', html }]);
    const anchor = taken.has(anchorOf(title)) ? `${anchorOf(title)}-${taken.size}` : anchorOf(title);
    taken.add(anchor);
    if (tag === 'h2') sections.push({ title, anchor });
    return `<${tag} id="${anchor}">${html}</${tag}>`;
  }
  const blocks = written.map((block) =>
    'html' in block ? { ...block, html: block.html.replaceAll(/<(h[23])>(.*?)<\/\1>/g, anchored) } : block,
  );
  return { blocks, sections };
}

function readingBlocks(blocks: readonly Block[], chapter: Chapter): ReadingBlock[] {
  return blocks.flatMap((block, index): ReadingBlock[] => {
    const explanation = explanationAt(blocks, index);
    if (explanation) return explanation.length > 0 ? [{ type: 'explanation', blocks: explanation }] : [];
    if (block.type === 'diagram') return [{ type: 'html', html: block.html }];
    if (block.type === 'task')
      return chapter.steps.flatMap((step, at) => (step.id === block.step ? exerciseOf(step, at, block.html) : []));
    if (block.type === 'drill') return chapter.drills.filter(({ id }) => id === block.drill).flatMap(incidentsOf);
    if (block.type !== 'quiz') return [block];
    return chapter.quiz.map((asked) => {
      const { question, options, explanations } = quizView(asked, asked.answer);
      return { type: 'question', question, options, explanations, answer: asked.answer };
    });
  });
}

function exerciseOf({ title, checks, hints, solve }: Step, index: number, html: string): Exercise {
  const asked = checks.find(({ answer }) => answer);
  const { kind, correct, why } = asked?.answer ?? {};
  return {
    type: 'exercise',
    label: `Exercise ${index + 1}`,
    title,
    html,
    question: asked && askedQuestion(asked),
    hints: hints.map(inlineHtml).map(withoutLabOnly).filter(Boolean),
    solution: listedSolution(solve),
    answer: kind === 'order' ? correct : correct?.slice(0, 1),
    why: why && withoutLabOnly(inlineHtml(why)),
  };
}

/** Nothing is typed from here, so commands for the same machine share one listing. */
function listedSolution(solve: Step['solve']): SolutionPart[] {
  const parts: SolutionPart[] = [];
  for (const part of solutionOf({ solve, checks: [] })) {
    const before = part.machine && part.machine === parts.at(-1)?.machine ? parts.pop() : undefined;
    parts.push(before ? { ...part, text: `${before.text.trimEnd()}\n${part.text}` } : part);
  }
  return parts;
}

function incidentsOf({ take, guide = '', pool }: Chapter['drills'][number]): ReadingBlock[] {
  const note = `> The lab draws ${take} of these ${pool.length} incidents. If you mean to do it, leave their solutions folded.`;
  const incidentOf = ({ title, report, hints, solve, cause }: Call, index: number): Exercise => ({
    type: 'exercise',
    label: `Incident ${index + 1}`,
    html: htmlOfText(report),
    hints: hints.map(inlineHtml).map(withoutLabOnly).filter(Boolean),
    solution: listedSolution(solve),
    why: inlineHtml(title ? `**${title}.**\n${cause}` : cause),
  });
  return [{ type: 'html', html: htmlOfText(`${guide}\n\n${note}`) }, ...pool.map(incidentOf)];
}

/** A reader may come from anywhere, so only the terms of the first chapters count as familiar. */
function termsIn(blocks: readonly Block[], id: string, glossary: readonly GlossaryEntry[]): GlossaryEntry[] {
  const used = new Set(termFinder(glossary)(plainText(blocks)).map(({ entry }) => entry));
  return [...used].filter(({ chapter }) => chapter === id || !BASICS.includes(chapter));
}
