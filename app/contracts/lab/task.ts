// The front matter of a practice task (see docs/contributing/writing-tasks.md).
import * as z from 'zod';
import { COMPETENCIES } from '../practice/exams.ts';
import { action, chapterSchema, check, id, relativePath, route, solutionLine } from './chapter.ts';
import { removedField } from './removed.ts';
import { objectKeys } from './task-checks.ts';

export const competency = z.string().refine((name) => COMPETENCIES.has(name), 'is not a known competency');

/** What a list of tasks needs. It is the same for every seed. */
export const taskHeaderSchema = z.object({
  id,
  title: z.string().refine((title) => !title.includes('${'), 'cannot use variables'),
  minutes: z.number().int().positive(),
  competencies: z
    .array(competency)
    .min(1)
    .refine((names) => new Set(names.map((name) => name.split('/')[0])).size <= 1, 'must belong to one exam'),
  chapter: id,
  /** The passages that teach it. By heading: the id of a chapter, `reference`, or the address of a page. */
  sections: z
    .record(z.string(), z.string().regex(/^(https:\/\/\S+|[\w-]+)$/, 'needs a chapter, reference or an https URL'))
    .optional(),
  /** The skills that it exercises. */
  skills: z.array(id).optional(),
  /** Those of them that every right solution of every variant needs. Default: all. */
  credits: z.array(id).optional(),
});

const variableName = z.string().regex(/^[A-Z][A-Z0-9_]*$/);
const literal = z.union([z.string(), z.number(), z.boolean()]);
const range = z.tuple([z.number().int(), z.number().int()]).refine(([from, to]) => from <= to, 'must not descend');
/** `unlike` names earlier variables, whose values it does not take. */
const pick = z
  .strictObject({ pick: z.array(literal).min(1), unlike: z.array(variableName).optional() })
  .refine(({ pick: values, unlike = [] }) => new Set(values).size > unlike.length, 'has too few values to differ');
const variable = z.union(
  [literal, pick, z.strictObject({ range })],
  'needs a value, { pick: [...] } or { range: [from, to] }',
);
const variables = z.record(variableName, variable).default({});
export type TaskVariable = z.infer<typeof variable>;

/** What the seed draws from. It is read first; the rest is read once the variables are filled in. */
export const taskChoicesSchema = z.object({
  vars: variables,
  variants: z
    .array(z.looseObject({ id, vars: variables }))
    .default([])
    .refine((variants) => new Set(variants.map((variant) => variant.id)).size === variants.length, 'ids must differ'),
});

const finalCheck = check
  .refine(({ mode, trace }) => mode === 'level' && !trace, 'a task is graded on its final state: no mode or trace')
  .refine(({ name, answer }) => name ?? answer, 'needs a name');
const constraint = finalCheck
  /** With `deduction`, breaking it costs that many points instead of all. */
  .safeExtend({ deduction: z.number().int().positive().optional() })
  // A failed request tells where it ended.
  .refine((one) => Boolean(one.failure_message) || one.http, 'needs a failure_message');
/** Without `answer`, the proofs answer the task's question correctly. */
const taskRoute = route.extend({ solve: route.shape.solve.default([]), answer: literal.transform(String).optional() });

/** What a task and its variants can both have. */
export const taskPartSchema = z.strictObject({
  id,
  manifests: z.record(relativePath, z.string()).default({}),
  files: z.record(relativePath, z.string()).default({}),
  setup: z.array(action).default([]),
  capture: z.record(z.string(), z.string()).default({}),
  checks: z.array(finalCheck.safeExtend({ points: z.number().int().positive().default(1) })).default([]),
  constraints: z.array(constraint).default([]),
  /** What the task asks to create, change or delete. With it, nothing else may break, and security must hold. */
  targets: objectKeys.optional(),
  /** What the task asks to install with privileges, such as a network add-on. */
  privileged: objectKeys.default([]),
  mayChange: removedField('List its keys under targets.'),
  /** Why a mutant of the solution rightly gets full points, by a part of its description. */
  equivalent: z.record(z.string(), z.string()).default({}),
  hints: z.array(z.string()).optional(),
  explanation: z.string().optional(),
  solve: z.array(solutionLine).optional(),
  alternatives: z.array(taskRoute).optional(),
  wrong: z.array(taskRoute.extend({ fails: id.optional() })).optional(),
  /** By the id of a check or constraint: lines that make it fail when they follow the solution. */
  brokenBy: z.record(id, z.array(solutionLine).min(1)).default({}),
});
export type TaskPart = z.infer<typeof taskPartSchema>;

export const taskSchema = taskPartSchema.extend({
  ...taskHeaderSchema.shape,
  apiVersion: z.literal('lab/v1alpha1'),
  kind: z.literal('Task'),
  /** By title, pages that replace those derived from the solution. */
  links: z
    .record(
      z.string(),
      z.string().regex(/^(https:\/\/\S+|[\w/#-]+)$/, 'needs a path under kubernetes.io/docs or an https URL'),
    )
    .optional(),
  cluster: chapterSchema.shape.cluster,
});
export type Task = z.infer<typeof taskSchema>;
