import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { drawingSchemas } from '../../contracts/lab/drawing.ts';
import { formatProblem } from '../loader/front-matter.ts';
import { blocksOf } from '../loader/text.ts';
import { digestOfRuns, readFigure } from './figure-file.ts';
import { figuresOf, loadFigure, withFigures } from './figures.ts';
import { fitProblems } from './fit.ts';

const FIGURE = `title: Room
try: Ask for more.
choices:
  CPU: { label: CPU, options: [1, { label: a lot, value: 64 }] }
run:
  - { as: listed, command: "kubectl get pods # \${CPU}" }
draw:
  - text:
      of: listed
      columns: [NAME, STATUS]
      notes:
        - { mark: "web [[Pending]]", say: It waits. }
outcomes:
  - { for: { CPU: 1 }, claim: "listed.output.contains('Running')", say: It fits. }
  - { claim: "listed.output.contains('Pending')", say: "{{ size(listed.lines) - 1 }} Pod waits for \${CPU}." }
`;
const table = (status: string) => ({
  listed: { command: 'kubectl get pods', code: 0, lines: ['NAME   READY   STATUS', `web    1/1     ${status}`] },
});
const OBSERVED = { 1: table('Running'), 'a lot': table('Pending') };

function chapterWith(source: string | Buffer, observed?: object): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-figure-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(path.join(folder, 'figures'));
  writeFileSync(path.join(folder, 'chapter.md'), 'Text.\n\n::figure{#other}\n');
  writeFileSync(path.join(folder, 'figures/room.yaml'), source);
  const recording = observed && { runs: digestOfRuns(readFigure(folder, 'room')), observed };
  if (recording) writeFileSync(path.join(folder, 'figures/room.json'), JSON.stringify(recording));
  return folder;
}

const problemsIn = (folder: string, id = 'room') =>
  loadFigure(folder, id)
    .problems.map((problem) => formatProblem({ ...problem, file: path.basename(problem.file) }))
    .join('\n');

test('a figure is made again only when its file or its recording changes', () => {
  const folder = chapterWith(FIGURE, OBSERVED);
  expect(loadFigure(folder, 'room').figure).toBe(loadFigure(folder, 'room').figure);
  writeFileSync(path.join(folder, 'figures/room.yaml'), FIGURE.replace('title: Room', 'title: Space'));
  expect(loadFigure(folder, 'room').figure?.title).toBe('Space');
  rmSync(path.join(folder, 'figures/room.json'));
  expect(problemsIn(folder)).toContain('the recording is missing');
});

test('each combination gets its own excerpt, notes and sentence', () => {
  const { figure } = loadFigure(chapterWith(FIGURE, OBSERVED), 'room');
  expect(figure!.sentences).toEqual(['It fits.', '1 Pod waits for 64.']);
  expect(figure!.states['1']).toEqual({ drawings: [1], sentence: 1 });
  expect(figure!.slots[0]).toMatchObject([
    { notes: [], lines: [{}, { pieces: [{ text: 'NAME  STATUS' }] }, { pieces: [{ text: 'web   Running' }] }] },
    { notes: [{ number: 1 }], lines: [{}, {}, { pieces: [{ text: 'web   ' }, { text: 'Pending', note: 1 }] }] },
  ]);
});

test('a file that Windows saved is the same figure', () => {
  const saved = Buffer.from(`\uFEFF${FIGURE.replaceAll('\n', '\r\n')}`, 'utf16le');
  expect(loadFigure(chapterWith(saved, OBSERVED), 'room')).toEqual(loadFigure(chapterWith(FIGURE, OBSERVED), 'room'));
});

