// A situation is drawn as a task whose checks say that the app is healthy, so it is set up and graded like a rep.
import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { situationSchema, type SituationSpec } from '../../contracts/lab/situation.ts';
import type { OutcomeQuestion, SituationText, TaskSummary } from '../../contracts/practice/index.ts';
import { readFrontMatter, type Issue } from '../../course/loader/front-matter.ts';
import { fill } from '../../grading/fill.ts';
import { SITUATION_MINUTES } from '../../shared/goals/what-if-rounds.ts';
import { drawTask, type DrawnTask } from '../tasks/draw.ts';
import { readTaskFile } from '../tasks/folder.ts';

export interface Situation extends DrawnTask {
  readonly spec: SituationSpec;
  readonly text: SituationText;
}

export const isSituation = (drawn: DrawnTask): drawn is Situation => 'spec' in drawn;

const TOPIC = { exam: 'cka', domain: 'cka/troubleshooting', competencies: ['cka/troubleshoot-components'] } as const;
const HEALTHY = [
  { id: 'nodes', name: 'All nodes are Ready', cel: 'nodes.all(n, ready(n))' },
  { id: 'pods', name: 'All Pods are ready', cel: 'deployments.all(d, rolledOut(d)) && pods.all(p, ready(p))' },
];

function questionOf({ label, ask, observe, options = [] }: SituationSpec['outcomes'][number]): OutcomeQuestion {
  if ('success' in observe) return { label, ask, options: ['succeeded', 'failed'] };
  return { label, ask, options: 'visitors' in observe ? ['all', 'some', 'none'] : options };
}

function* issuesOf({ id, outcomes, play }: SituationSpec, file: string): Iterable<Issue> {
  if (path.basename(file) !== `${id}.md`) yield { path: ['id'], message: `the file must be named ${id}.md` };
  for (const [index, outcome] of outcomes.entries()) {
    if (!questionOf(outcome).options.includes(outcome.is))
      yield { path: ['outcomes', index, 'is'], message: 'must be one of the options' };
    if ('success' in outcome.observe && !play.includes(outcome.observe.success))
      yield { path: ['outcomes', index, 'observe'], message: 'success must repeat a line of play' };
  }
}

function manifestsBeside(file: string): Record<string, string> {
  const folder = path.join(path.dirname(file), 'manifests');
  return Object.fromEntries(readdirSync(folder).map((name) => [name, readTaskFile(path.join(folder, name))]));
}

export type SituationHeader = Pick<SituationSpec, 'title' | 'needs'>;

/** Much quicker than reading it whole. @throws ChapterError */
export function readSituationHeader(file: string): SituationHeader {
  const { parse, data } = readFrontMatter(readTaskFile(file), file);
  return parse(situationSchema.pick({ title: true, needs: true }).strip(), data);
}

/** @param nodes the cluster's names for `${WORKER_1}` and the like @throws ChapterError */
export function readSituation(file: string, nodes: Readonly<Record<string, string>>): Situation {
  const source = fill(readTaskFile(file), nodes);
  const matter = readFrontMatter(source, file);
  const spec = matter.parse(situationSchema, matter.data);
  matter.refuse([...issuesOf(spec, file)]);
  const { id, title, needs, apiVersion, explanation } = spec;
  const header = { id, title, minutes: SITUATION_MINUTES, chapter: needs[0]!, competencies: TOPIC.competencies };
  const summary: TaskSummary = { ...TOPIC, ...header };
  const data = {
    ...header,
    apiVersion,
    explanation,
    kind: 'Task',
    cluster: { addons: spec.addons },
    manifests: manifestsBeside(file),
    setup: spec.setup,
    checks: HEALTHY,
    solve: spec.play,
  };
  const choices = { vars: nodes, variants: [] };
  const drawn = drawTask({ file, source, summary, choices, matter: { ...matter, data } }, 0);
  const text = { id, title, needs, statement: drawn.statement.html, questions: spec.outcomes.map(questionOf) };
  return { ...drawn, spec, text };
}

/** Changes whenever a recording would have to be made again. */
export function fingerprintOf({ setup, spec }: Situation): string {
  const played = [setup.actions, setup.manifests, spec.play, spec.outcomes.map(({ observe }) => observe)];
  return createHash('sha256').update(JSON.stringify(played)).digest('hex').slice(0, 16);
}
