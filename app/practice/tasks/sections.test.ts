import path from 'node:path';
import { expect, test } from 'vitest';
import { passageId, type Sections } from '../../contracts/lab/reference.ts';
import { Course } from '../../course/index.ts';
import { parsedChapters } from '../../course/loader/testing.ts';
import { drawFromSource } from './draw.ts';
import { TaskLibrary } from './library.ts';
import { sectionProblems } from './sections.ts';

const labs = path.resolve('labs');
const course = new Course(labs, parsedChapters());
course.dispose();
const { chapters } = course;

test.each<[Sections | undefined, boolean, string[]]>([
  [{ 'Look inside': 'pods-and-debugging', 'Read logs': 'reference', Helm: 'https://helm.sh/docs/' }, true, []],
  [{ 'Look inside': 'probes' }, false, ['task one: probes has no heading "Look inside"']],
  [{ Read: 'reference' }, false, ['task one: reference has no heading "Read"']],
  [undefined, true, ['task one needs sections, the passages that teach it']],
  [undefined, false, []],
])('the sections %j, required: %s', (sections, isRequired, expected) => {
  expect([...sectionProblems([{ id: 'one', sections }], { labs, chapters, isRequired })]).toEqual(expected);
});

test('the reference opens a passage by its heading', () => {
  expect(course.reference.entry(passageId('reference', 'Read logs'))?.id).toBe('logs');
  expect(course.reference.entry(passageId('pods-and-debugging', 'Look inside'))).toMatchObject({
    title: 'Look inside',
    chapter: 'pods-and-debugging',
  });
});

test('sections do not change what a seed draws', () => {
  const without = new TaskLibrary(labs).source('service-no-answer').replace(/^sections:.*\n( .*\n)*/m, '');
  const named = without.replace('\nchapter:', '\nsections: { Read logs: reference }$&');
  for (const seed of [0, 1, 2, 3]) {
    const { values, variant, markdown, statement } = drawFromSource(without, seed);
    expect(drawFromSource(named, seed)).toMatchObject({ values, variant, markdown, statement });
  }
});
