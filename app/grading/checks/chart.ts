import { posix } from 'node:path';
import { readYamlDocuments, YamlError } from '../../base/yaml/read-yaml.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { readLearnerFiles } from '../learner-files.ts';
import { renderedTwice } from '../manifests/rendered-twice.ts';
import { runOnCopies } from '../run-on-copies.ts';
import { withFullStop } from '../sightings/sighting.ts';
import type { CheckContext, CheckType } from './check.ts';
import { judgeDocuments } from './condition.ts';

type Spec = CheckSpecs['chart'];
type Files = readonly (readonly [string, string])[];
type Rendered = { readonly renders: unknown[][] } | { readonly fault: string } | { readonly copies: string };

/** A chart's schema may refer to URLs and files, so it is not used. */
const TEMPLATE = ['template', 'trial', './chart', '--values', 'values.json', '--skip-schema-validation'];

async function renderAll({ path, values }: Spec, files: Files, context: CheckContext): Promise<Rendered> {
  const renders: unknown[][] = [];
  for (const one of values) {
    const json = JSON.stringify(one);
    const failed = (message: string): Rendered => ({ fault: `with the values ${json}: ${message}` });
    const result = await runOnCopies('helm', () => TEMPLATE, [...files, ['values.json', json]], context);
    if ('refusal' in result) return failed(result.refusal.replace(/Use --debug.*/s, '').trim());
    try {
      renders.push(readYamlDocuments(result.output));
      const copies = renderedTwice(result.output, path);
      if (copies) return { copies };
    } catch (error) {
      if (error instanceof YamlError) return failed(error.message);
      throw error;
    }
  }
  return { renders };
}

/** Grading repeats a check every second, so Helm runs only when a file has changed. */
async function renderIfChanged(spec: Spec, context: CheckContext): Promise<Rendered> {
  const { memory } = context;
  const files: Files = readLearnerFiles(context, spec.path, { withHidden: true }).map(([name, text]) => [
    posix.join('chart', posix.relative(spec.path, name)),
    text,
  ]);
  if (!files.some(([name]) => name === 'chart/Chart.yaml')) return { fault: `${spec.path} has no Chart.yaml` };
  const sources = JSON.stringify(files);
  if (memory.get('sources') !== sources)
    memory.set('rendered', await renderAll(spec, files, context)).set('sources', sources);
  return memory.get('rendered') as Rendered;
}

/** A Helm chart is judged by what it renders from the author's values, however its templates are written. */
export const chart: CheckType<'chart'> = {
  kind: 'chart',
  async run(spec, context) {
    const rendered = await renderIfChanged(spec, context);
    if ('fault' in rendered) {
      // The learner wrote the chart, so Helm's message gives nothing away.
      const seen = { symptom: withFullStop(`Helm cannot render the chart: ${rendered.fault}`) };
      const expected = `Helm renders ${spec.path}`;
      return { passed: false, expected, observed: rendered.fault, seen, hasNothingToJudge: true };
    }
    if ('copies' in rendered) {
      const { copies } = rendered;
      // The author's message is about a template, and the learner's may be right.
      return {
        passed: false,
        expected: `${spec.path} renders each object once`,
        observed: copies,
        seen: { symptom: copies },
        hasNothingToJudge: true,
      };
    }
    const { renders } = rendered;
    return judgeDocuments(spec.cel, context, 'In what Helm renders from test values', {
      renders,
      documents: renders[0],
    });
  },
};
