import { amountOf } from '../../base/k8s/amount.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { OverlayError, render, sourcesOf, type Sources } from '../render-overlay.ts';
import type { CheckContext, CheckType } from './check.ts';
import { judgeCondition } from './condition.ts';
import { nameOf, type PartialObject } from './contains.ts';
import { listObjects, normalized } from './objects.ts';

/** Like `contains`, but the API server drops empty values and rewrites quantities. */
export function isStored(rendered: unknown, live: unknown, isQuantity = false): boolean {
  if (Array.isArray(rendered))
    return rendered.every((item) => Array.isArray(live) && live.some((other) => isStored(item, other)));
  if (typeof rendered === 'object' && rendered)
    return Object.entries(rendered).every(([key, value]) =>
      isStored(value, (live as Record<string, unknown> | undefined)?.[key], isQuantity || key === 'resources'),
    );
  if (rendered === null || (!rendered && live === undefined)) return true;
  return isQuantity ? amountOf(rendered as string) === amountOf(live as string) : rendered === live;
}

/** Grading repeats a failing check, and starting kubectl is slow. */
async function renderOnce(path: string, sources: Sources, context: CheckContext): Promise<PartialObject[]> {
  const key = JSON.stringify([...sources.files]);
  if (!context.memory.has(key)) context.memory.set(key, await render(path, sources, context));
  return (context.memory.get(key) as PartialObject[]).map(normalized);
}

async function faultOf({ path, base, cel }: CheckSpecs['overlay'], context: CheckContext): Promise<string | undefined> {
  const sources = sourcesOf(path, context);
  if (!sources.files.has(`${base}/kustomization.yaml`)) return `it does not build on ${base}`;
  // Rendering it could fetch a URL. The task's other checks still judge what was applied.
  if (sources.usesPlugin) return undefined;
  const documents = await renderOnce(path, sources, context);
  // An expression throws when a field that it asks for is missing.
  const rendered = { name: `kubectl kustomize ${path}`, variables: { documents } };
  const result = await judgeCondition(cel, context, rendered).catch(() => undefined);
  if (result?.expected) return `${result.observed}, where the task expects: ${result.expected}`;
  if (!result?.passed) return `${rendered.name} prints something else`;
  for (const document of documents) {
    const live = await listObjects(document, context);
    if (!live.some((object) => isStored(document, { ...object, apiVersion: document.apiVersion, kind: document.kind })))
      return `${nameOf(document)} is not in the cluster as the overlay defines it`;
  }
  return undefined;
}

/** A Kustomize overlay is judged by what it renders, however it is written. */
export const overlay: CheckType<'overlay'> = {
  kind: 'overlay',
  async run(spec, context) {
    const fault = await faultOf(spec, context).catch((error: unknown) => {
      if (error instanceof OverlayError) return error.message;
      throw error;
    });
    return { passed: !fault, expected: `${spec.path} renders the result, and it is applied`, observed: fault ?? '' };
  },
};