test.each([
  ['a missing mark', FIGURE.replace('[[Pending]]', '[[Failed]]'), OBSERVED, /^room.yaml:12: .*is in no text/],
  ['a false claim', FIGURE, { ...OBSERVED, 1: table('Pending') }, /^room.yaml:14: .*with 1, this claim is false/],
  ['an outcome without a sentence', FIGURE, { ...OBSERVED, 'a lot': table('Error') }, /with a lot, no claim is true/],
  ['a claim about nothing', FIGURE.replace("listed.output.contains('Running')", 'true'), undefined, /:14: /],
  [
    'output drawn as a node',
    FIGURE.replace('  - text:', '  - node: { of: listed }\n  - text:'),
    OBSERVED,
    /no part of a node is observed as listed/,
  ],
  ['a missing recording', FIGURE, undefined, /^room.yaml:6: .*is missing; run: npm run labs -- record room$/],
  [
    'an unknown drawing',
    FIGURE.replace('- text:', '- pie:'),
    undefined,
    /^room.yaml:8: .*no drawing "pie"; use text, /,
  ],
  [
    'too many combinations',
    FIGURE.replace('options: [1,', 'options: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12,'),
    undefined,
    /^room.yaml:4: choices: 13 combinations are more than 12; remove/,
  ],
  [
    'choices that change nothing',
    FIGURE.replace(/ {2}- \{ for.*\n/, ''),
    { 1: table('Pending'), 'a lot': table('Pending') },
    /all choices give the same outcome/,
  ],
])('%s is refused with its line', (_, source, observed, message) => {
  expect(problemsIn(chapterWith(source, observed))).toMatch(message);
});

test.each([
  ['match', 'label: A\n      items: [{ matches: true, state: up }]'],
  ['grid', 'columns: [A]\n      rows: [{ label: B, cells: [true] }]\n      words: { true: up }'],
  ['timeline', 'of: life'],
])('a tone for a word that a %s never draws is refused with its line', (type, fields) => {
  const run = 'run: [{ as: life, timeline: { lanes: [{ label: A, cel: "1" }], play: [{ wait: 1s }] } }]';
  const life = { ms: 1000, marks: [], lanes: [{ label: 'A', spans: [{ from: 0, to: 1000, text: 'up' }] }] };
  const problemsWith = (word: string): string => {
    const draw = `draw:\n  - ${type}:\n      tones:\n        ${word}: good\n      ${fields}`;
    const outcomes = 'outcomes: [{ claim: life.ms > 0, say: It is up. }]';
    return problemsIn(chapterWith(`title: A\n${run}\n${draw}\n${outcomes}\n`, { '': { life } }));
  };
  expect(problemsWith('up')).toBe('');
  expect(problemsWith('Up')).toMatch(/^room.yaml:6: .*"Up" is never drawn; remove it, or use one of "up"$/);
});

test('the model chapters use every drawing between them', () => {
  const labs = path.join(import.meta.dirname, '../../../labs');
  const models = readdirSync(labs).filter((name) => /^0(03|10|13|17|20|22|26)-/.test(name));
  const figures = models.flatMap((name) => figuresOf(path.join(labs, name)));
  const used = figures.flatMap(({ figure }) => figure?.slots.flat() ?? []).map(({ type }) => type);
  expect(new Set(used)).toEqual(new Set(Object.keys(drawingSchemas)));
});

test('a new set-up outdates the recording, and new wording does not', () => {
  const folder = chapterWith(FIGURE, OBSERVED);
  const save = (source: string) => writeFileSync(path.join(folder, 'figures/room.yaml'), source);
  save(FIGURE.replace('It waits.', 'It has to wait.'));
  expect(problemsIn(folder)).toBe('');
  save(FIGURE.replace('value: 64', 'value: 32'));
  expect(problemsIn(folder)).toMatch(/is older than this set-up/);
});

test('a figure without a file leaves the chapter readable', () => {
  const folder = chapterWith(FIGURE);
  expect(withFigures(blocksOf('Text.\n\n::figure{#other}'), folder)).toMatchObject([
    { type: 'html' },
    { problem: expect.stringMatching(/chapter.md:3: there is no figures\/other.yaml/) as string },
  ]);
});

test('a figure is hidden with the spoiler or the debrief around it', () => {
  const blocks = blocksOf(':::spoiler{step=a}\nWhy.\n\n::figure{#one}\n:::\n\n:::debrief\n::figure{#two}\n:::');
  expect(blocks.filter(({ type }) => type === 'figure')).toEqual([
    { type: 'figure', id: 'one', spoils: 'a' },
    { type: 'figure', id: 'two', isInDebrief: true },
  ]);
  expect(() => blocksOf(':::task{#a}\n::figure{#one}\n:::')).toThrow('line 2: a figure cannot stand in :::task');
  expect(() => blocksOf('::figure{id="../secret"}')).toThrow('needs the name of its file');
});

test('a figure keeps its place in the text of a spoiler', () => {
  expect(blocksOf(':::spoiler{step=a}\nBefore.\n\n::figure{#one}\n\nAfter.\n:::')).toEqual([
    { type: 'html', html: '<p>Before.</p>', spoils: 'a' },
    { type: 'figure', id: 'one', spoils: 'a' },
    { type: 'html', html: '<p>After.</p>', spoils: 'a' },
  ]);
});

test('a word that has no room is found', () => {
  const boxes = (word: string) =>
    `title: A\ndraw:\n  - boxes: { label: top, below: [{ label: a }, { label: b }, { label: ${word} }] }\n`;
  const problemsWith = (word: string) => fitProblems(loadFigure(chapterWith(boxes(word)), 'room').figure!);
  expect(problemsWith('claim')).toEqual([]);
  expect(problemsWith('PersistentVolumeClaim')).toEqual([expect.stringContaining('would be broken')]);
});

const diagram = (drawing: string, title = 'A'): string => `title: ${title}\ndraw:\n  - ${drawing}\n`;
const nested = (depth: number): string => diagram(`boxes: ${'{below: ['.repeat(depth)}${']}'.repeat(depth)}`);
const rows = (count: number): string =>
  diagram(`grid: { columns: [A], rows: [${'{ label: B, cells: [C] },'.repeat(count)}] }`);

test.each([
  ['an empty file', '# Later.\n', /^room.yaml:1: is empty; a figure needs/],
  ['an alias inside itself', diagram('boxes: &a\n      below: [*a]'), /^room.yaml:4: this alias is inside its own/],
  ['an unknown alias', diagram('boxes: *none'), /^room.yaml:1: Unresolved alias.*none/],
  ['40 nested boxes', nested(40), /^room.yaml:3: is nested more than 64 levels/],
  ['5,000 nested boxes', nested(5_000), /^room.yaml:\d: is nested more than 64 levels/],
  ['200 rows', rows(200), /^$/],
  ['201 rows', rows(201), /^room.yaml:3: draw.0.grid.rows: 201 items are more than 200/],
  ['20,000 rows', rows(20_000), /^room.yaml:1: is larger than 64 KiB/],
  ['a long title', diagram('boxes: { label: A }', 'ab '.repeat(1_000)), /^room.yaml:1: title: 2999 characters/],
  ['13 drawings', rows(1) + '  - boxes: { label: A }\n'.repeat(12), /13 drawings are more than 12/],
])('the limits of a figure: %s', (_, source, message) => {
  expect(problemsIn(chapterWith(source))).toMatch(message);
});

test('the limits also hold for what a recording brings', () => {
  const long = table('Running');
  long.listed.lines.push(...Array<string>(300).fill('db     1/1     Running'));
  expect(problemsIn(chapterWith(FIGURE, { ...OBSERVED, 1: long }))).toContain('lines: 303 items are more than 200');
});

test.each([
  [0.2, 0.3, []],
  [9, 0.3, ['the bar "A" reaches 9.1, but "max" is 0.3; raise it']],
  [0.2, 4, ['the bar "A" reaches 4, but "max" is 0.3; raise it']],
])('a bar of 0.1 and %d, with a line at %d, must fit in its max', (value, limit, problems) => {
  const parts = `[{ label: B, value: 0.1 }, { label: C, value: ${value} }]`;
  const bars = `bars: { max: 0.3, rows: [{ label: A, parts: ${parts}, limit: { label: D, value: ${limit} } }] }`;
  expect(fitProblems(loadFigure(chapterWith(diagram(bars)), 'room').figure!)).toEqual(problems);
});
