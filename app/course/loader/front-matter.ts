import { existsSync } from 'node:fs';
import path from 'node:path';
import { LineCounter } from 'yaml';
import type { ZodType } from 'zod';
import { chapterSchema, type Chapter, type ChapterProblem } from '../../contracts/lab/index.ts';
import { parseExpression } from '../../grading/checks/expression.ts';
import { compilePattern } from '../../grading/checks/pattern.ts';
import { withVersions } from '../../grading/version-variables.ts';
import { offsetOf, yamlData } from './yaml-data.ts';

export const formatProblem = ({ file, line, message }: ChapterProblem): string => `${file}:${line}: ${message}`;

export class ChapterError extends Error {
  readonly problems: readonly ChapterProblem[];

  constructor(problems: readonly ChapterProblem[]) {
    super(problems.map(formatProblem).join('\n'));
    this.problems = problems;
  }
}

export interface Issue {
  /** For an issue outside the front matter. */
  readonly line?: number;
  readonly path: readonly PropertyKey[];
  readonly message: string;
  /** Unknown keys, as zod reports them. */
  readonly keys?: readonly string[];
}

export interface YamlFile {
  readonly data: unknown;
  /** @throws ChapterError with the line of each issue, if there is any */
  readonly refuse: (issues: readonly Issue[]) => void;
  /** @param at where the value is in the YAML @throws ChapterError */
  readonly parse: <T>(schema: ZodType<T>, value: unknown, at?: Issue['path']) => T;
}

export interface FrontMatter extends YamlFile {
  /** What follows it, padded with empty lines so that its line numbers are the file's. */
  readonly text: string;
}

/** Text pasted from a web page brings no-break spaces, which break headings, YAML and commands. */
const withPlainSpaces = (text: string): string => text.replaceAll('\u00A0', ' ');

/** @throws ChapterError */
export function readFrontMatter(source: string, file: string): FrontMatter {
  const lines = withVersions(withPlainSpaces(source)).split('\n');
  const start = lines.findIndex((line) => line.trim() !== '');
  const end = lines.findIndex((line, index) => index > start && line.trimEnd() === '---');
  if (lines[start]?.trim() !== '---' || end < 0)
    throw new ChapterError([{ file, line: 1, message: 'has no front matter between --- lines' }]);
  const text = '\n'.repeat(end + 1) + lines.slice(end + 1).join('\n');
  return { ...readYaml(lines.slice(0, end).join('\n'), file), text };
}

/** @throws ChapterError */
export function readYaml(source: string, file: string): YamlFile {
  const lineCounter = new LineCounter();
  const reading = yamlData(withPlainSpaces(source), lineCounter);
  const lineAt = (offset: number): number => Math.max(1, lineCounter.linePos(offset).line);
  if ('problem' in reading) throw new ChapterError([{ file, line: lineAt(reading.offset), message: reading.problem }]);

  const lineOf = (keys: readonly PropertyKey[]): number => lineAt(offsetOf(reading.document, keys));
  const refuse = (issues: readonly Issue[]): void => {
    if (issues.length === 0) return;
    throw new ChapterError(
      issues.map(({ path: at, keys = [], line, message }) => ({
        file,
        line: line ?? lineOf([...at, ...keys.slice(0, 1)]),
        message: at.length > 0 ? `${at.join('.')}: ${message}` : message,
      })),
    );
  };
  return {
    data: reading.data,
    refuse,
    parse(schema, value, at = []) {
      const { data, error } = schema.safeParse(value);
      refuse(error?.issues.map((issue) => ({ ...issue, path: [...at, ...issue.path] })) ?? []);
      return data!;
    },
  };
}

export function parseFrontMatter(source: string, file: string): { chapter: Chapter; text: string } {
  const matter = readFrontMatter(source, file);
  const chapter = matter.parse(chapterSchema, matter.data);
  const hasFile = (name: string): boolean => existsSync(path.join(path.dirname(file), name));
  matter.refuse([...referenceIssues(chapter), ...valueIssues(chapter, [], hasFile)]);
  return { chapter, text: matter.text };
}

function* referenceIssues({ steps, faults }: Chapter): Generator<Issue> {
  const ids = steps.map(({ id }) => id);
  for (const [index, step] of steps.entries()) {
    const issue = (field: string, message: string): Issue => ({ path: ['steps', index, field], message });
    if (ids.indexOf(step.id) !== index) yield issue('id', `two steps are named ${step.id}`);
    for (const id of step.needs) if (!ids.includes(id)) yield issue('needs', `there is no step ${id}`);
    for (const id of step.faults)
      if (!faults.some((fault) => fault.id === id)) yield issue('faults', `there is no fault ${id}`);
  }
}

/** Fields whose keys are the author's own, or a Kubernetes object's. */
const FREE_FORM = new Set(['assert', 'absent', 'of', 'patch', 'with', 'wrong', 'files', 'manifests']);

/** Expressions and patterns that do not compile, and files that are missing. */
export function* valueIssues(value: unknown, at: Issue['path'], hasFile: (name: string) => boolean): Generator<Issue> {
  const key = String(at.at(-1) ?? '');
  if (typeof value === 'object' && value !== null && !FREE_FORM.has(key)) {
    for (const [name, inner] of Object.entries(value)) yield* valueIssues(inner, [...at, name], hasFile);
  }
  if (typeof value !== 'string' || value.includes('${')) return;
  try {
    if (key === 'cel' || key === 'correctCel' || at.at(-2) === 'capture') parseExpression(value);
    else if (at.at(-3) === 'trace') compilePattern(value);
    else if ((key === 'apply' || key === 'delete') && !hasFile(value))
      yield { path: at, message: `there is no file ${value}` };
  } catch (error) {
    yield { path: at, message: (error as Error).message.split('\n')[0]! };
  }
}
