// A task's file and a seed become a task with values.
import path from 'node:path';
import { parseAllDocuments } from 'yaml';
import { SeededRandom } from '../../base/clock/index.ts';
import { addonShape } from '../../cluster/addons.ts';
import type { ClusterShape } from '../../cluster/cluster.ts';
import type { Action } from '../../contracts/lab/index.ts';
import { taskPartSchema, taskSchema, type Task, type TaskPart } from '../../contracts/lab/task.ts';
import type { TaskSolution, TaskStatement, TaskSummary } from '../../contracts/practice/index.ts';
import { valueIssues, type Issue } from '../../course/loader/front-matter.ts';
import { htmlOfText, inlineHtml } from '../../course/loader/text.ts';
import { emptyStep } from '../../course/progress/progress.ts';
import { solutionOf } from '../../course/run/solution.ts';
import { questionView } from '../../course/run/views.ts';
import { docLinksOf } from './doc-links.ts';
import { withGeneralRules } from './general-rules.ts';
import { parseSavedTask } from './saved-task.ts';
import type { TaskFile } from './task-file.ts';
import { drawValues, Filler, type Values } from './variables.ts';

export interface DrawnTask {
  readonly summary: TaskSummary;
  readonly seed: number;
  readonly variant: string | undefined;
  readonly values: Values;
  /** The task merged with its variant. */
  readonly task: Task;
  readonly shape: ClusterShape & { readonly workers: number };
  readonly markdown: string;
  readonly statement: TaskStatement;
  readonly solution: TaskSolution;
  /** HTML. */
  readonly hints: readonly string[];
  /** The task's set-up. Each action has its own filled copy of its manifest, by name. */
  readonly setup: {
    readonly actions: readonly Action[];
    readonly manifests: Readonly<Record<string, string>>;
    readonly folder: string;
  };
}

const DEFAULT_WORKERS = 2;

/** Consecutive seeds take the variants in turn. @throws ChapterError */
export function drawTask({ file, summary, matter, choices }: TaskFile, seed: number): DrawnTask {
  const index = Math.abs(seed) % Math.max(1, choices.variants.length);
  const chosen = choices.variants[index];
  const at = ['variants', index];
  const values = drawValues({ ...choices.vars, ...chosen?.vars }, new SeededRandom(seed));
  const filler = new Filler(values);
  const filledTask = fillPart(matter.data as object, filler, []);
  const filledVariant = fillPart(chosen ?? { id: summary.id }, filler, at);
  const markdown = matter.text
    .split('\n')
    .map((line, row) => filler.text(line, [row + 1]))
    .join('\n')
    .trim();
  matter.refuse(unfilledIssues(filler));

  const base = matter.parse(taskSchema, filledTask);
  const variant = matter.parse(taskPartSchema, filledVariant, at);
  const task = withGeneralRules(merge(base, variant));
  const hasManifest = (name: string): boolean => Object.hasOwn(task.manifests, name);
  matter.refuse([
    ...valueIssues(base, [], hasManifest),
    ...valueIssues(variant, at, hasManifest),
    ...taskIssues(task, markdown).map((message) => ({ path: chosen ? at : [], message })),
  ]);

  const manifests: Record<string, string> = {};
  const setup = task.setup.map((action, position): Action => {
    const name = action.apply ?? action.delete;
    if (name === undefined) return action;
    // Each action gets its own copy, because `with` may fill one manifest in several ways.
    const copy = `${name} (action ${position + 1})`;
    const place = [...(name in variant.manifests ? at : []), 'manifests', name];
    const own = new Filler({ ...values, ...action.with });
    manifests[copy] = own.text(task.manifests[name]!, place);
    const errors = parseAllDocuments(manifests[copy]).flatMap((document) => document.errors);
    matter.refuse([...unfilledIssues(own), ...errors.map(({ message }) => ({ path: place, message }))]);
    return action.apply ? { apply: copy } : { delete: copy };
  });

  const asked = task.checks.find((check) => check.answer);
  return {
    summary,
    seed,
    values,
    task,
    markdown,
    variant: chosen?.id,
    shape: {
      workers: task.cluster.workers ?? DEFAULT_WORKERS,
      etcdMembers: task.cluster.etcdMembers ?? 1,
      ...(task.cluster.controlPlanes && { controlPlanes: task.cluster.controlPlanes }),
      ...(task.cluster.zones && { zones: task.cluster.zones }),
      ...addonShape(task.cluster.addons),
    },
    statement: {
      html: htmlOfText(markdown),
      links: docLinksOf(matter.data as object, matter.text),
      ...(asked ? { question: questionView(asked, emptyStep(), true, undefined) } : {}),
    },
    solution: {
      explanation: htmlOfText(task.explanation ?? ''),
      parts: solutionOf({ solve: task.solve ?? [], checks: task.checks }),
    },
    hints: (task.hints ?? []).map(inlineHtml),
    setup: { actions: setup, manifests, folder: path.dirname(file) },
  };
}

/** For an attempt's own copy of its task, which an update of Orrery does not change. */
export const drawFromSource = (source: string, seed: number): DrawnTask => drawTask(parseSavedTask(source), seed);

function fillPart(part: object, filler: Filler, at: Issue['path']): unknown {
  const fields = Object.entries(part).filter(([key]) => key !== 'vars' && key !== 'variants');
  return Object.fromEntries(
    fields.map(([key, value]) => [key, key === 'manifests' ? value : filler.data(value, [...at, key])]),
  );
}

/** In the statement, a path is a line number. */
export function unfilledIssues({ unfilled }: Filler): Issue[] {
  return unfilled.map(({ name, path: at }) => ({
    ...(typeof at[0] === 'number' ? { path: [], line: at[0] } : { path: at }),
    message: `\${${name}} has no value; add it to vars, or write $\${${name}} for a shell variable`,
  }));
}

function merge(task: Task, variant: TaskPart): Task {
  return {
    ...task,
    ...variant,
    id: task.id,
    manifests: { ...task.manifests, ...variant.manifests },
    files: { ...task.files, ...variant.files },
    capture: { ...task.capture, ...variant.capture },
    targets: variant.targets ? [...(task.targets ?? []), ...variant.targets] : task.targets,
    privileged: [...task.privileged, ...variant.privileged],
    equivalent: { ...task.equivalent, ...variant.equivalent },
    brokenBy: { ...task.brokenBy, ...variant.brokenBy },
    setup: [...task.setup, ...variant.setup],
    checks: [...task.checks, ...variant.checks],
    constraints: [...task.constraints, ...variant.constraints],
  };
}

function taskIssues(
  { checks, constraints, explanation, solve = [], wrong = [], brokenBy }: Task,
  statement: string,
): string[] {
  const ids = [...checks, ...constraints].map(({ id }) => id);
  const issues: string[] = [];
  if (statement === '') issues.push('needs a statement below the front matter');
  if (checks.length === 0) issues.push('needs a check');
  if (!explanation || solve.length === 0) issues.push('needs explanation and solve');
  if (checks.filter(({ answer }) => answer).length > 1) issues.push('can ask at most one question');
  if (new Set(ids).size < ids.length) issues.push('ids of checks and constraints must differ');
  for (const { fails } of wrong) if (fails && !ids.includes(fails)) issues.push(`wrong: there is no check ${fails}`);
  for (const id of Object.keys(brokenBy)) if (!ids.includes(id)) issues.push(`brokenBy: there is no check ${id}`);
  return issues;
}
