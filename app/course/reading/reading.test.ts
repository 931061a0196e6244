import path from 'node:path';
import { expect, it } from 'vitest';
import type { ReadingBlock } from '../../contracts/lab/reading.ts';
import { figureAnchor } from '../../shared/book/anchors.ts';
import { Course } from '../course.ts';
import { parsedChapters } from '../loader/testing.ts';

const course = new Course(path.resolve('labs'), parsedChapters());
course.dispose();
const { searchable } = course.reference;

it.each(course.chapters)('$chapter.id can be read whole, and has every place that the search leads to', (loaded) => {
  const { id, steps, vars } = loaded.chapter;
  const blocks = course
    .reading(id)
    .blocks.flatMap<ReadingBlock>((block) => (block.type === 'explanation' ? block.blocks : [block]));
  const figures = blocks.flatMap((block) => (block.type === 'figure' && block.figure ? figureAnchor(block.id) : []));
  const own = loaded.blocks.flatMap((block) => (block.type === 'figure' ? figureAnchor(block.id) : []));
  expect(figures).toEqual(id === 'path-of-apply' ? ['figure-architecture', ...own] : own);
  const exercises = blocks.filter((block) => block.type === 'exercise' && block.label.startsWith('Exercise'));
  expect(exercises).toHaveLength(steps.length);

  const text = JSON.stringify(blocks);
  expect(['WORKER_1', 'CONTEXT', ...Object.keys(vars)].filter((name) => text.includes(`\${${name}}`))).toEqual([]);
  const anchors = [...figures, ...(text.match(/(?<=<h[23] id=\\")[^\\]+/g) ?? [])];
  const wanted = searchable
    .filter(({ chapter }) => chapter === id)
    .flatMap(({ passage, landmarks }) => [passage, ...landmarks])
    .flatMap((place) => place?.anchor ?? []);
  expect(wanted.filter((anchor) => !anchors.includes(anchor))).toEqual([]);
});

const USES_THE_WINDOW =
  /\b(click|hover|drag)\b|\b(press|choose|switch on|open) <strong>|\bselect <span|<strong>(Look inside|Why\?|Actions|Replay|Next hop)<| F\d\b|(Preview|<\/strong>) tab\b/i;

it('tells no reader to use the window: such words stand in :lab[…], or say "in the lab" or "in Orrery"', () => {
  const sentences = course.chapters.flatMap(({ chapter: { id } }) =>
    JSON.stringify(course.reading(id).blocks, (key, value: unknown) => (key === 'figure' ? undefined : value))
      .split(/(?<=[.?]) |\\n|","/)
      .map((sentence) => `${id}: ${sentence}`),
  );
  expect(sentences.filter((one) => USES_THE_WINDOW.test(one) && !/in (the lab|Orrery)/i.test(one))).toEqual([]);
});

it('folds an explanation together with its figure', () => {
  const explanations = course.reading('change-the-shop').blocks.filter((block) => block.type === 'explanation');
  expect(explanations.flatMap(({ blocks }) => blocks)).toContainEqual(expect.objectContaining({ id: 'shutdown-race' }));
});

it('shows a file that the text names, once', () => {
  const files = course.reading('probes').blocks.filter((block) => block.type === 'file');
  expect(files.filter((file) => file.path === 'startup.yaml').map(({ text }) => text)).toEqual([
    expect.stringContaining('startupProbe'),
  ]);
});
