import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { EXAMS } from '../../contracts/practice/index.ts';
import { drawFromSource, drawTask } from './draw.ts';
import { TaskLibrary } from './library.ts';
import { parseTask } from './task-file.ts';

const TOLERANCE_PERCENT = 4;
const library = new TaskLibrary(path.resolve(import.meta.dirname, '../../../labs'));

test('at least 80 tasks ship, and all can be listed', () => {
  expect(library.problems).toEqual([]);
  expect(library.summaries.length).toBeGreaterThanOrEqual(80);
});

test('every task says what it is about', () => {
  const without = library.summaries.map(({ id }) => id).filter((id) => !/^targets:/m.test(library.source(id)));
  expect(without).toEqual([]);
});

test('every check that runs a command says what it expects, and how to show what is there', () => {
  const silent = library.summaries.flatMap(({ id }) => {
    const commands = library.source(id).match(/^ +(onNode|inPod):/gm) ?? [];
    const findings = library.source(id).match(/[ ,] found: /g) ?? [];
    return commands.length > findings.length ? id : [];
  });
  expect(silent).toEqual([]);
});

describe('a task that an earlier version saved', () => {
  const sourceWith = (field: string) => library.source('heaviest-pod').replace(/^targets:\n.*\n/m, field);
  const savedWith = (field: string) => drawFromSource(sourceWith(field), 0).task;

  test('may have mayChange, which an author is told to replace', () => {
    const written = parseTask(sourceWith('mayChange: { Pod *: all }\n'));
    expect(() => drawTask(written, 0)).toThrow('mayChange: was removed. List its keys under targets.');
  });

  test('has the mayChange of its variant too', () => {
    const source = sourceWith('mayChange: { Pod *: all }\n');
    const withVariant = source.replace('{ id: cpu,', '$& mayChange: { Job *: [hostPID] },');
    const { task } = drawFromSource(withVariant, 0);
    expect(task.targets).toEqual(['Pod *', 'Job *']);
    expect(task.privileged).toContain('Job *');
  });

  test('gets no further rule without mayChange', () => {
    expect(savedWith('').constraints).toEqual([]);
  });

  test('has the keys of mayChange as its targets', () => {
    const { constraints } = savedWith('mayChange: { Pod *: [labels.review], RoleBinding *: new }\n');
    expect(constraints).toMatchObject([
      { id: 'nothing-else', intact: { targets: ['Pod *', 'RoleBinding *'] } },
      { id: 'cluster-security', secure: { privileged: expect.arrayContaining(['RoleBinding *']) } },
    ]);
  });
});

describe.each(Object.values(EXAMS))('$name', ({ id: examId, domains }) => {
  const tasks = library.summaries.filter(({ exam }) => exam === examId);

  test('the weights add up to 100', () => {
    expect(domains.reduce((sum, { weight }) => sum + weight, 0)).toBe(100);
  });

  test.each(domains)('$id has its share of the tasks, and one for each competency', ({ id, weight, competencies }) => {
    const share = (100 * tasks.filter(({ domain }) => domain === id).length) / tasks.length;
    expect(Math.abs(share - weight)).toBeLessThanOrEqual(TOLERANCE_PERCENT);
    const covered = new Set(tasks.flatMap((task) => task.competencies));
    expect(competencies.filter((competency) => !covered.has(competency.id))).toEqual([]);
  });
});
