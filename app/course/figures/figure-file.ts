// Reads what the author wrote: `figures/ID.yaml` in a chapter's folder.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { drawingSchemas } from '../../contracts/lab/drawing.ts';
import { figureSchema, MAX_COMBINATIONS, type FigureSpec } from '../../contracts/lab/figure.ts';
import { parseExpression } from '../../grading/checks/expression.ts';
import { readInside } from '../../grading/files.ts';
import { fill } from '../../grading/fill.ts';
import { ChapterError, readYaml, valueIssues, type Issue, type YamlFile } from '../loader/front-matter.ts';
import { withVersions } from '../../grading/version-variables.ts';
import { MAX_FILE_KIB, writtenSizeIssues } from './limits.ts';

export const FIGURES = 'figures';

/** One option of each choice. */
export interface Combination {
  /** Its key in the recording. */
  readonly name: string;
  readonly indexes: readonly number[];
  /** By choice. */
  readonly labels: Readonly<Record<string, string>>;
  /** With the options' values filled in. */
  readonly spec: FigureSpec;
}

export interface FigureFile extends Pick<YamlFile, 'refuse' | 'parse'> {
  readonly id: string;
  /** The chapter's. */
  readonly folder: string;
  readonly spec: FigureSpec;
  readonly combinations: readonly Combination[];
}

export function figureIdsIn(folder: string): string[] {
  const figures = path.join(folder, FIGURES);
  const names = existsSync(figures) ? readdirSync(figures).sort() : [];
  return names.filter((name) => name.endsWith('.yaml')).map((name) => path.basename(name, '.yaml'));
}

/** @throws ChapterError, or an Error if the file cannot be read */
export function readFigure(folder: string, id: string): FigureFile {
  const name = `${FIGURES}/${id}.yaml`;
  const file = path.join(folder, name);
  if (!existsSync(file)) throw new Error(`there is no ${name}; write it, or correct the id`);
  const source = readInside(folder, name);
  if (Buffer.byteLength(source) > MAX_FILE_KIB * 1024)
    throw new ChapterError([{ file, line: 1, message: `is larger than ${MAX_FILE_KIB} KiB; make several figures` }]);
  const { data, parse, refuse } = readYaml(withVersions(source), file);
  if (data === null) refuse([{ path: [], message: 'is empty; a figure needs a "title" and something to "draw"' }]);
  const spec = parse(figureSchema, data);
  refuse([...writtenSizeIssues(spec), ...choiceIssues(spec), ...drawingIssues(spec), ...outcomeIssues(spec)]);
  refuse([...valueIssues(spec.run, ['run'], () => true)]);
  return { id, folder, spec, combinations: combinationsOf(spec), parse, refuse };
}

/** Changes with anything that could change what is observed, and with nothing else. */
export function digestOfRuns({ combinations }: FigureFile): string {
  const runs = combinations.map(({ name, spec: { cluster, files, run } }) => {
    const { workers, controlPlanes, zones, etcdMembers, addons } = cluster;
    return [name, workers, controlPlanes, zones, etcdMembers, files, run, ...(addons ? [addons] : [])];
  });
  return createHash('sha256').update(JSON.stringify(runs)).digest('hex').slice(0, 16);
}

function combinationsOf(spec: FigureSpec): Combination[] {
  const choices = Object.entries(spec.choices);
  const all = choices.reduce<number[][]>(
    (earlier, [, { options }]) => earlier.flatMap((indexes) => options.map((_, index) => [...indexes, index])),
    [[]],
  );
  return all.map((indexes) => {
    const chosen = choices.map(([variable, { options }], place) => ({ variable, ...options[indexes[place]!]! }));
    const values: Record<string, string> = {};
    for (const { variable, label, value = label, with: more } of chosen)
      Object.assign(values, { [variable]: value }, more);
    return {
      name: chosen.map(({ label }) => label).join(' | '),
      indexes,
      labels: Object.fromEntries(chosen.map(({ variable, label }) => [variable, label])),
      spec: fill(spec, values),
    };
  });
}

function* choiceIssues(spec: FigureSpec): Generator<Issue> {
  const choices = Object.entries(spec.choices);
  const count = choices.reduce((product, [, { options }]) => product * options.length, 1);
  if (count > MAX_COMBINATIONS) {
    const cure = 'remove an option or a choice, or make two figures';
    yield { path: ['choices'], message: `${count} combinations are more than ${MAX_COMBINATIONS}; ${cure}` };
  }
  for (const [variable, { options }] of choices) {
    if (new Set(options.map(({ label }) => label)).size < options.length)
      yield { path: ['choices', variable], message: 'two options have the same label; rename one' };
  }
  if (choices.length === 0) return;
  if (!spec.try) yield { path: ['choices'], message: 'add "try", a sentence that says what to try' };
  if (!spec.run.some((line) => line.as))
    yield { path: ['choices'], message: 'a figure with choices must observe something; give a line of "run" an "as"' };
}

function* drawingIssues({ draw }: FigureSpec): Generator<Issue> {
  const known = Object.keys(drawingSchemas);
  for (const [index, drawing] of draw.entries()) {
    const [name = '', ...others] = Object.keys(drawing);
    const at = ['draw', index];
    if (!known.includes(name)) yield { path: at, message: `there is no drawing "${name}"; use ${known.join(', ')}` };
    else if (others.length > 0) yield { path: at, message: `indent ${others.join(' and ')} under "${name}"` };
  }
}

function* outcomeIssues({ outcomes, choices, run }: FigureSpec): Generator<Issue> {
  const names = run.flatMap((line) => line.as ?? []);
  const hasChoices = Object.keys(choices).length > 0;
  if (hasChoices && outcomes.length === 0)
    yield { path: ['choices'], message: 'add "outcomes", with a sentence and a claim for each' };
  for (const [index, { for: about = {}, claim = '' }] of outcomes.entries()) {
    const at = ['outcomes', index];
    for (const [variable, labels] of Object.entries(about)) {
      const known = choices[variable]?.options.map(({ label }) => label) ?? [];
      for (const label of labels.filter((one) => !known.includes(one)))
        yield { path: [...at, 'for'], message: `${variable} has no option "${label}"` };
    }
    const words: readonly string[] = claim.match(/\w+/g) ?? [];
    if (names.length > 0 && !names.some((name) => words.includes(name)))
      yield { path: at, message: `needs a claim about what was observed (${names.join(', ')})` };
    try {
      if (claim && !claim.includes('${')) parseExpression(claim);
    } catch (error) {
      yield { path: [...at, 'claim'], message: (error as Error).message.split('\n')[0]! };
    }
  }
}
